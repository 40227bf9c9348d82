// The time when a round's goods arrived can be corrected.
import type { Instant } from '@jointly/kernel';
import { moveDays } from '../../../accounts/settlement/moved-days';
import { memberParty, ownAccount } from '../../../accounts/settlement/postings';
import { bookOf } from '../../../framework/streams';
import type { Round } from '../state';

/** Moves what was billed so far to the corrected time. */
export function followArrival({ roundId: id, billing, bills, postingIds = [] }: Round, to: Instant) {
  const parties = [ownAccount(bookOf(id)), ...[...bills.keys()].sort().map(memberParty)];
  const action = { kind: 'orderRound', id };
  return moveDays([{ action, parties, sources: [...postingIds], from: billing?.tradedAt, to }]);
}

/** Later billings count on the corrected day too. */
export const redateBilling = ({ billing }: Round, tradedAt: Instant | undefined) =>
  tradedAt && billing?.tradedAt ? { billing: { ...billing, tradedAt } } : {};

export function dateReceipt({ receipt }: Round, correctedTime: Instant | undefined, occurredAt: Instant) {
  const receivedAt = correctedTime ?? receipt?.receivedAt ?? occurredAt;
  const firstReceivedAt = receipt?.firstReceivedAt ?? receipt?.receivedAt ?? receivedAt;
  return { receivedAt, ...(firstReceivedAt !== receivedAt && { firstReceivedAt }) };
}
