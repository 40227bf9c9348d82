import { proposals, verdict } from '../../support/harness/client';
import { jointly } from '../../support/harness/command-line';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { cheeseDelivered } from '../../support/scenes/cheese';
import { layoutFaultsOf } from '../browser/faults';
import { agreed, opened } from '../../support/scenes/mill';
import { birr, evidence, found, type Village } from '../../support/scenes/village';
import { lookAt } from '../browser/browser';
import { menuEntries, paper, send, signIn, type Page } from '../driver';
import { approve, shows } from '../kinds/mending';
import { chooseInRow, rowNamed } from './correcting';

/** The treasurer acts for the first member, and the coordinator for the last. */
async function appointOfficers({ by: { coordinator, treasurer }, members }: Village): Promise<void> {
  for (const [officer, member] of [
    [treasurer, members[0]],
    [coordinator, members.at(-1)],
  ] as const) {
    const { id: personId } = (await officer.ask('{ me { person { id } } }')).me.person;
    const mandate = { enterpriseId: member?.enterpriseId, personId, scopes: ['COMMIT'], evidence };
    await treasurer.does('decide', verdict(await coordinator.does('appointDelegate', mandate, proposals)));
  }
}

async function move(page: Page, url: string, wrong: string, right: string): Promise<void> {
  await page.goto(url);
  await chooseInRow(page, wrong, 'Wrong member?');
  await page.getByLabel('Right member').selectOption({ label: right });
  await page.getByLabel('Photo of what the member signed').setInputFiles(paper);
  await send(page, 'Move to this member');
}

async function correctOrder(page: Page, url: string, member: string, quantity: string): Promise<void> {
  await page.goto(url);
  await chooseInRow(page, member);
  await page.getByLabel('Quantity').fill(quantity);
  await page.getByLabel('Photo of what the member signed').setInputFiles(paper);
  await page.getByRole('button', { name: 'Save correction' }).click();
  await page.getByLabel('Yes, correct it').check();
  await send(page, 'Save correction');
}

test('Officers move a purchase’s order and a round’s basket from the wrong member to the right one', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 4, ['coordinator', 'treasurer']);
  const { coordinator, treasurer } = village.by;
  await appointOfficers(village);
  const by = { ...village.by, verifier: treasurer, approver: treasurer, inspector: treasurer };
  const purchaseId = await cheeseDelivered(server, { ...village, by, members: village.members.slice(0, 3) });
  const lines = [{ kind: 'GOODS', amount: birr(150) }];
  await treasurer.does('recordInvoice', { purchaseId, supplierId: village.supplierId, number: 'A', lines, evidence });
  const [, second, third] = village.members;
  const [hisPage, herPage, delegatesPage] = await signIn(server, village, [
    coordinator,
    treasurer,
    third?.by ?? treasurer,
  ]);
  const url = `${server.url}/village/purchases/${purchaseId}`;
  const tasks = `${server.url}/village/tasks`;

  await step('offer both corrections in a row’s menu, within a phone’s screen', async () => {
    await hisPage.goto(url);
    expect(await menuEntries(rowNamed(hisPage, 'Presser 0'))).toEqual(['Correct', 'Wrong member?']);
    await lookAt(hisPage, async (shown) => {
      expect(await layoutFaultsOf(shown, 360)).toEqual([]);
    });
  });

  await step('have a third member’s delegate approve the move of the billed order', async () => {
    await move(hisPage, url, 'Presser 0', 'Presser 3');
    expect((await treasurer.ask('{ proposals { id } }')).proposals).toEqual([]);
    await shows(delegatesPage, tasks, /Presser 3[^]*Entered by mistake for\s+Presser 0[^]*50\.00/);
    await send(delegatesPage, 'Approve');
    await shows(hisPage, url, /Presser 3[^]{0,80}\s5 kg\s+50\.00/);
    expect(await hisPage.getByRole('row', { name: 'Presser 0' }).count()).toBe(0);
  });

  await step('give what is left over to a member without an order', async () => {
    await correctOrder(hisPage, url, 'Presser 1', '0');
    await approve(herPage, tasks);
    await hisPage.goto(url);
    await hisPage.getByRole('link', { name: 'Give to a member' }).click();
    await hisPage.getByLabel('Member', { exact: true }).selectOption({ label: 'Presser 1' });
    await hisPage.getByLabel('Photo of what the member signed').setInputFiles(paper);
    await hisPage.locator('[name^=maximumLandedUnitPrice]:not([type=hidden])').fill('10');
    await send(hisPage, 'Give to this member');
    await shows(herPage, tasks, /Presser 1[^]*takes goods that were left over[^]*5.kg[^]*50\.00/);
    await approve(herPage, tasks);
    await shows(hisPage, url, /^(?![^]*Left over)[^]*Presser 1[^]{0,120}\s5 kg\s+50\.00/);
  });

  await step('take an order out, show its goods as left over, and put it back', async () => {
    await correctOrder(hisPage, url, 'Presser 1', '0');
    await approve(herPage, tasks);
    await shows(hisPage, url, /Left over\s+5.kg[^]*Presser 1\s+Taken out/);
    await correctOrder(hisPage, url, 'Presser 1', '4');
    await shows(herPage, tasks, /Presser 1[^]*4.kg[^]*40\.00/);
    await approve(herPage, tasks);
    await shows(hisPage, url, /Left over\s+1.kg[^]*Presser 1[^]{0,120}\s4 kg\s+40\.00/);
    const { results } = await treasurer.ask('{ results { total { membersSaved { amount } } } }');
    expect(results.total.membersSaved.amount).toBe('28.00');
    await shows(hisPage, `${url}/move/${second?.enterpriseId}`, 'Maximum price (ETB per kg)');
  });

  await step('bill a round’s basket to the right member, with its freight', async () => {
    const roundId = await opened(village, (await agreed({ ...village, by })).agreementId, 1);
    const basket = { roundId, enterpriseId: second?.enterpriseId, lines: [{ article: 'S1', quantity: '100' }] };
    await second?.by.does('setBasket', basket);
    for (const mutation of ['changeRoundDeadline', 'placeRoundOrder']) await coordinator.does(mutation, { roundId });
    const basketUrl = `${server.url}/village/rounds/${roundId}/members/${second?.enterpriseId}`;
    await hisPage.goto(basketUrl);
    expect(await menuEntries(hisPage)).toContain('This member never ordered');
    await coordinator.does('recordRoundReceipt', { roundId, lines: [] });
    await treasurer.does('recordRoundInvoice', { roundId, number: 'B', total: birr(530), evidence });
    await treasurer.does('billRound', { roundId });
    await move(hisPage, `${server.url}/village/rounds/${roundId}/baskets`, 'Presser 1', 'Presser 2');
    await shows(herPage, tasks, /Presser 2[^]*Presser 1[^]*530\.00/);
    await send(herPage, 'Approve');
    await shows(delegatesPage, `${server.url}/village/rounds/${roundId}`, /Your bill\s+530\.00/);
  });

  await step('leave a log that verifies', async () => {
    const { out } = await jointly(server.directory, ['audit', 'verify', server.directory]);
    expect(out).toContain('No fault was found');
  });
});
