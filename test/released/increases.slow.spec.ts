// No recording of 0.6 names an increase, so this spec compares the entries of accepted.json about that.
import { signIn } from '../console/driver';
import { caughtUp } from '../support/harness/caught-up';
import { moveClock, proposals, verdict } from '../support/harness/client';
import { expectSoundLog } from '../support/harness/command-line';
import { SpawnedServer } from '../support/harness/spawned-server';
import { afterTest, step } from '../support/harness/story';
import { cheeseDelivered } from '../support/scenes/cheese';
import { birr, evidence, found, giveRole, type Village } from '../support/scenes/village';
import { corrected } from './release';

const findAccepted = (mutation: string) => corrected.find(({ at }) => at.startsWith(`mutation ${mutation} `))!.now;

/** Bills 40 to each of three members, and raises that by 10 some months later. */
async function raiseBills(server: SpawnedServer, village: Village): Promise<string> {
  const { by, supplierId } = village;
  const purchaseId = await cheeseDelivered(server, village);
  const record = (total: number) =>
    by.treasurer.does(
      'recordInvoice',
      { purchaseId, supplierId, number: 'D-1', evidence, lines: [{ kind: 'GOODS', amount: birr(total) }] },
      'bulkPurchase { invoices { id } }',
    );
  const invoiceId = (await record(120)).bulkPurchase.invoices[0].id;
  await caughtUp(server);
  await moveClock(server, '2026-06-21T08:00:00.000Z');
  await by.treasurer.does('voidInvoice', { invoiceId, reason: 'Too low.' });
  await record(150);
  await caughtUp(server);
  return purchaseId;
}

test('Programs for 0.5 and 0.6 can name the increase of a bill', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 3);
  const purchaseId = await raiseBills(server, village);

  async function readDebt(index: number) {
    const { by, enterpriseId } = village.members[index]!;
    const [bill, increase] = (await by.ask('{ myObligations { id } }')).myObligations;
    const query = `{ node(id: "${bill.id}") { ... on AccountItem { debt { open { amount } } } } }`;
    const readOwed = () => caughtUp(server).then(async () => (await by.ask(query)).node.debt.open.amount);
    const writeOff = { itemId: increase.id, reason: 'Closed down.', beforeDue: true };
    return { by, enterpriseId, bill, increase, writeOff, readOwed };
  }

  await step('a complaint on the purchase’s page names the first bill', async () => {
    const { by, bill } = await readDebt(0);
    const [page] = await signIn(server, village, [by]);
    await page.goto(`${server.url}/village/purchases/${purchaseId}`);
    const link = await page.locator('main a[href*="/disputes/"]').getAttribute('href');
    expect(decodeURIComponent(link!).split(/[/?]/)).toContain(bill.id);
  });

  await step('a write-off without an amount gives up only the increase', async () => {
    const { writeOff, readOwed } = await readDebt(0);
    await village.by.treasurer.doesApproved('writeOff', writeOff);
    expect(await readOwed()).toBe(findAccepted('writeOff'));
  });

  await step('a write-off with the amount of the whole debt gives up all of it', async () => {
    const { writeOff, readOwed } = await readDebt(1);
    await village.by.treasurer.doesApproved('writeOff', { ...writeOff, amount: birr(50) });
    expect(await readOwed()).toBe('0.00');
  });

  await step('mediators change only the increase', async () => {
    const { by, enterpriseId, increase, readOwed } = await readDebt(2);
    const claim = { enterpriseId, lineId: increase.id, reason: 'WRONG_FIGURE', statement: 'It is too much.' };
    const { disputeId } = await by.does('openDispute', claim, 'disputeId');
    const first = await giveRole(server, village, 'university', { role: 'MEDIATOR' });
    const second = await giveRole(server, village, 'chamber', { role: 'MEDIATOR' });
    const outcome = { disputeId, amount: birr(5), grounds: 'Half is fair.' };
    await second.does('decide', verdict(await first.does('proposeDisputeOutcome', outcome, proposals)));
    expect(await readOwed()).toBe(findAccepted('proposeDisputeOutcome'));
  });

  await expectSoundLog(server, 'village');
});
