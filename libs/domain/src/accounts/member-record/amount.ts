import type { Instant } from '@jointly/kernel';
import type { Item } from '../state/account';

/** An amount of a bill that one credit settled, or that is open. */
export interface Amount {
  readonly minor: number;
  /** When its time to pay ends. It is late once that day is over. */
  readonly dueAt: Instant;
  /** The last moment of that day. */
  readonly lateAfter: Instant;
  /** The payment, set-off or write-off that settled it. Absent while it is open. */
  readonly by?: Item;
  /** Set if that item replaced a wrong entry: how much the entry had hidden and, for a payment, since when. */
  readonly replaced?: { readonly minor: number; readonly since: Instant | undefined } | undefined;
  /** Set if a correction gave it back. It only proves that the member paid what it was shown. */
  readonly isFreed?: true;
  /** When it counts as paid or set off. Absent if it is open or was written off. */
  readonly settledAt?: Instant;
}

export const isSettledLate = ({ settledAt, lateAfter }: Amount): boolean =>
  settledAt !== undefined && settledAt > lateAfter;
