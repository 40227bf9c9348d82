import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import readSheet from 'read-excel-file/node';
import { machineHas } from '../../storage/faults/real-faults';
import { caughtUp } from '../../support/harness/caught-up';
import { proposals, verdict } from '../../support/harness/client';
import { jointly } from '../../support/harness/command-line';
import { agreed } from '../../support/scenes/mill';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { step } from '../../support/harness/story';
import { birr, found, type Village } from '../../support/scenes/village';
import { send, signIn, type Page } from '../driver';
import type { HttpPage } from '../driver/http-page';
import { balancesIn, hledger } from './hledger';
import { Bookkeeping, endOf2026, payment, readStatement, type Entry, type Member } from './year-books';

let server: SpawnedServer;
let village: Village;
let by: Village['by'];
let ama: Member;
let bekele: Member;
let treasurer: Page;
let cashier: Page;
let books: Bookkeeping;
let money = '';

const statementOf = (yearEndsAt: string | null, number: number | null = null) =>
  caughtUp(server).then(() => readStatement(by.treasurer, yearEndsAt, number));

const rowsOf = async (table: string) =>
  (await treasurer.locator(`table[aria-label="${table}"] tr`).allInnerTexts()).map((row) => row.replace(/\s+/g, ' '));

const journal = (query: string) => (treasurer as HttpPage).fetch(new URL(`${money}/journal?${query}`));

beforeAll(async () => {
  server = await SpawnedServer.here();
  village = await found(server, 'mill', 3);
  by = village.by;
  [ama, bekele] = village.members as [Member, Member];
  money = `${server.url}/mill/money`;
  await by.treasurer.does(
    'decide',
    verdict(await by.coordinator.does('changeRules', { purchaseFee: '0.01' }, proposals)),
  );
  const { agreementId } = await agreed(village);
  books = new Bookkeeping(server, village, agreementId);
}, 120_000);
afterAll(() => server.discard());

// Each step continues where the one before it ended.
test('A treasurer keeps a year’s books in the console, closes the year, and prints its annual statement', async () => {
  await step('enters an opening list, dues, purchases, cash, a bounced payment and a write-off', async () => {
    await books.enterYear();
    // Dues of 300, a donation of 500 and a fee of 1 % on 830, less rent of 150 and 40 that were written off.
    expect(await statementOf(endOf2026)).toMatchObject({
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
    expect((await statementOf(endOf2026)).closing).toMatchObject({ number: 1 });
  });

  await step('finds a late invoice booked on 1 January, and the closed year unchanged', async () => {
    const closed = await statementOf(endOf2026);
    await books.billLatestRound('A-2', '2026-12-20');
    const entered = await by.treasurer.does(
      'enterPayments',
      payment(bekele, 60, '2026-12-28'),
      'proposals { id changes { field after { at } } }',
    );
    expect(entered['proposals'][0].changes).toContainEqual({ field: 'firstOpenAt', after: [{ at: endOf2026 }] });
    await by.cashier.does('decide', verdict(entered));
    expect(await statementOf(endOf2026)).toEqual(closed);
    await treasurer.goto(`${money}/journal?from=2027-01-01&until=2027-01-01`);
    expect((await rowsOf('Journal')).slice(1)).toEqual([
      expect.stringMatching(/A-2, belongs to 20 December 2026, in a closed year 1 Jan .* 910\.00/),
      expect.stringMatching(/^Transfer MILL-2, belongs to 15 December 2026.* 16\.60/),
      expect.stringMatching(/^Bill, Presser 0 .*belongs to 15 December 2026.* 459\.15/),
      expect.stringMatching(/^Bill, Presser 1 .*belongs to 15 December 2026.* 459\.15/),
      expect.stringContaining('belongs to 28 December 2026'),
    ]);
  });

  await step('prints the statement with last year beside it, what members saved, and the checkpoint', async () => {
    await treasurer.goto(`${money}/statement?year=2026-12-31`);
    await treasurer.getByRole('link', { name: 'Print' }).click();
    const parts = await Promise.all(['Assets', 'Liabilities and funds', 'Saved by acting together'].map(rowsOf));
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
      'Saved by acting together 2026 2025',
      'Association’s gain or loss 8.30 –',
      'Not counted as a saving -8.30 –',
      'Saved by acting together 0.00 –',
      'Estimated saving 121.70 –',
    ]);
    const file = join(server.directory, 'mill.ndjson');
    await jointly(server.directory, ['audit', 'export', 'mill', '--to', file]);
    const kept = await treasurer.locator('.seal code').innerText();
    expect(kept.split(' ')[0]).toBe(`${(await statementOf(endOf2026)).closing.sequence}`);
    expect(await jointly(server.directory, ['audit', 'verify', file, '--checkpoint', kept])).toMatchObject({ code: 0 });
  });

  await step('downloads journals in which hledger computes the same balance for each account', async () => {
    if (!machineHas(['hledger'], 'the journals of a treasurer’s year')) return;
    for (const [period, yearEndsAt] of [
      ['from=2026-01-01&until=2026-12-31', endOf2026],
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
    const first = await statementOf(endOf2026);
    await treasurer.goto(`${money}/statement?year=2026-12-31`);
    await send(treasurer, 'Reopen 2026', { Why: 'The invoice belongs to December.' });
    await cashier.goto(`${money}/close-year?year=2026-12-31`);
    await send(cashier, 'Approve');
    expect((await statementOf(endOf2026)).accounts).toMatchObject({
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
    const closing = await by.treasurer.does('closeYear', { yearEndsAt: endOf2026, cashCounted: birr(150) }, proposals);
    const approve = (proposal: typeof closing) => by.cashier.does('decide', verdict(proposal));
    await approve(waiting[0]!);
    await Promise.all(waiting.slice(1, -1).toSpliced(2, 0, closing).map(approve));
    await approve(waiting.at(-1)!);

    const second = await statementOf(endOf2026);
    const { nodes } = (
      await by.treasurer.ask(
        '{ journal(first: 100) { nodes { sequence datedAt belongsAt lines { account amount { amount } } } } }',
      )
    ).journal;
    const racing = (nodes as Entry[]).filter(({ lines }) => lines[0]!.account === 'mobile');
    const inTime = racing.filter(({ sequence }) => sequence < second.closing.sequence);
    expect(racing.filter(({ datedAt, belongsAt }) => datedAt < endOf2026 && belongsAt === null)).toEqual(inTime);
    expect(second.accounts.mobile).toBe(
      `${inTime.reduce((sum, { lines }) => sum + Number(lines[0]!.amount.amount), 0)}.00 ETB`,
    );
    expect([second.closing.number, (await statementOf(null)).accounts.mobile]).toEqual([2, '63.00 ETB']);
    expect(await statementOf(endOf2026, 1)).toEqual(first);
  });

  await step('an auditor derives the balances of both closings from the log', async () => {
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
    expect(await ama.by.isRefused('reopenYear', { yearEndsAt: endOf2026, reason: 'I want to.' })).toBe('NOT_PERMITTED');
  });
});
