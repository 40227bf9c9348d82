import * as fc from 'fast-check';
import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals, verdict } from '../../support/harness/client';
import { expectSoundLog } from '../../support/harness/command-line';
import { signedIn } from '../../support/harness/sign-in';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { cheeseDelivered } from '../../support/scenes/cheese';
import { birr, evidence, found, giveRole } from '../../support/scenes/village';
import { send, signIn } from '../driver';
import { rowsIn } from './hledger';
import { expectAgreementAt, expectOneFigure, statementOf, type ReadBook } from './one-figure';
import { approved, daysAfter, endOf, ownCategory, reduces, steps, type Books } from './random-year';
import { isLongRun } from '../../support/harness/long-run';

/** An association with a loan, old debts in both directions, and a purchase that waits for its invoice. */
async function openBooks(): Promise<Books> {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 3);
  const { by, members, supplierId } = village;
  const mediator = (subject: string) => giveRole(server, village, subject, { role: 'MEDIATOR' });
  const purchaseId = await cheeseDelivered(server, { ...village, members: members.slice(0, 2) });
  const books = { server, village, purchaseId, mediators: [await mediator('one'), await mediator('two')] as const };
  await by.treasurer.does(
    'decide',
    verdict(await by.coordinator.does('changeRules', { smallDifferenceLimit: birr(1) }, proposals)),
  );
  await by.treasurer.does('setCategory', { account: ownCategory, name: 'Garden' });
  const lines = [
    { kind: 'BANK', amount: birr(50_000) },
    { kind: 'CASH', amount: birr(5000) },
    { kind: 'LOAN', amount: birr(15_000) },
    { kind: 'RECEIVABLE', amount: birr(400), party: { kind: 'MEMBER', id: members[2]!.enterpriseId } },
    { kind: 'PAYABLE', amount: birr(250), party: { kind: 'SUPPLIER', id: supplierId } },
  ];
  expect(await approved(books, 'proposeOpeningList', { datedAt: '2025-12-31T07:00:00Z', lines })).toBe(true);
  return books;
}

/** Moves the clock, and signs the treasurer in. */
async function readOn(now: string, { server, village: { by, association } }: Books): Promise<ReadBook> {
  await moveClock(server, now);
  await caughtUp(server);
  return { ask: (...asked) => by.treasurer.ask(...asked), open: await signedIn(server, by.treasurer), association };
}

async function billsPurchase({ server, village: { by, supplierId }, purchaseId }: Books): Promise<void> {
  const lines = [{ kind: 'GOODS', amount: birr(100) }];
  await by.treasurer.does('recordInvoice', { purchaseId, supplierId, number: 'A-1', lines, evidence });
  await caughtUp(server);
}

const closes = (books: Books) =>
  approved(books, 'closeYear', { yearEndsAt: endOf(2026), cashCounted: birr(4960), note: 'Counted twice.' });

const days = ['2026-09-20', '2026-12-10', '2026-12-31', '2027-01-20'];

test.each(isLongRun ? [67] : [66])(
  'In year %d of random bookkeeping, all pages, lists and statements show the same figures',
  async (seed) => {
    const books = await openBooks();
    const numbers = await fc.sample(fc.noBias(fc.nat()), { seed, numRuns: 5000 });
    const below = (limit: number) => numbers.pop()! % limit;
    const names = Object.keys(steps);
    const done: string[] = [];
    let closed: object | undefined;
    for (const day of days) {
      const now = `${day}T08:00:00.000Z`;
      const read = await readOn(now, books);
      await step(day, async () => {
        if (day === '2026-12-31') await billsPurchase(books);
        if (day === '2027-01-20' && (await closes(books))) closed = await statementOf(read, endOf(2026));
        for (const name of Array.from({ length: 25 }, () => names[below(names.length)]!))
          if (await steps[name]!({ ...books, now, below })) done.push(name);
        await expectOneFigure(read);
        for (const back of [0, 2, below(200)]) await expectAgreementAt(read, daysAfter(now, -back));
        if (closed) expect(await statementOf(read, endOf(2026))).toEqual(closed);
      });
    }
    expect(closed).toBeDefined();
    expect(names.filter((name) => !done.includes(name)).length).toBeLessThan(4);
    await expectSoundLog(books.server, books.village.association);
  },
);

