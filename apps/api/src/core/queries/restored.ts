import { areBidsSealed, type Tender } from '@jointly/domain';
import { logStream, readLeafBody, type Instant } from '@jointly/kernel';
import type { ReadModels } from '@jointly/installation';

/**
 * When the log was last restored from a backup, if that was while these bids were sealed. Bids that came after the
 * backup may be lost then, and a bid that was replaced or withdrawn may be back. Nobody can tell which.
 */
export function restoredWhileSealed(tender: Tender, { association, log }: ReadModels): Instant | null {
  if (!tender.approvedAt || !areBidsSealed(tender)) return null;
  // The log's own stream holds the `LogRestored` events. `endsOf` gives its first and its last event, as stored text.
  const [, lastRestore] = log.endsOf(logStream(association)) ?? [];
  if (lastRestore === undefined) return null;
  const { recordedAt } = readLeafBody(lastRestore);
  // Suppliers can bid only once the tender is approved, so an earlier restore has lost no bid.
  return recordedAt >= tender.approvedAt ? recordedAt : null;
}
