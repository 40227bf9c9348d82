// Reads every view of a book over HTTP, and checks that they agree with each other.
import type { Client } from '../../support/harness/client';

interface Amount {
  readonly amount: string;
}

interface Line {
  readonly account: string;
  readonly amount: Amount;
}

export interface BookAsked {
  /** Absent for the association's own. */
  readonly book?: string;
  readonly memberIds: readonly string[];
}

const minor = ({ amount }: Amount): number => Math.round(Number(amount) * 100);
const sum = (all: readonly Amount[]): number => all.reduce((total, one) => total + minor(one), 0) / 100;
const amountsOf = (lines: readonly { readonly amount: Amount }[]): Amount[] => lines.map(({ amount }) => amount);
const line = 'account amount { amount }';

/** The sum of each account, without those that come to zero. */
function byAccount(lines: readonly Line[]): Record<string, number> {
  const sums = [...new Set(lines.map(({ account }) => account))].map(
    (name) => [name, sum(amountsOf(lines.filter(({ account }) => account === name)))] as const,
  );
  return Object.fromEntries(sums.filter(([, total]) => total !== 0));
}

/** The money in each place, by the cash book and by the trial balance. */
async function money(treasurer: Client, { book }: BookAsked) {
  const { trialBalance, cashBook } = await treasurer.ask(
    `query ($book: ID) { trialBalance(book: $book) { account amount: balance { amount } }
      cashBook(first: 100, book: $book) { nodes { movements { ${line} balance { amount } } } } }`,
    { book },
  );
  expect(sum(amountsOf(trialBalance))).toBe(0);
  const { bank = 0, cash = 0 } = byAccount(trialBalance);
  const movements = (cashBook.nodes as { movements: (Line & { balance: Amount })[] }[]).flatMap((one) => one.movements);
  for (const [place, balance] of Object.entries({ BANK: bank, CASH: cash })) {
    const own = movements.filter(({ account }) => account === place);
    expect([sum(amountsOf(own)), Number(own.at(-1)?.balance.amount ?? 0)]).toEqual([balance, balance]);
  }
  return { bank, cash };
}

/** What a member owes less its credit, by its statement, its open items and the debts by age. */
async function owedBy(treasurer: Client, partyId: string, { book }: BookAsked): Promise<number> {
  const { memberStatement, accountItems, debtsByAge } = await treasurer.ask(
    `query ($book: ID, $partyId: ID!) {
      memberStatement(first: 100, book: $book, partyId: $partyId, byDate: true) { nodes { balance { amount } } }
      accountItems(first: 100, book: $book, partyId: $partyId, open: true) { nodes { inFavourOf amount: open { amount } } }
      debtsByAge(first: 100, book: $book) { nodes { party { id } amount: total { amount } } } }`,
    { book, partyId },
  );
  const items = accountItems.nodes as (Line & { inFavourOf: string })[];
  const [debts, credit] = [false, true].map((isCredit) =>
    sum(amountsOf(items.filter(({ inFavourOf }) => (inFavourOf === 'PARTY') === isCredit))),
  );
  const aged = (debtsByAge.nodes as (Line & { party?: { id: string } })[]).filter(({ party }) => party?.id === partyId);
  const balance = Number(memberStatement.nodes.at(-1)?.balance.amount ?? 0);
  expect(balance).toBeCloseTo(debts! - credit!);
  expect(sum(amountsOf(aged))).toBe(debts);
  return balance;
}

export const agreedBalances = async (treasurer: Client, asked: BookAsked) => ({
  ...(await money(treasurer, asked)),
  owed: await Promise.all(asked.memberIds.map((id) => owedBy(treasurer, id, asked))),
});

/** A calendar year in Addis Ababa, by its annual statement, its journal and its cash book. */
export async function agreedYear(treasurer: Client, year: number, book?: string, number?: number) {
  const period = 'book: $book, periodStartsAt: $start, periodEndsAt: $end';
  const total = 'total { amount }';
  const { statement, openingBalances, journal, cashBook } = await treasurer.ask(
    `query ($book: ID, $start: DateTime, $end: DateTime, $number: Int) {
      statement: annualStatement(book: $book, yearEndsAt: $end, number: $number) {
        accounts { ${line} } surplus { amount } lateEntryCount closing { number }
        income { ${total} } expenses { ${total} } assets { ${total} } liabilities { ${total} } funds { ${total} } }
      openingBalances(book: $book, periodStartsAt: $start) { ${line} }
      journal(first: 100, ${period}) { nodes { lines { ${line} } } }
      cashBook(last: 1, account: BANK, book: $book, periodEndsAt: $end) { nodes { movements { balance { amount } } } } }`,
    { book, number, start: `${year - 1}-12-31T21:00:00Z`, end: `${year}-12-31T21:00:00Z` },
  );
  const accounts = byAccount(statement.accounts);
  const income = sum([statement.income.total]);
  const expenses = sum([statement.expenses.total]);
  expect(sum([statement.surplus])).toBeCloseTo(income - expenses);
  expect(sum([statement.assets.total])).toBe(
    sum([statement.liabilities.total, statement.funds.total, statement.surplus]),
  );
  // The journal and the cash book follow the latest closing.
  if (number === undefined) {
    const entered = (journal.nodes as { lines: Line[] }[]).flatMap(({ lines }) => lines);
    expect(byAccount([...openingBalances, ...entered])).toEqual(accounts);
    expect(Number(cashBook.nodes[0]?.movements[0].balance.amount ?? 0)).toBe(accounts['bank'] ?? 0);
  }
  const { closing, lateEntryCount: late } = statement;
  return { income, expenses, assets: sum([statement.assets.total]), closing: closing?.number, late };
}
