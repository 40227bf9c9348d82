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

const cents = (amount: string | undefined): number => Math.round(Number(amount?.replaceAll(',', '') ?? 0) * 100) + 0;
const total = (rows: readonly Pick<Row, 'amount'>[]): number => sumBy(rows, ({ amount }) => cents(amount.amount));
const ofGroups = (rows: readonly Row[], groups: RegExp): number =>
  total(rows.filter(({ group }) => groups.test(group)));
const parties = /^(MEMBERS|SUPPLIERS|OTHER_PARTIES)$/;
const tills = /^(BANK|CASH|MOBILE)$/;
const dayOf = (at: number, timeZone: string): string => new Date(at).toLocaleDateString('sv', { timeZone });
const withoutZeros = (amounts: Record<string, number>) => pickBy(amounts, (amount) => amount !== 0);

async function textAt({ open, association, book }: ReadBook, path?: string): Promise<string> {
  const answer = await open(
    path === undefined ? `/${association}` : `/${association}/money${book ? `/${book}` : ''}${path}`,
  );
  expect([path, answer.status]).toEqual([path, 200]);
  return answer.text();
}

/** The large figure under a label. */
const statIn = (html: string, label: string): number =>
  cents(new RegExp(`class="stat"><p>(?:<a[^>]*>)?${label}<.*?<b>(.*?)</b>`, 's').exec(html)?.[1]);

/** The last figure in the first row of totals. Undefined if the page has none. */
function totalIn(html: string): number | undefined {
  const figures = /<tfoot>.*?<\/tfoot>/s.exec(html)?.[0].match(/(?<=>)-?[\d,.]+(?=<)/g);
  return figures ? cents(figures.at(-1)) : undefined;
}

/** What each party owes, or is owed, by the debts by age. Items without a party are under "". */
async function debtsOn({ ask, book }: ReadBook, end: string, side: string): Promise<Record<string, number>> {
  const { debtsByAge } = await ask(
    `query ($book: ID, $end: DateTime, $side: AccountSide) {
      debtsByAge(first: 100, book: $book, periodEndsAt: $end, inFavourOf: $side) { nodes { party { id } total { amount } } } }`,
    { book, end, side },
  );
  const debts = debtsByAge.nodes as { party: { id: string } | null; total: Amount }[];
  return Object.fromEntries(debts.map(({ party, total }) => [party?.id ?? '', cents(total.amount)]));
}

/** At a past moment, the debts by age are each party's balance, and the cash book's totals are the money. */
export async function expectAgreementAt(read: ReadBook, end: string): Promise<void> {
  const { trialBalance, cashBookTotals } = await read.ask(
    `query ($book: ID, $end: DateTime) { trialBalance(book: $book, periodEndsAt: $end) { account amount: balance { amount } }
      cashBookTotals(book: $book, periodEndsAt: $end) { received { amount } paid { amount } } }`,
    { book: read.book, end },
  );
  const accounts = trialBalance as Row[];
  const owed = await debtsOn(read, end, 'ASSOCIATION');
  const owing = await debtsOn(read, end, 'PARTY');
  const net = mapValues({ ...owed, ...owing }, (_, party) => (owed[party] ?? 0) - (owing[party] ?? 0));
  const balances = accounts
    .filter(({ account }) => account.startsWith('party:'))
    .map(({ account, amount }) => [/(enterprise|supplier)_.*/.exec(account)?.[0] ?? '', cents(amount.amount)]);
  expect({ end, owed: withoutZeros(net) }).toEqual({ end, owed: withoutZeros(Object.fromEntries(balances)) });
  expect(cents(cashBookTotals.received.amount) - cents(cashBookTotals.paid.amount)).toBe(
    total(accounts.filter(({ account }) => tills.test(account.toUpperCase()))),
  );
}

