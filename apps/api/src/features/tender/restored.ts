import { areBidsSealed, type Tender } from '@jointly/domain';
import { logStream, readLeafBody, type Instant } from '@jointly/kernel';
import type { ReadModels } from '@jointly/installation';

/**
 * When the log was last restored from a backup, if that was while these bids were sealed. Bids that came after the
 * backup may be lost then, and a bid that was replaced or withdrawn may be back. Nobody can tell which.
 */
export function restoredDuring(tender: Tender, { association, log }: ReadModels): Instant | null {
  if (!tender.approvedAt || !areBidsSealed(tender)) return null;
  const last = log.endsOf(logStream(association))?.[1];
  if (last === undefined) return null;
  const { recordedAt } = readLeafBody(last);
  return recordedAt >= tender.approvedAt ? recordedAt : null;
}
