// A decision about all members, such as the order, is followed by one event for each member. These events may take
// several appends to the log. Until the last one is recorded, the purchase's `sharing` says what is being shared
// (`of`), how many events there are (`all`), and how many are recorded so far (`told`).
import type { Purchase, Sharing } from '../purchase';

/** Notes that `count` events about members will follow. */
export const withPendingEvents = (purchase: Purchase, subject: Sharing['of'], count: number): Purchase =>
  count === 0 ? purchase : { ...purchase, sharing: { of: subject, all: count, told: 0 } };

/** Notes that one more of these events is recorded. The last one removes `sharing`. */
export function withoutOnePending(purchase: Purchase): Purchase {
  const { sharing } = purchase;
  if (sharing && sharing.told + 1 !== sharing.all)
    return { ...purchase, sharing: { ...sharing, told: sharing.told + 1 } };
  const { sharing: _finished, ...finishedPurchase } = purchase;
  return finishedPurchase;
}
