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
const sum = (amounts: readonly Amount[]): number => amounts.reduce((total, amount) => total + minor(amount), 0) / 100;
const amountsOf = (lines: readonly { readonly amount: Amount }[]): Amount[] => lines.map(({ amount }) => amount);
const lineFields = 'account amount { amount }';

/** The sum of each account, without those that come to zero. */
function byAccount(lines: readonly Line[]): Record<string, number> {
  const sums = [...new Set(lines.map(({ account }) => account))].map(
    (name) => [name, sum(amountsOf(lines.filter(({ account }) => account === name)))] as const,
  );
  return Object.fromEntries(sums.filter(([, total]) => total !== 0));
}

/** Reads the money in the bank and in cash, and expects that the cash book and the trial balance agree on it. */
async function readAgreedMoney(treasurer: Client, { book }: BookAsked) {
  const { trialBalance, cashBook } = await treasurer.ask(
    `query ($book: ID) { trialBalance(book: $book) { account amount: balance { amount } }
      cashBook(first: 100, book: $book) { nodes { movements { ${lineFields} balance { amount } } } } }`,
    { book },
  );
  expect(sum(amountsOf(trialBalance))).toBe(0);
  const { bank = 0, cash = 0 } = byAccount(trialBalance);
  const movements = (cashBook.nodes as { movements: (Line & { balance: Amount })[] }[]).flatMap(
    (entry) => entry.movements,
  );
  for (const [place, balance] of Object.entries({ BANK: bank, CASH: cash })) {
    const placeMovements = movements.filter(({ account }) => account === place);
    expect([sum(amountsOf(placeMovements)), Number(placeMovements.at(-1)?.balance.amount ?? 0)]).toEqual([
      balance,
      balance,
    ]);
  }
  return { bank, cash };
}

/**
 * Reads what a member owes less its credit, and expects that its statement, its open items and the debts by age agree.
 */
async function readAgreedDebt(treasurer: Client, partyId: string, { book }: BookAsked): Promise<number> {
  const { memberStatement, accountItems, debtsByAge } = await treasurer.ask(
    `query ($book: ID, $partyId: ID!) {
      memberStatement(first: 100, book: $book, partyId: $partyId, byDate: true) { nodes { balance { amount } } }
      accountItems(first: 100, book: $book, partyId: $partyId, open: true) { nodes { inFavourOf amount: open { amount } } }
      debtsByAge(first: 100, book: $book) { nodes { party { id } amount: total { amount } } } }`,
    { book, partyId },
  );
  const items = accountItems.nodes as (Line & { inFavourOf: string })[];
  const debts = sum(amountsOf(items.filter(({ inFavourOf }) => inFavourOf !== 'PARTY')));
  const credit = sum(amountsOf(items.filter(({ inFavourOf }) => inFavourOf === 'PARTY')));
  const aged = (debtsByAge.nodes as (Line & { party?: { id: string } })[]).filter(({ party }) => party?.id === partyId);
  const balance = Number(memberStatement.nodes.at(-1)?.balance.amount ?? 0);
  expect(balance).toBeCloseTo(debts - credit);
  expect(sum(amountsOf(aged))).toBe(debts);
  return balance;
}

export const agreedBalances = async (treasurer: Client, selection: BookAsked) => ({
  ...(await readAgreedMoney(treasurer, selection)),
  owed: await Promise.all(selection.memberIds.map((id) => readAgreedDebt(treasurer, id, selection))),
});

/**
 * Reads the totals of a calendar year, and expects that its annual statement, its journal and its cash book agree.
 * @param number chooses one closing of a year that was closed several times
 */
export async function agreedYear(treasurer: Client, year: number, book?: string, number?: number) {
  const period = 'book: $book, periodStartsAt: $start, periodEndsAt: $end';
  const total = 'total { amount }';
  const { statement, openingBalances, journal, cashBook } = await treasurer.ask(
    `query ($book: ID, $start: DateTime, $end: DateTime, $number: Int) {
      statement: annualStatement(book: $book, yearEndsAt: $end, number: $number) {
        accounts { ${lineFields} } surplus { amount } lateEntryCount closing { number }
        income { ${total} } expenses { ${total} } assets { ${total} } liabilities { ${total} } funds { ${total} } }
      openingBalances(book: $book, periodStartsAt: $start) { ${lineFields} }
      journal(first: 100, ${period}) { nodes { lines { ${lineFields} } } }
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
