// A decision about many members leads to more events than fit in one append. The purchase notes what is shared among
// the members (`of`), such as the order or the costs, and how many of these events are recorded so far (`told`).
import type { Purchase, Sharing } from '../purchase';

/** The purchase after such a decision, which `count` events about members will follow. */
export const withPendingEvents = (purchase: Purchase, subject: Sharing['of'], count: number): Purchase =>
  count === 0 ? purchase : { ...purchase, sharing: { of: subject, all: count, told: 0 } };

/** The purchase after one of these events. */
export function withoutOnePending({ sharing, ...purchase }: Purchase): Purchase {
  if (!sharing || sharing.told + 1 === sharing.all) return purchase;
  return { ...purchase, sharing: { ...sharing, told: sharing.told + 1 } };
}
