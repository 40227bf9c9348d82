import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import readSheet from 'read-excel-file/node';
import { machineHas } from '../../storage/faults/real-faults';
import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals, verdict } from '../../support/harness/client';
import { jointly } from '../../support/harness/command-line';
import { agreed } from '../../support/scenes/mill';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { step } from '../../support/harness/story';
import { birr, evidence, found, type Village } from '../../support/scenes/village';
import { send, signIn, type Page } from '../driver';
import type { HttpPage } from '../driver/http-page';
import { balancesIn, hledger } from './hledger';
import { at, partyOf, payment, statementFor, type Entry, type Member } from './year-books';

let server: SpawnedServer;
let village: Village;
let by: Village['by'];
let [ama, bekele, chaltu] = [] as unknown as [Member, Member, Member];
let [treasurer, cashier] = [] as unknown as [Page, Page];
let agreementId = '';
let roundId = '';
let money = '';

const start = '2025-12-31T21:00:00.000Z';
const end = '2026-12-31T21:00:00.000Z';
const on = (day: string) => moveClock(server, `${day}T08:00:00.000Z`);

/** The treasurer enters it, and the cashier approves. */
async function approved(mutation: string, input: object): Promise<void> {
  await by.cashier.does('decide', verdict(await by.treasurer.does(mutation, input, proposals)));
  await caughtUp(server);
}

async function itemOf({ enterpriseId }: Member, kind: string): Promise<string> {
  const query = `{ accountItems(first: 1, partyId: "${enterpriseId}", kinds: [${kind}]) { nodes { id } } }`;
  return (await by.treasurer.ask(query)).accountItems.nodes[0].id;
}

/** Ama and Bekele each get four bags, for 880.00 with tax and 30.00 of freight. */
async function receivesRound(number: number, closesAt: string): Promise<void> {
  const round = { agreementId, number, clusterId: village.clusterId, closesAt };
  ({ roundId } = await by.coordinator.does('openOrderRound', round, 'roundId'));
  for (const { by: delegate, enterpriseId } of [ama, bekele])
    await delegate.does('setBasket', { roundId, enterpriseId, lines: [{ article: 'F1', quantity: '4' }] });
  await moveClock(server, closesAt);
  await by.coordinator.does('placeRoundOrder', { roundId });
  await by.inspector.does('recordRoundReceipt', { roundId });
}

const recordsInvoice = (number: string, day: string) =>
  by.treasurer.does('recordRoundInvoice', { roundId, number, total: birr(910), invoicedAt: at(day), evidence });

const statementOf = (yearEndsAt: string | null, number: number | null = null) =>
  caughtUp(server).then(() => statementFor(by.treasurer, yearEndsAt, number));

const rowsOf = async (table: string) =>
  (await treasurer.locator(`table[aria-label="${table}"] tr`).allInnerTexts()).map((row) => row.replace(/\s+/g, ' '));

const journal = (query: string) => (treasurer as HttpPage).fetch(new URL(`${money}/journal?${query}`));

beforeAll(async () => {
  server = await SpawnedServer.here();
  village = await found(server, 'mill', 3);
  by = village.by;
  [ama, bekele, chaltu] = village.members as [Member, Member, Member];
  money = `${server.url}/mill/money`;
  await by.treasurer.does(
    'decide',
    verdict(await by.coordinator.does('changeRules', { purchaseFee: '0.01' }, proposals)),
  );
  ({ agreementId } = await agreed(village));
}, 120_000);
afterAll(() => server.discard());

