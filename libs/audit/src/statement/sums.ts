// The sums from which a statement is laid out. Those of shown events and those of hidden events add up to the whole.
import { addTo } from '@jointly/kernel';

/** Amounts in minor units. A missing one is zero. */
export type Amounts = Readonly<Record<string, number>>;

export interface ColumnSums {
  /** By account, at the year's end. The income and expenses of earlier years are one sum. */
  readonly balances: Amounts;
  /** What each party owes, without deducting its credit. */
  readonly debts: Amounts;
  /** Savings and the other figures beside the accounts, by the names of their lines. */
  readonly notes: Amounts;
}

export type StatementSums = Readonly<Record<'year' | 'previousYear', ColumnSums>>;

const emptyColumn = { balances: {}, debts: {}, notes: {} };
export const noSums: StatementSums = { year: emptyColumn, previousYear: emptyColumn };

function combineAmounts(first: Amounts, sign: number, second: Amounts): Amounts {
  const sums = new Map(Object.entries(first));
  for (const [key, minor] of Object.entries(second)) addTo(sums, key, sign * minor);
  return Object.fromEntries([...sums].filter(([, minor]) => minor !== 0));
}

function combineSums(first: StatementSums, sign: number, second: StatementSums): StatementSums {
  const combineColumn = (name: keyof StatementSums): ColumnSums => ({
    balances: combineAmounts(first[name].balances, sign, second[name].balances),
    debts: combineAmounts(first[name].debts, sign, second[name].debts),
    notes: combineAmounts(first[name].notes, sign, second[name].notes),
  });
  return { year: combineColumn('year'), previousYear: combineColumn('previousYear') };
}

export const addSums = (first: StatementSums, second: StatementSums) => combineSums(first, 1, second);
export const subtractSums = (whole: StatementSums, part: StatementSums) => combineSums(whole, -1, part);
