// The depreciation that is in the books, as one sum for each month and ledger account.
import { groupBy, latest, sumMinor, type Instant } from '@jointly/kernel';
import { localTime } from '../../../parts/time-zone';
import type { WriteDown } from '../events';

/** Adds up the write-downs of each month and account, under their latest date. Sums of zero are left out. */
export function sumByMonth(writeDowns: readonly WriteDown[]): WriteDown[] {
  const groups = groupBy(writeDowns, ({ month, to }) => `${month} ${to}`);
  return [...groups.values()].map((group) => group.reduce(add)).filter(({ minor }) => minor !== 0);
}

const add = (first: WriteDown, second: WriteDown): WriteDown => ({
  ...first,
  datedAt: latest(first.datedAt, second.datedAt),
  minor: first.minor + second.minor,
});

export const sumWriteDowns = (writeDowns: readonly WriteDown[], account: WriteDown['to']): number =>
  sumMinor(writeDowns.filter(({ to }) => to === account));

/** The local month of a time, such as 2026-11. */
export const monthOf = (at: Instant, timeZone: string): string =>
  localTime(at, timeZone).toPlainDate().toPlainYearMonth().toString();