// Each test continues where the one before it ended.
test('A treasurer keeps the books of a year and of the next January', async () => {
  await step("enters an opening list, dues, purchases, cash, a bounced payment and a write-off", async () => {
    const owed = { kind: 'RECEIVABLE', party: partyOf(chaltu), amount: birr(40), dueAt: at('2025-12-01') };
    const lines = [
      { kind: 'BANK', amount: birr(1000) },
      { kind: 'CASH', amount: birr(200) },
      { kind: 'LOAN', amount: birr(300) },
      owed,
    ];
    await approved('proposeOpeningList', { datedAt: at('2025-12-31'), lines });
    const period = { periodStartsAt: start, periodEndsAt: end, dueAt: at('2026-03-01') };
    await approved('proposeDues', { title: 'Dues 2026', ...period, rates: [{ amount: birr(100) }] });
    await receivesRound(1, at('2026-06-05'));
    await recordsInvoice('A-1', '2026-06-05');
    await by.treasurer.does('billRound', { roundId });
    await on('2026-07-01');
    await approved('enterPayments', payment(ama, 100, '2026-02-01', { through: 'CASH' }));
    await approved('enterPayments', payment(bekele, 100, '2026-02-02'));
    await approved('reverseItem', {
      itemId: await itemOf(bekele, 'PAYMENT_IN'),
      reason: 'It bounced.',
      datedAt: at('2026-02-09'),
    });
    const supplier = { party: { kind: 'SUPPLIER', id: village.supplierId }, direction: 'OUT' };
    await approved('enterPayments', payment(ama, 910, '2026-06-20', supplier));
    await approved('enterExpense', {
      category: 'RENT',
      amount: birr(150),
      through: 'CASH',
      paidAt: at('2026-06-30'),
      reason: 'Store.',
      evidence,
    });
    await approved('enterIncome', {
      category: 'DONATIONS',
      amount: birr(500),
      paidAt: at('2026-06-30'),
      reason: 'A friend.',
      evidence,
    });
    await approved('writeOff', { itemId: await itemOf(chaltu, 'OPENING'), reason: 'Too old.' });
    await on('2026-12-10');
    await receivesRound(2, at('2026-12-15'));
    await on('2027-01-03');
    await approved('enterPayments', payment(ama, 400, '2026-12-31'));
    await approved('enterPayments', payment(chaltu, 100, '2027-01-02'));
    // Dues of 300, a donation of 500 and a fee of 1 % on 830, less rent of 150 and 40 that were written off.
    expect(await statementOf(end)).toMatchObject({
      closing: null,
      surplus: { amount: '618.30' },
      accounts: { bank: '990.00 ETB', cash: '150.00 ETB' },
    });
  });

  await step('sees what is unfinished, counts the cash, and closes the year with a second person', async () => {
    [treasurer, cashier] = await signIn(server, village, [by.treasurer, by.cashier]);
    await treasurer.goto(`${money}/statement`);
    await treasurer.getByRole('link', { name: '2026 has ended' }).click();
    expect(await treasurer.locator('main .task a').allInnerTexts()).toEqual([
      '1 order has no supplier’s invoice yet',
      '3 bills are overdue',
    ]);
    await send(treasurer, 'Close 2026', { 'Cash counted': '149', Note: 'One coin is missing.' });
    await cashier.goto(`${money}/statement`);
    await cashier.getByRole('link', { name: 'The closing of 2026 is waiting' }).click();
    const card = (await cashier.locator('main').innerText()).replace(/\s+/g, ' ');
    for (const fact of [
      'Last day 31 December 2026',
      'Cash in the books 150.00',
      'Difference in cash -1.00',
      'Surplus or deficit 618.30',
    ])
      expect(card).toContain(fact);
    await send(cashier, 'Approve');
    expect((await statementOf(end)).closing).toMatchObject({ number: 1 });
  });

  await step('finds a late invoice booked on 1 January, and the closed year unchanged', async () => {
    const closed = await statementOf(end);
    await recordsInvoice('A-2', '2026-12-20');
    await by.treasurer.does('billRound', { roundId });
    const entered = await by.treasurer.does(
      'enterPayments',
      payment(bekele, 60, '2026-12-28'),
      'proposals { id changes { field after { at } } }',
    );
    expect(entered['proposals'][0].changes).toContainEqual({ field: 'firstOpenAt', after: [{ at: end }] });
    await by.cashier.does('decide', verdict(entered));
    expect(await statementOf(end)).toEqual(closed);
    await treasurer.goto(`${money}/journal?from=2027-01-01&until=2027-01-01`);
    expect((await rowsOf('Journal')).slice(1)).toEqual([
      expect.stringMatching(/A-2, belongs to 20 December 2026, in a closed year 1 Jan .* 910\.00/),
      expect.stringContaining('belongs to 28 December 2026'),
    ]);
  });

  await step('prints the statement with last year beside it, what members saved, and the checkpoint', async () => {
    await treasurer.goto(`${money}/statement?year=2026-12-31`);
    await treasurer.getByRole('link', { name: 'Print' }).click();
    const parts = await Promise.all(['Assets', 'Liabilities and funds', 'What members saved'].map(rowsOf));
    expect(parts.flat()).toEqual([
      'Assets 2026 2025',
      'Bank 990.00 1,000.00',
      'Cash 150.00 200.00',
      'Total money on hand 1,140.00 1,200.00',
      'Owed by members 718.30 40.00',
      'Total to receive 718.30 40.00',
      'Total assets 1,858.30 1,240.00',
      'Liabilities and funds 2026 2025',
      'Loans 300.00 300.00',
      'Total liabilities 300.00 300.00',
      'Reserves 948.30 940.00',
      'Shared out or put into reserves -8.30 0.00',
      'Surplus or deficit of the year 618.30 –',
      'Total own funds 1,558.30 940.00',
      'Total liabilities and funds 1,858.30 1,240.00',
      'What members saved 2026 2025',
      'Compared with estimated prices 121.70 –',
    ]);
    const file = join(server.directory, 'mill.ndjson');
    await jointly(server.directory, ['audit', 'export', 'mill', '--to', file]);
    const kept = await treasurer.locator('.seal code').innerText();
    expect(kept.split(' ')[0]).toBe(`${(await statementOf(end)).closing.sequence}`);
    expect(await jointly(server.directory, ['audit', 'verify', file, '--checkpoint', kept])).toMatchObject({ code: 0 });
  });

  await step('downloads journals in which hledger computes the same balance for each account', async () => {
    if (!machineHas(['hledger'], 'the journals of a treasurer’s year')) return;
    for (const [period, yearEndsAt] of [
      ['from=2026-01-01&until=2026-12-31', end],
      ['from=2027-01-01', null],
    ] as const) {
      const text = await (await journal(`${period}&download=hledger`)).text();
      hledger(text, 'check', 'ordereddates');
      expect(balancesIn(text)).toEqual((await statementOf(yearEndsAt)).accounts);
      if (yearEndsAt) expect(hledger(text, 'incomestatement')).toMatch(/Net: +\|\| +618\.30 ETB/);
    }
  });

  await step('sets account numbers, and downloads the journal as Excel and CSV with them', async () => {
    await treasurer.goto(`${money}/account-numbers`);
    await send(treasurer, 'Save numbers', { Bank: '512' });
    const period = 'from=2026-12-31&until=2026-12-31';
    const [sheet] = await readSheet(Buffer.from(await (await journal(`${period}&download=xlsx`)).arrayBuffer()));
    expect(sheet!.data.slice(1).map(([, day, number, , , , debit, credit]) => [day, number, debit, credit])).toEqual([
      [new Date('2026-12-31'), '512', 400, null],
      [new Date('2026-12-31'), '1200', null, 400],
    ]);
    expect((await journal('from=Christmas&download=csv')).headers.get('content-type')).toContain('text/html');
    await treasurer.goto(`${money}?language=fr`);
    expect(await (await journal(`${period}&download=csv`)).text()).toMatch(
      /;2026-12-31;512;Banque;;.*;400,00;;ETB;;2027-01-03/,
    );
    await treasurer.goto(`${money}?language=en`);
  });

  await step('reopens the year, and closes it again while payments are approved', async () => {
    const first = await statementOf(end);
    await treasurer.goto(`${money}/statement?year=2026-12-31`);
    await send(treasurer, 'Reopen 2026', { Why: 'The invoice belongs to December.' });
    await cashier.goto(`${money}/close-year?year=2026-12-31`);
    await send(cashier, 'Approve');
    expect((await statementOf(end)).accounts).toMatchObject({
      bank: '1050.00 ETB',
      [`party:${village.supplierId}`]: '-910.00 ETB',
    });

    // Each sum of these amounts says which of them it contains.
    const amounts = [1, 2, 4, 8, 16, 32];
    const waiting = await Promise.all(
      amounts.map((amount, n) =>
        by.treasurer.does(
          'enterPayments',
          payment(village.members[n % 3]!, amount, '2026-12-30', { through: 'MOBILE' }),
          proposals,
        ),
      ),
    );
    const closing = await by.treasurer.does('closeYear', { yearEndsAt: end, cashCounted: birr(150) }, proposals);
    const approve = (proposal: typeof closing) => by.cashier.does('decide', verdict(proposal));
    await approve(waiting[0]!);
    await Promise.all(waiting.slice(1, -1).toSpliced(2, 0, closing).map(approve));
    await approve(waiting.at(-1)!);

    const second = await statementOf(end);
    const { nodes } = (
      await by.treasurer.ask(
        '{ journal(first: 100) { nodes { sequence datedAt belongsAt lines { account amount { amount } } } } }',
      )
    ).journal;
    const racing = (nodes as Entry[]).filter(({ lines }) => lines[0]!.account === 'mobile');
    const inTime = racing.filter(({ sequence }) => sequence < second.closing.sequence);
    expect(racing.filter(({ datedAt, belongsAt }) => datedAt < end && belongsAt === null)).toEqual(inTime);
    expect(second.accounts.mobile).toBe(
      `${inTime.reduce((sum, { lines }) => sum + Number(lines[0]!.amount.amount), 0)}.00 ETB`,
    );
    expect([second.closing.number, (await statementOf(null)).accounts.mobile]).toEqual([2, '63.00 ETB']);
    expect(await statementOf(end, 1)).toEqual(first);
  });

  await step("an auditor derives the balances of both closings from the log", async () => {
    const file = join(server.directory, 'closed.ndjson');
    await jointly(server.directory, ['audit', 'export', 'mill', '--to', file]);
    expect(await jointly(server.directory, ['audit', 'verify', file])).toMatchObject({ code: 0 });
    const lines = readFileSync(file, 'utf8').split('\n');
    const digest = /"[\w-]{43}"/;
    writeFileSync(
      file,
      lines
        .map((line) => (line.includes('closedYears') ? line.replace(digest, `"${'A'.repeat(43)}"`) : line))
        .join('\n'),
    );
    const { out, err } = await jointly(server.directory, ['audit', 'verify', file]);
    expect(out + err).toContain('the server showed closedYears that do not follow from the log');
  });

  await step('members can’t see or close the year', async () => {
    const seen = await ama.by.send(
      '{ annualStatement { surplus { amount } } journal(first: 1) { nodes { sequence } } }',
    );
    expect(seen.body.data).toEqual({ annualStatement: null, journal: null });
    expect(await ama.by.isRefused('reopenYear', { yearEndsAt: end, reason: 'I want to.' })).toBe('NOT_PERMITTED');
  });
});