test('Pages and downloads show a treasurer matching balances before and after the end of a year', async () => {
  const books = await openBooks();
  const { by, members } = books.village;
  const [ama, bekele] = members.map(({ enterpriseId: id }) => ({ kind: 'MEMBER', id }));
  const now = '2026-12-10T08:00:00.000Z';
  let read = await readOn(now, books);
  const file = async (path: string) => (await read.open(`/village${path}`)).text();
  const words = async (path: string) => (await file(path)).replaceAll(/(<[^>]*>|\s)+/g, ' ');
  const enters = async (verb: string, input: object) => expect(await approved(books, verb, input)).toBe(true);
  const pays = (party: unknown, amount: number, more: object = {}) =>
    enters('enterPayments', {
      payments: [{ party, direction: 'IN', amount: birr(amount), paidAt: now, reference: `No. ${amount}`, ...more }],
    });

  await step('sees loans beside what is to pay, and a deposit that pays no other bill', async () => {
    await pays({ kind: 'MEMBER', id: members[2]!.enterpriseId }, 70, {
      advanceFor: { kind: 'bulkPurchase', id: books.purchaseId },
    });
    expect(await expectOneFigure(read)).toMatchObject({ receivables: 400_00, payables: 250_00, paidInAdvance: 70_00 });
    expect(await words('')).toContain('To pay 250.00 ETB Paid in advance: 70.00 ETB · Loans: 15,000.00 ETB');
  });

  await step('sees next year’s dues apart, and nothing that reduces them changes this year’s result', async () => {
    const period = { periodStartsAt: endOf(2026), periodEndsAt: endOf(2027), dueAt: '2027-02-01T00:00:00Z' };
    await enters('proposeDues', { title: 'Dues 2027', ...period, rates: [{ amount: birr(200) }] });
    expect(await words('')).toContain('To receive 400.00 ETB Not yet due (next year): 600.00 ETB');
    await pays(ama, 199.5);
    const dues = `{ accountItems(first: 1, kinds: [DUES], partyId: "${bekele!.id}") { nodes { id party { id } } } }`;
    expect(await reduces(books, (await by.treasurer.ask(dues)).accountItems.nodes[0])).toBe(true);
    expect(await expectOneFigure(read)).toMatchObject({ notYetDue: 220_00, paidForNextYear: 199_50 });
    expect(await statementOf(read)).toMatchObject({ surplus: 0 });
    expect(rowsIn(await file('/money/ageing?download=csv'))).toHaveLength(3);
    expect(await file('/money/ageing')).toMatch(/until=2026-12-10[^"]*download=csv|download=csv[^"]*until=2026-12-10/);
  });

  await step('finds the cash 40 short and later 40 over, which leaves no result', async () => {
    const [treasurer, cashier] = await signIn(books.server, books.village, [by.treasurer, by.cashier]);
    for (const form of ['shortfall', 'surplus']) {
      await treasurer.goto(`${books.server.url}/village/money/${form}`);
      await treasurer.locator('[name="amount.amount"]').fill('40');
      await treasurer.locator('[name="reason"]').fill('Counted.');
      await treasurer.locator('form:has([name="reason"]) button').last().click();
      await cashier.goto(`${books.server.url}/village/money/confirm`);
      for (const box of await cashier.locator('tbody input[type=checkbox]').all()) await box.check();
      await send(cashier, 'Approve selected');
      await caughtUp(books.server);
      expect(await statementOf(read)).toMatchObject({ surplus: form === 'shortfall' ? -40_00 : 0 });
    }
  });

  await step('has the totals in the cash book, and a transfer’s amount in its file', async () => {
    await enters('enterTransfer', { from: 'BANK', to: 'CASH', amount: birr(300), reason: 'Change.' });
    await enters('enterExpense', {
      category: 'RENT',
      amount: birr(340),
      through: 'CASH',
      paidAt: now,
      reason: 'Rent.',
      evidence,
    });
    expect(await words('/money')).toContain('Money in 309.50 Money out 380.00');
    expect(await words('/money?show=CASH')).toContain(
      'Money in 40.00 Money out 380.00 Transfers between own accounts 300.00',
    );
    const transfer = rowsIn(await file('/money/cashbook?download=csv')).find((row) => row[1]!.includes('Change.'))!;
    expect([transfer[3], transfer.at(-1)]).toEqual(['', '300.00']);
  });

  await step(
    'prints subtotals, the count in its year’s column, and no result for the year before the books',
    async () => {
      read = await readOn('2027-03-15T08:00:00.000Z', books);
      expect(await closes(books)).toBe(true);
      const print = await words('/money/annual-statement?year=2026-12-31');
      expect(print).toMatch(
        /Total income 40\.00 – .*Total expenses 380\.00 – .*Total money on hand 54,929\.50 55,000\.00/,
      );
      expect(print).toMatch(/Total liabilities 15,519\.50 15,250\.00 .*Total own funds 39,810\.00 40,150\.00/);
      expect(print).toMatch(/Cash count 2026 2025 Cash counted on .*? 4,960\.00 – /);
      expect(await file('/money/annual-statement?year=2026-12-31&download=csv')).not.toContain('Total own funds');
    },
  );

  await step('lists the debts by their age on an earlier day', async () => {
    await pays(bekele, 20, { paidAt: '2027-03-15T08:00:00.000Z' });
    const agesOn = async (day: string) =>
      rowsIn(await file(`/money/ageing?until=${day}&download=csv`))
        .find(([name]) => name === 'Presser 1')
        ?.slice(1)
        .map(Number);
    expect([await agesOn('2026-12-31'), await agesOn('2027-03-15')]).toEqual([undefined, undefined]);
    expect([await agesOn('2027-01-15'), await agesOn('2027-02-15')]).toEqual([
      [20, 0, 0, 0, 0, 20],
      [0, 20, 0, 0, 0, 20],
    ]);
  });
});
