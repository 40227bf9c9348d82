// Finds the balance at the end of a bank's list. A list that leaves any doubt has none, and a person types it.
import type { Step } from './directions';
import type { BankRow, ClosingBalance } from '../list';

/** A line with what it adds to the account, and the balance after it if it shows one. */
type Change = readonly [amount: number, balance: number | undefined];

/** Binary fractions do not add up exactly. */
const rounded = (value: number): number => Number(value.toFixed(3));

/** The last balance, if each one follows from the one before. @param changes the oldest first */
function followBalances(changes: readonly Change[]): number | undefined {
  let running: number | undefined;
  for (const [amount, balance] of changes) {
    const expected = running === undefined ? undefined : rounded(running + amount);
    if (expected !== undefined && balance !== undefined && expected !== rounded(balance)) return undefined;
    running = balance ?? expected;
  }
  return running;
}

/**
 * The closing balance of a table with running balances, which may begin with the oldest or the newest row.
 * @param rows the bookings among the steps, with their directions
 */
export function findClosingBalance(steps: readonly Step[], rows: readonly BankRow[]): ClosingBalance | undefined {
  const [firstDay, lastDay] = [rows[0]?.day, rows.at(-1)?.day];
  const balances = steps.filter(({ balance }) => balance !== undefined);
  // A balance in a line by itself can be the opening or the closing one.
  if (!firstDay || !lastDay || (balances.length < 2 && !balances.some((step) => 'day' in step))) return undefined;
  let place = 0;
  const changes = steps.map((step): Change => {
    const row = 'day' in step ? rows[place++]! : undefined;
    return [row ? Number(row.amount) * (row.direction === 'IN' ? 1 : -1) : 0, step.balance];
  });
  // The days show whether the oldest or the newest row is first. If they are equal, both orders are tried.
  const closingBalances = [
    firstDay <= lastDay ? followBalances(changes) : undefined,
    firstDay >= lastDay ? followBalances(changes.toReversed()) : undefined,
  ];
  const [end, another] = new Set(closingBalances.filter((one) => one !== undefined));
  if (end === undefined || another !== undefined) return undefined;
  return { day: rows.reduce((latest, { day }) => (day > latest ? day : latest), firstDay), amount: `${end}` };
}

/** A closing balance that a statement names, with its account and its currency if it says them. */
export interface StatedBalance extends ClosingBalance {
  readonly account?: string;
  readonly currency?: string;
}

/** The latest of the balances in a file, unless they are of several accounts. */
export function pickClosingBalance(balances: readonly StatedBalance[]): { readonly closing?: StatedBalance } {
  if (new Set(balances.map(({ account, currency }) => `${account} ${currency}`)).size !== 1) return {};
  return { closing: balances.reduce((latest, one) => (one.day >= latest.day ? one : latest)) };
}
