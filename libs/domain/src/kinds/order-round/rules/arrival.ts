// The time when a round's goods arrived can be corrected.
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

export function dateReceipt({ receipt }: Round, correctedTime: Instant | undefined, occurredAt: Instant) {
  const receivedAt = correctedTime ?? receipt?.receivedAt ?? occurredAt;
  const firstReceivedAt = receipt?.firstReceivedAt ?? receipt?.receivedAt ?? receivedAt;
  return { receivedAt, ...(firstReceivedAt !== receivedAt && { firstReceivedAt }) };
}
