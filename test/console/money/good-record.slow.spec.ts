import { eventually, moveClock, proposals, verdict } from '../../support/harness/client';
import { agreed, millPrices } from '../../support/scenes/mill';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, evidence, found } from '../../support/scenes/village';
import { confirmColumns, paper, send, signIn, type Page } from '../driver';

test('A punctual payment that a treasurer enters late, with evidence, does not force the member to prepay its next order', async () => {
  let treasurer: Page;
  let cashier: Page;
  let member: Page;
  let number = 0;

  const open = (page: Page, path: string) => page.goto(`${server.url}/village/${path}`);
  const text = (page: Page) => page.locator('main').innerText();

  /** The first member wants salt for 500.00. */
  async function filled(closesAt: string): Promise<string> {
    const { by, clusterId, members } = village;
    const round = { agreementId, number: ++number, clusterId, closesAt };
    const { roundId } = await by.coordinator.does('openOrderRound', round, 'roundId');
    const lines = [{ article: 'S1', quantity: '100' }];
    await members[0]!.by.does('setBasket', { roundId, enterpriseId: members[0]!.enterpriseId, lines });
    return roundId;
  }

  /** Resolves to the id of the bill, which is due in 30 days. */
  async function billed(closesAt: string): Promise<string> {
    const { coordinator, inspector, treasurer } = village.by;
    const roundId = await filled(closesAt);
    await coordinator.does('changeRoundDeadline', { roundId });
    await coordinator.does('placeRoundOrder', { roundId });
    await inspector.does('recordRoundReceipt', { roundId, lines: [] });
    await treasurer.does('recordRoundInvoice', { roundId, number: `A-${number}`, total: birr(500), evidence });
    await treasurer.does('billRound', { roundId });
    const owed = async () => (await village.members[0]!.by.ask('{ myObligations { id } }')).myObligations;
    return (await eventually(owed, (bills) => bills.length > 0))[0].id;
  }

  async function on(day: string): Promise<void> {
    await moveClock(server, `${day}T08:00:00Z`);
    const { by, members } = village;
    [treasurer, cashier, member] = await signIn(server, village, [by.treasurer, by.cashier, members[0]!.by]);
  }

  const latestPayment = async () =>
    (
      await village.by.treasurer.ask(
        '{ accountItems(first: 9, kinds: [PAYMENT_IN]) { nodes { id countedAt evidence { path } } } }',
      )
    ).accountItems.nodes.at(-1);
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 1, ['coordinator', 'approver', 'treasurer', 'cashier', 'inspector']);
  const terms = { freight: birr(0), paidAhead: true, waivedForGoodRecord: true };
  const { agreementId } = await agreed(village, millPrices, terms);

  await step(
    'a treasurer is warned that a late entry harms the member’s record, and a receipt corrects it',
    async () => {
      const bill = await billed('2026-01-10T00:00:00Z');
      await on('2026-02-25');
      await open(treasurer, `money/items/${bill}`);
      await treasurer.getByLabel('Paid on').fill('2026-02-01');
      await treasurer.getByRole('button', { name: 'Record payment' }).click();
      expect(await text(treasurer)).toContain('the member’s record counts this payment from 18 February');
      await treasurer.getByLabel('Save without a receipt').check();
      await send(treasurer, 'Record payment');
      const waiting = await village.by.cashier.ask('{ proposals { id } }');
      await village.by.cashier.does('decide', verdict(waiting));
      await open(member, 'money');
      expect(await text(member)).toContain('counts in the record from 18 February');

      await open(treasurer, `money/items/${(await latestPayment()).id}`);
      await treasurer.getByLabel('Receipt').setInputFiles(paper);
      await send(treasurer, 'Submit receipt');
      expect(await text(treasurer)).toContain('A receipt for this payment is waiting for approval.');
      await open(cashier, 'tasks');
      expect(await text(cashier)).toContain('Accept this evidence for the payment?');
      await send(cashier, 'Approve');
      await open(member, 'money');
      expect(await text(member)).not.toContain('counts in the record from');
    },
  );

  await step(
    'a bank statement that is imported late is stored as evidence, so its payments keep their dates',
    async () => {
      await billed('2026-03-01T00:00:00Z');
      await on('2026-04-20');
      const list = 'Date;Text;Amount\n2026-03-20;PRESSER 0;500.00';
      await open(treasurer, 'money/bank');
      await send(treasurer, 'Preview', { 'Or paste its rows': list });
      await confirmColumns(treasurer);
      await treasurer.getByRole('button', { name: /^Enter/ }).click();
      await village.by.cashier.does('decide', verdict(await village.by.cashier.ask(`{ ${proposals} }`)));
      const { countedAt, evidence: kept } = await latestPayment();
      const stored = await (await fetch(`${server.url}${kept.path}`)).text();
      expect([countedAt, stored.split(/\r?\n/)]).toEqual([null, list.split('\n')]);
    },
  );

  await step('a member that paid on time learns that it need not pay its basket ahead', async () => {
    const roundId = await filled('2026-04-25T00:00:00Z');
    await village.by.coordinator.does('changeRoundDeadline', { roundId });
    await open(member, `rounds/${roundId}`);
    expect(await text(member)).toMatch(/With your good record, you need not pay \S*\s?500\.00.* of this basket ahead/);
    expect(await text(member)).not.toContain('Pay ahead before');
  });
});
