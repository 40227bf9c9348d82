import { proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, kg } from '../../support/scenes/village';
import { menuEntries, paper, send, signIn } from '../driver';
import { fill } from '../records/record-form';
import { fillInSugar, foundWithTwoOfficers, read } from './sugar';

test('Entries that wait for approval, with two officers who are members', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await foundWithTwoOfficers(server, 'village', true);
  const { by, members } = village;
  const home = `${server.url}/village`;
  const [coordinator, treasurer, delegate] = await signIn(server, village, [
    by.coordinator,
    by.treasurer,
    members[2]!.by,
  ]);
  await coordinator.goto(`${home}/purchases/new`);
  await fillInSugar(coordinator);
  await send(coordinator, 'Send for approval');
  const [address, purchaseId] = /.*(purchase_\w+)/.exec(coordinator.url())!;

  await step('a purchase reads as waiting until it is approved', async () => {
    expect(await read(coordinator, address)).toMatch(
      /Purchase at a known price[^]*Sugar from .* at 8\.00\sETB per unit/,
    );
    expect(await read(coordinator, `${home}/actions`)).toMatch(/Sugar[^]*Waiting for approval/);
    expect(await read(treasurer, address)).toMatch(/Shop price, per unit\s*10\.00/);
    await send(treasurer, 'Approve');
    expect(await read(coordinator, `${home}/actions`)).toMatch(/Sugar[^]*Open/);
  });

  await step('a quantity without a price is refused in the page’s words', async () => {
    expect(await read(delegate, `${address}?quantity=0.0001`)).toContain('Enter a whole number');
    expect(await read(delegate, `${address}?quantity=9000`)).toMatch(/At most \d+ kg can be bought/);
  });

  const order = { purchaseId, termsVersion: 1, quantity: kg(250), maximumLandedUnitPrice: birr('8.80') };
  for (const { enterpriseId, by: member } of members.slice(1, 3))
    await member.does('makeCommitment', { ...order, enterpriseId });
  await by.coordinator.does('confirmPurchase', { purchaseId });
  await by.coordinator.does('recordDelivery', { purchaseId, quantity: kg(500) });

  await step('an inspection announces no bills, and is not the next step again', async () => {
    await read(treasurer, address);
    await treasurer.getByLabel('PDF of the invoice').setInputFiles(paper);
    await fill(treasurer, { 'Invoice number': 'S-1', Goods: '3500' });
    await treasurer.getByRole('button', { name: 'Accept delivery' }).click();
    await treasurer.getByLabel('Yes, the invoice says').check();
    await send(treasurer, 'Accept delivery');
    expect(await treasurer.locator('#done').innerText()).toContain('Saved. A second person now has to approve it.');
    expect(await read(treasurer, address)).not.toContain('Next step');
  });

  await step('its approver sees the invoice and the agreed sum', async () => {
    expect(await read(coordinator, address)).toMatch(/Agreed, without tax\s*4,040\.00[^]*3,540\.00/);
    const path = await coordinator.getByRole('link', { name: 'Invoice S-1' }).getAttribute('href');
    expect(await (await fetch(`${server.url}${path}`)).text()).toBe(paper.buffer.toString());
    await send(coordinator, 'Approve');
  });

  await step('a bill offers “I have paid” once', async () => {
    expect(await read(delegate, `${home}/money`)).toContain('I have paid');
    expect(await menuEntries(delegate)).not.toContain('I have paid');
  });

  await step('a reversal is named, and its payment keeps the amount and shows the reason', async () => {
    const party = { kind: 'MEMBER', id: members[0]!.enterpriseId };
    const payments = [{ party, direction: 'IN', amount: birr(1506), paidAt: '2026-01-04T12:00:00Z', reference: 'R1' }];
    const standIn = members[2]!.by;
    await standIn.does('decide', verdict(await by.treasurer.does('enterPayments', { payments }, proposals)));
    const { accountItems } = await by.treasurer.ask('{ accountItems(first: 1, kinds: [PAYMENT_IN]) { nodes { id } } }');
    const itemId = accountItems.nodes[0].id;
    const reversal = await by.treasurer.does('reverseItem', { itemId, reason: 'Entered twice.' }, proposals);
    expect(await read(treasurer, `${home}/tasks/others`)).toContain('Reversal: approve this entry?');
    await standIn.does('decide', verdict(reversal));
    const page = await read(treasurer, `${home}/money/items/${itemId}`);
    expect(page).toMatch(/Original amount\s*1,506\.00[^]*Entered twice\./);
  });
});
