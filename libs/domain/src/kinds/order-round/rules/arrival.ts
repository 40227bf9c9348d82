// An order round counts in the books on the day when its goods arrived. If that day is corrected, its bills move too.
import type { Instant } from '@jointly/kernel';
import { moveDays } from '../../../accounts/settlement/moved-days';
import { creditor, memberParty } from '../../../accounts/settlement/postings';
import { actionOf } from '../action';
import type { Round } from '../state';

/** Moves what was billed so far to the corrected time. */
export function followArrival({ roundId, billing, bills, postingIds = [] }: Round, to: Instant) {
  const action = actionOf({ roundId });
  const parties = [creditor(action), ...[...bills.keys()].sort().map(memberParty)];
  return moveDays(action, [{ parties, sourceIds: postingIds, from: billing?.tradedAt, to }]);
}

/** Later billings count on the corrected day too. */
export const redateBilling = ({ billing }: Round, tradedAt: Instant | undefined) =>
  tradedAt && billing?.tradedAt ? { billing: { ...billing, tradedAt } } : {};

/**
 * The time of arrival after a new count. The first recorded time is kept, since it says whether the supplier was late.
 */
export function dateReceipt({ receipt }: Round, correctedTime: Instant | undefined, occurredAt: Instant) {
  const receivedAt = correctedTime ?? receipt?.receivedAt ?? occurredAt;
  const firstReceivedAt = receipt?.firstReceivedAt ?? receipt?.receivedAt ?? receivedAt;
  return { receivedAt, ...(firstReceivedAt !== receivedAt && { firstReceivedAt }) };
}
