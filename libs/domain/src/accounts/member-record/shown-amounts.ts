// What a member's account showed as open, and when. A bill's `shown` is the history of its open amount.
// A payment that the bank returned is no part of that history.
import { sortBy, sumBy } from 'es-toolkit';
import type { Instant } from '@jointly/kernel';
import type { Item } from '../state/account';

/** Lists when a bill was reopened: when its open amount rose, as after a reversed payment, and by how much. */
export function listReopenings(bills: readonly Item[]) {
  const changes = bills.flatMap(({ shown = [] }) =>
    shown.map(({ at, open }, nth) => ({ at, minor: open - (shown[nth - 1]?.open ?? open) })),
  );
  return sortBy(changes, ['at']).filter(({ minor }) => minor > 0);
}

/** Sums what the account showed as open at a time. */
export const sumShown = (bills: readonly Item[], time: Instant): number =>
  sumBy(bills, ({ shown }) => shown?.findLast(({ at }) => at <= time)?.open ?? 0);
