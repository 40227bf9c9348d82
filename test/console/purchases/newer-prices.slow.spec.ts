import { caughtUp } from '../../support/harness/caught-up';
import { proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { step } from '../../support/harness/story';
import { agreed, millPrices, opened } from '../../support/scenes/mill';
import { found } from '../../support/scenes/village';
import { openTask, paper, send, signIn } from '../driver';
import { alert, button, link, quantity, row, text } from '../kinds/order-round.steps';
import { chooseInRow } from './correcting';

let server: SpawnedServer;
afterAll(() => server?.discard());

test('Members are asked to confirm their baskets when a coordinator applies a changed price list to an open order round', async () => {
  server = await SpawnedServer.here();
  const village = await found(server, 'mill', 3);
  const { agreementId } = await agreed(village, millPrices);
  const roundId = await opened(village, agreementId, 1);
  const round = `${server.url}/mill/rounds/${roundId}`;
  const { by, members } = village;
  const lines = [
    { article: 'F1', quantity: '4' },
    { article: 'S1', quantity: '10' },
  ];
  for (const { by: delegate, enterpriseId } of members)
    await delegate.does('setBasket', { roundId, enterpriseId, lines });
  const people = [by.coordinator, by.approver, by.treasurer, members[0]!.by, members[2]!.by] as const;
  const [coordinator, approver, treasurer, member, slowMember] = await signIn(server, village, people);

  await step('the coordinator corrects a price from the round’s page, and sees what it changes', async () => {
    await slowMember.goto(`${round}/basket`);
    await coordinator.goto(round);
    await chooseInRow(coordinator, 'Salt');
    await coordinator.getByLabel('Price', { exact: true }).fill('8');
    await send(coordinator, 'Send for approval');
    expect(await text(coordinator)).toContain('After that, this round can take it');
    await approver.goto(`${server.url}/mill/rounds/${agreementId}`);
    await send(approver, 'Approve');
    await openTask(coordinator, 'Decide on newer prices');
    expect(await text(coordinator)).toContain('Baskets that change: 3. Members that have to say yes: 3.');
    await send(coordinator, 'Take the new prices');
    expect(await text(coordinator)).toContain('3 members have not answered');
  });

  await step('a member says yes with one button', async () => {
    await caughtUp(server);
    await openTask(member, 'MILL-1');
    expect(await row(member, 'Salt')).toMatch(/10 pieces[^]*5.00[^]*8.00/);
    await send(member, 'Yes, order at the new price');
    expect(await row(member, 'Salt')).toContain('80.00');
  });

  await step('a form that was opened at the old prices is not saved', async () => {
    await button(slowMember, 'Save basket').click();
    expect(await alert(slowMember)).toContain('The prices of this round have changed meanwhile');
    await send(slowMember, 'No, leave out');
    expect(await text(slowMember)).not.toContain('The price list has changed');
  });

  await step('a second person confirms a yes on paper, and sees both prices', async () => {
    await coordinator.goto(`${round}/baskets`);
    expect(await row(coordinator, 'Presser 1')).toContain('Has to answer to new prices');
    await link(coordinator, 'Presser 1').click();
    await coordinator.locator('[name=evidence]').first().setInputFiles(paper);
    await send(coordinator, 'Save the member’s answer');
    await treasurer.goto(round);
    expect(await text(treasurer)).toContain('8.00 ETB (before: 5.00 ETB)');
    await send(treasurer, 'Approve');
    expect(await row(treasurer, 'Salt')).toContain('160.00');
  });

  await step('a sold-out article leaves the baskets, and also an unsaved one', async () => {
    await member.goto(`${round}/basket`);
    await member.getByLabel('More of Salt').click();
    const change = await by.coordinator.does('proposePriceChange', { agreementId, withdraws: 'S1' }, proposals);
    await by.approver.does('decide', verdict(change));
    await by.coordinator.does('takeNewerPrices', { roundId, version: 3 });
    await member.goto(`${round}/basket`);
    expect(await row(member, 'Salt')).toMatch(/not ordered[^]*Sold out/);
    expect(await quantity(member, 'White flour').inputValue()).toBe('4');
    expect(await text(member)).not.toContain('Check the code');
    await send(member, 'Save basket');
    expect(await text(member)).not.toContain('Salt');
  });
}, 180_000);
