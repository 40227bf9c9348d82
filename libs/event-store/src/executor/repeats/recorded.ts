// Recognises a command that the log has already, without folding its stream or the streams that it looks up.
import { eventId, type CommandId, type Sealer } from '@jointly/kernel';
import type { IndexedStore } from '../../port';
import type { FoldedStream } from '../states/folded-stream';

/**
 * Returns the revision of an event that this command has recorded with this input. Returns undefined if there is any
 * doubt, as with a refusal or with personal data. The command then has to take the usual way.
 */
export function findRecordedRevision(
  id: CommandId,
  input: string,
  folded: FoldedStream,
  { store, sealer }: { readonly store: IndexedStore; readonly sealer: Sealer },
): number | undefined {
  const firstTime = folded.commands.get(id) ?? (folded.isCurrent() ? undefined : findInLog(id, store));
  if (!firstTime?.fingerprint || firstTime.refusal) return undefined;
  return firstTime.fingerprint === sealer.fingerprint(input, []) ? firstTime.revision : undefined;
}

/** The first event proves the others, since all events of a command are appended together. */
function findInLog(id: CommandId, store: IndexedStore) {
  const firstEvent = store.findEvent?.(eventId(id, 0));
  if (!firstEvent) return undefined;
  const { commandFingerprint: fingerprint, refusal } = firstEvent.metadata;
  return { fingerprint, refusal, revision: firstEvent.revision };
}
