import type { CommandId, Sealer, StoredEvent, StreamId } from '@jointly/kernel';
import type { EventStore } from '../../port';

/** What a stream remembers of the first time that a command was sent. */
export interface FirstTime {
  readonly id: CommandId;
  readonly stream: StreamId;
  /** A keyed hash of the command's input, with which the input of a repeat is compared. */
  readonly fingerprint: string;
  /** The revision of its last event. */
  readonly revision: number;
}

/**
 * Whether a repeated command had the same input the first time. This can't be checked if the command recorded personal
 * data of somebody who has been erased since. The input then counts as the same.
 */
export async function hasSameInput(
  input: string,
  firstTime: FirstTime,
  { store, sealer }: { readonly store: EventStore; readonly sealer: Sealer },
): Promise<boolean> {
  // If the events contain no personal data, the fingerprint depends on the input alone. No event is read then.
  if (sealer.fingerprint(input, []) === firstTime.fingerprint) return true;
  // Otherwise the fingerprint also depends on the keys that encrypt the data. It is undefined if a key was destroyed.
  const events = await readCommandEvents(firstTime, store);
  const recordedData = events.map(({ data }) => data);
  const fingerprint = sealer.fingerprint(input, recordedData);
  return fingerprint === undefined || fingerprint === firstTime.fingerprint;
}

/**
 * Reads the events of a command. They are next to each other in its stream, but only the last one's revision is known.
 * So ever longer parts of the stream are read, until a part begins before the command's first event.
 */
async function readCommandEvents({ id, stream, revision }: FirstTime, store: EventStore): Promise<StoredEvent[]> {
  for (let lookBack = 16; ; lookBack *= 8) {
    const from = Math.max(0, revision - lookBack);
    const commandEvents: StoredEvent[] = [];
    for await (const page of store.readStream(stream, from, revision))
      commandEvents.push(...page.filter(({ metadata }) => metadata.commandId === id));
    const mayHaveEarlierEvents = from > 0 && commandEvents[0]?.revision === from;
    if (!mayHaveEarlierEvents) return commandEvents;
  }
}
