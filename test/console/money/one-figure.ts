// Checks that every page, list, statement and journal of a book has the same figure for the same word.
import { mapValues, partition, pickBy, sumBy } from 'es-toolkit';
import { machineHas } from '../../storage/faults/real-faults';
import type { Client } from '../../support/harness/client';
import type { Browsing } from '../../support/harness/sign-in';
import { balancesIn, rowsIn } from './hledger';

/** A book, as a person who keeps it reads it over the API and on the pages. */
export interface ReadBook {
  readonly ask: Client['ask'];
  readonly open: Browsing;
  readonly association: string;
  /** Absent for the association's own. */
  readonly book?: string;
}

interface Amount {
  readonly amount: string;
}

interface Row {
  readonly group: string;
  readonly account: string;
  readonly amount: Amount;
}

/** Turns "1,234.50" into 123450. Adding 0 turns -0 into 0, which Jest would tell apart. */
const cents = (amount: string | undefined): number => Math.round(Number(amount?.replaceAll(',', '') ?? 0) * 100) + 0;
const total = (rows: readonly Pick<Row, 'amount'>[]): number => sumBy(rows, ({ amount }) => cents(amount.amount));
const sumGroups = (rows: readonly Row[], groups: RegExp): number =>
  total(rows.filter(({ group }) => groups.test(group)));
const partyGroups = /^(MEMBERS|SUPPLIERS|OTHER_PARTIES)$/;
const moneyGroups = /^(BANK(:.+)?|CASH|MOBILE)$/;
/** The Swedish locale writes a day as 2026-12-31. */
const dayOf = (at: number, timeZone: string): string => new Date(at).toLocaleDateString('sv', { timeZone });
const withoutZeros = (amounts: Record<string, number>) => pickBy(amounts, (amount) => amount !== 0);

/** Fetches a page or a download below the book's "Money" page. Without a path, it fetches the home page. */
async function fetchText({ open, association, book }: ReadBook, path?: string): Promise<string> {
  const moneyPage = book ? `/${association}/money/${book}` : `/${association}/money`;
  const answer = await open(path === undefined ? `/${association}` : moneyPage + path);
  expect([path, answer.status]).toEqual([path, 200]);
  return answer.text();
}

/** The large figure under a label. */
const readStat = (html: string, label: string): number =>
  cents(new RegExp(`class="stat"><p>(?:<a[^>]*>)?${label}<.*?<b>(.*?)</b>`, 's').exec(html)?.[1]);

/** The last figure in the first row of totals. Undefined if the page has none. */
function readTableTotal(html: string): number | undefined {
  const figures = /<tfoot>.*?<\/tfoot>/s.exec(html)?.[0].match(/(?<=>)-?[\d,.]+(?=<)/g);
  return figures ? cents(figures.at(-1)) : undefined;
}

/** What each party owes, or is owed, by the debts by age. Items without a party are under "". */
async function readDebts({ ask, book }: ReadBook, end: string, side: string): Promise<Record<string, number>> {
  const { debtsByAge } = await ask(
    `query ($book: ID, $end: DateTime, $side: AccountSide) {
      debtsByAge(first: 100, book: $book, periodEndsAt: $end, inFavourOf: $side) { nodes { party { id } total { amount } } } }`,
    { book, end, side },
  );
  const debts = debtsByAge.nodes as { party: { id: string } | null; total: Amount }[];
  return Object.fromEntries(debts.map(({ party, total }) => [party?.id ?? '', cents(total.amount)]));
}

/** At a past moment, the debts by age are each party's balance, and the cash book's totals are the money. */
export async function expectAgreementAt(reader: ReadBook, end: string): Promise<void> {
  const { trialBalance, cashBookTotals } = await reader.ask(
    `query ($book: ID, $end: DateTime) { trialBalance(book: $book, periodEndsAt: $end) { account amount: balance { amount } }
      cashBookTotals(book: $book, periodEndsAt: $end) { received { amount } paid { amount } } }`,
    { book: reader.book, end },
  );
  const accounts = trialBalance as Row[];
  const owed = await readDebts(reader, end, 'ASSOCIATION');
  const owing = await readDebts(reader, end, 'PARTY');
  const net = mapValues({ ...owed, ...owing }, (_, party) => (owed[party] ?? 0) - (owing[party] ?? 0));
  const balances = accounts
    .filter(({ account }) => account.startsWith('party:'))
    .map(({ account, amount }) => [/(enterprise|supplier)_.*/.exec(account)?.[0] ?? '', cents(amount.amount)]);
  expect({ end, owed: withoutZeros(net) }).toEqual({ end, owed: withoutZeros(Object.fromEntries(balances)) });
  expect(cents(cashBookTotals.received.amount) - cents(cashBookTotals.paid.amount)).toBe(
    total(accounts.filter(({ account }) => moneyGroups.test(account.toUpperCase()))),
  );
}