export async function statementOf({ ask, book }: ReadBook, end?: string) {
  const section = 'rows { group amount { amount } } total { amount }';
  const { annualStatement } = await ask(
    `query ($book: ID, $end: DateTime) { annualStatement(book: $book, yearEndsAt: $end) {
      assets { ${section} } liabilities { ${section} } funds { ${section} } surplus { amount }
      accounts { account amount { amount } } } }`,
    { book, end },
  );
  const { assets, liabilities, funds, surplus, accounts } = annualStatement;
  expect(cents(assets.total.amount)).toBe(sumBy([liabilities.total, funds.total, surplus], (one) => cents(one.amount)));
  return {
    money: ofGroups(assets.rows, tills),
    owed: ofGroups(assets.rows, parties),
    owing: ofGroups(liabilities.rows, parties),
    loans: ofGroups(liabilities.rows, /LOANS/),
    reserves: ofGroups(funds.rows, /RESERVES/),
    surplus: cents(surplus.amount),
    accounts: Object.fromEntries((accounts as Row[]).map(({ account, amount }) => [account, cents(amount.amount)])),
  };
}

/** A year's statement agrees with the lists that it links to, and with what hledger computes from its journal. */
async function expectAgreedYear(read: ReadBook, year: { startsAt: string; endsAt: string }, timeZone: string) {
  const from = dayOf(Date.parse(year.startsAt), timeZone);
  const until = dayOf(Date.parse(year.endsAt) - 1, timeZone);
  const { owed, owing, accounts } = await statementOf(read, year.endsAt);
  const links = (await textAt(read, `/statement?year=${until}`)).match(/\/ageing\?show=\w+&amp;until=[\d-]+/g)!;
  const lists = await Promise.all(links.map((link) => textAt(read, link.replace('&amp;', '&'))));
  expect({ until, lists: lists.map((html) => totalIn(html) ?? 0) }).toEqual({ until, lists: [owed, owing] });
  if (Object.keys(accounts).length === 0 || !machineHas(['hledger'], 'the journal of a year')) return;
  const journal = await textAt(read, `/journal?from=${from}&until=${until}&download=hledger`);
  expect(mapValues(balancesIn(journal), (balance) => cents(balance.split(' ')[0]))).toEqual(accounts);
}

/** A list has the summary's figure at its top and as its total. Resolves to the sums of its file: this year's, and later ones. */
async function expectList(read: ReadBook, path: string, label: string, figure: number, lastDay: string) {
  const html = await textAt(read, path);
  const shown = html.includes('after=') ? figure : html.includes('Nothing to ') ? 0 : totalIn(html);
  expect([path, statIn(html, label), shown]).toEqual([path, figure, figure]);
  const [, ...rows] = rowsIn(await textAt(read, `${path}?download=csv`));
  return partition(rows, ([, , day]) => day! <= lastDay).map((some) => sumBy(some, (row) => cents(row[7])));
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

/** Home, the lists and the statements of all years agree now. Resolves to the summary, in hundredths. */
export async function expectOneFigure(read: ReadBook): Promise<Summary> {
  const { bookSummary, financialYears, association } = await read.ask(
    `query ($book: ID) { bookSummary(book: $book) { ${figures.map((name) => `${name} { amount }`).join(' ')} }
      financialYears(book: $book) { startsAt endsAt } association { timeZone } }`,
    { book: read.book },
  );
  const summary = Object.fromEntries(figures.map((name) => [name, cents(bookSummary?.[name].amount)])) as Summary;
  const { money, receivables, notYetDue, settledNextYear, payables, paidInAdvance, paidForNextYear, loans, reserves } =
    summary;
  const owed = receivables + settledNextYear;
  const owing = payables + paidInAdvance + paidForNextYear;
  expect(await statementOf(read)).toMatchObject({ money, owed, owing, loans, reserves });
  expect(Math.min(settledNextYear, paidForNextYear, payables)).toBeGreaterThanOrEqual(0);
  if (!read.book) {
    const home = await textAt(read);
    expect(['Money on hand', 'To receive', 'To pay'].map((label) => statIn(home, label))).toEqual([
      money,
      receivables,
      payables,
    ]);
  }
  expect(statIn(await textAt(read, ''), 'Total on hand')).toBe(money);
  const lastDay = dayOf(Date.parse(financialYears[0].endsAt) - 1, association.timeZone);
  expect(await expectList(read, '/receive', 'To receive', receivables, lastDay)).toEqual([receivables, notYetDue]);
  expect((await expectList(read, '/pay', 'To pay', payables, lastDay))[0]).toBe(payables + paidInAdvance);
  for (const year of financialYears) await expectAgreedYear(read, year, association.timeZone);
  return summary;
}
