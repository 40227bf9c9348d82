// The time when a round's goods arrived can be corrected.
import type { Instant } from '@jointly/kernel';
import type { Round } from '../state';

export function dateReceipt({ receipt }: Round, correctedTime: Instant | undefined, occurredAt: Instant) {
  const receivedAt = correctedTime ?? receipt?.receivedAt ?? occurredAt;
  const firstReceivedAt = receipt?.firstReceivedAt ?? receipt?.receivedAt ?? receivedAt;
  return { receivedAt, ...(firstReceivedAt !== receivedAt && { firstReceivedAt }) };
}