/** Reads the sums of an annual statement in hundredths, and expects that its two sides balance. */
export async function statementOf({ ask, book }: ReadBook, end?: string) {
  const section = 'rows { group amount { amount } } total { amount }';
  const { annualStatement } = await ask(
    `query ($book: ID, $end: DateTime) { annualStatement(book: $book, yearEndsAt: $end) {
      assets { ${section} } liabilities { ${section} } funds { ${section} } surplus { amount }
      accounts { account amount { amount } } } }`,
    { book, end },
  );
  const { assets, liabilities, funds, surplus, accounts } = annualStatement;
  expect(cents(assets.total.amount)).toBe(sumBy([liabilities.total, funds.total, surplus], (sum) => cents(sum.amount)));
  return {
    money: sumGroups(assets.rows, moneyGroups),
    owed: sumGroups(assets.rows, partyGroups),
    owing: sumGroups(liabilities.rows, partyGroups),
    taxToPay: sumGroups(liabilities.rows, /TAX/),
    taxToGetBack: sumGroups(assets.rows, /TAX/),
    loans: sumGroups(liabilities.rows, /LOANS/),
    reserves: sumGroups(funds.rows, /RESERVES/),
    surplus: cents(surplus.amount),
    accounts: Object.fromEntries((accounts as Row[]).map(({ account, amount }) => [account, cents(amount.amount)])),
  };
}

/** A year's statement agrees with the lists that it links to, and with what hledger computes from its journal. */
async function expectAgreedYear(reader: ReadBook, year: { startsAt: string; endsAt: string }, timeZone: string) {
  const from = dayOf(Date.parse(year.startsAt), timeZone);
  const until = dayOf(Date.parse(year.endsAt) - 1, timeZone);
  const { owed, owing, accounts } = await statementOf(reader, year.endsAt);
  const links = (await fetchText(reader, `/statement?year=${until}`)).match(/\/ageing\?show=\w+&amp;until=[\d-]+/g)!;
  const lists = await Promise.all(links.map((link) => fetchText(reader, link.replace('&amp;', '&'))));
  expect({ until, lists: lists.map((html) => readTableTotal(html) ?? 0) }).toEqual({ until, lists: [owed, owing] });
  if (Object.keys(accounts).length === 0 || !machineHas(['hledger'], 'the journal of a year')) return;
  const journal = await fetchText(reader, `/journal?from=${from}&until=${until}&download=hledger`);
  expect(mapValues(balancesIn(journal), (balance) => cents(balance.split(' ')[0]))).toEqual(accounts);
}

/** The total of a list. A list with further pages has none, and `fallback` stands for it. */
function readListTotal(html: string, fallback: number): number | undefined {
  if (html.includes('after=')) return fallback;
  return /Nothing to |No open bills/.test(html) ? 0 : readTableTotal(html);
}

const csvColumns = { day: 2, amount: 7 };

/**
 * Expects that a list shows the bills as its total, and the bills with the tax at its top.
 * @returns two sums of its CSV file: of the rows up to `lastDay`, and of the later ones
 */
async function expectList(
  reader: ReadBook,
  path: string,
  label: string,
  { bills, tax }: Record<'bills' | 'tax', number>,
  lastDay: string,
) {
  const html = await fetchText(reader, path);
  const shown = readListTotal(html, bills);
  expect([path, readStat(html, label), shown]).toEqual([path, bills + tax, bills]);
  const [, ...rows] = rowsIn(await fetchText(reader, `${path}?download=csv`));
  const rowsByPeriod = partition(rows, (row) => row[csvColumns.day]! <= lastDay);
  return rowsByPeriod.map((periodRows) => sumBy(periodRows, (row) => cents(row[csvColumns.amount])));
}

const figures = [
  'money',
  'receivables',
  'notYetDue',
  'settledNextYear',
  'payables',
  'paidInAdvance',
  'paidForNextYear',
  'loans',
  'reserves',
] as const;

type Summary = Record<(typeof figures)[number], number>;

/**
 * Expects that the home page, the lists and the statements of all years agree. Resolves to the summary, in hundredths.
 */
export async function expectOneFigure(reader: ReadBook): Promise<Summary> {
  const { bookSummary, financialYears, association } = await reader.ask(
    `query ($book: ID) { bookSummary(book: $book) { ${figures.map((name) => `${name} { amount }`).join(' ')} }
      financialYears(book: $book) { startsAt endsAt } association { timeZone } }`,
    { book: reader.book },
  );
  const summary = Object.fromEntries(figures.map((name) => [name, cents(bookSummary?.[name].amount)])) as Summary;
  const { money, receivables, notYetDue, settledNextYear, payables, paidInAdvance, paidForNextYear, loans, reserves } =
    summary;
  const owed = receivables + settledNextYear;
  const owing = payables + paidInAdvance + paidForNextYear;
  const { taxToPay, taxToGetBack, ...statement } = await statementOf(reader);
  expect(statement).toMatchObject({ money, owed, owing, loans, reserves });
  expect(Math.min(settledNextYear, paidForNextYear, payables)).toBeGreaterThanOrEqual(0);
  if (!reader.book) {
    const home = await fetchText(reader);
    expect(['Money on hand', 'To receive', 'To pay'].map((label) => readStat(home, label))).toEqual([
      money,
      receivables + taxToGetBack,
      payables + taxToPay,
    ]);
  }
  expect(readStat(await fetchText(reader, ''), 'Total on hand')).toBe(money);
  const lastDay = dayOf(Date.parse(financialYears[0].endsAt) - 1, association.timeZone);
  const toReceive = { bills: receivables, tax: taxToGetBack };
  const toPay = { bills: payables, tax: taxToPay };
  expect(await expectList(reader, '/receive', 'To receive', toReceive, lastDay)).toEqual([receivables, notYetDue]);
  expect((await expectList(reader, '/pay', 'To pay', toPay, lastDay))[0]).toBe(payables + paidInAdvance);
  for (const year of financialYears) await expectAgreedYear(reader, year, association.timeZone);
  return summary;
}
