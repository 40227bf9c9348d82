// The preview of an import says how many rows are left out, and how much money they stand for.
import { sumBy } from 'es-toolkit';
import type { ListRow } from './reading';

/** Counts the entries that are not imported. It adds up their positive and their negative amounts apart. */
export function sumUpOmitted(rows: readonly ListRow<unknown>[]) {
  const omitted = rows.filter(({ status, amount }) => status !== 'TAKEN' && status !== 'WAITING' && amount !== 0);
  return {
    count: omitted.length,
    unreadableCount: omitted.filter(({ amount }) => amount === undefined).length,
    positive: sumBy(omitted, ({ amount = 0 }) => Math.max(amount, 0)),
    negative: sumBy(omitted, ({ amount = 0 }) => Math.max(-amount, 0)),
  };
}
