import type { EventFeed } from '@jointly/event-store';
import type { Checkpoint, ProjectionFile } from '../folding/projection-file';

/** Added where the log has not been told of a restore. Only EventStoreDB can be restored without Jointly. */
const afterUnannouncedRestore =
  'If EventStoreDB was restored from a backup, first stop every server and run `jointly store restored` on one of them';

const afterMove =
  'If the log was moved, its old place lacks all that was recorded since. Do not go on until JOINTLY_EVENT_STORE_URL names the new place';

/** Why a file's checkpoint can't come from this log; undefined if it can. */
export async function whyLogIsBehind(
  feed: EventFeed,
  foldedFrom: ProjectionFile['foldedFrom'],
  { position, lastEvent }: Checkpoint,
): Promise<string | undefined> {
  const { logId, restoreEpoch } = feed.identity;
  if (foldedFrom.logId !== logId)
    return `it belongs to the log ${foldedFrom.logId}, and this is ${logId}. ${afterMove}`;
  if (foldedFrom.restoreEpoch !== restoreEpoch) return 'the log was restored from a backup since';
  const head = await feed.head();
  if (position > head)
    return `it has reached position ${position}, and the log ends at ${head}. ${afterUnannouncedRestore}`;
  if (lastEvent && (await feed.eventAt(lastEvent.position)) !== lastEvent.id)
    return `at position ${lastEvent.position} the log now holds another event. ${afterUnannouncedRestore}`;
  return undefined;
}
