import type { CommandId, Sealer, StoredEvent, StreamId } from '@jointly/kernel';
import type { EventStore } from '../../port';

/** What a stream remembers of the first time that a command was given. */
export interface FirstTime {
  readonly id: CommandId;
  readonly stream: StreamId;
  readonly fingerprint: string;
  /** The revision of its last event. */
  readonly revision: number;
}

/**
 * Whether the command had the same input the first time. If somebody whose personal data it recorded was erased since,
 * this can't be checked any more, and the same id counts as the same command.
 */
export async function hasSameInput(
  input: string,
  first: FirstTime,
  { store, sealer }: { readonly store: EventStore; readonly sealer: Sealer },
): Promise<boolean> {
  // If the events contain no personal data, the fingerprint depends on the input alone, and they need not be read.
  if (sealer.fingerprint(input, []) === first.fingerprint) return true;
  const events = await eventsOf(first, store);
  // Otherwise it also depends on the keys of that data. It is undefined if one of them was destroyed.
  const fingerprint = sealer.fingerprint(
    input,
    events.map(({ data }) => data),
  );
  return fingerprint === undefined || fingerprint === first.fingerprint;
}

/**
 * Reads the events of a command, which are next to each other in its stream. If the first event that was read is one of
 * them, there may be more before it. Then a longer part of the stream is read.
 */
async function eventsOf({ id, stream, revision }: FirstTime, store: EventStore): Promise<StoredEvent[]> {
  for (let reach = 16; ; reach *= 8) {
    const from = Math.max(0, revision - reach);
    const commandEvents: StoredEvent[] = [];
    for await (const page of store.readStream(stream, from, revision))
      commandEvents.push(...page.filter(({ metadata }) => metadata.commandId === id));
    if (from === 0 || commandEvents[0]?.revision !== from) return commandEvents;
  }
}
