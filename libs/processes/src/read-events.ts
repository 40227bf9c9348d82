// Prepares the events of a batch once for all processes.
import { attempt } from 'es-toolkit';
import type { EventRegistry, RecordedEvent, StoredEvent, StreamId } from '@jointly/kernel';
import type { FeedBatch, SequencedEvent } from '@jointly/event-store';

/** Converts an event to the present version of its schema. Returns null if this build can't read the event. */
export function tryUpcast(event: StoredEvent, registry: EventRegistry): RecordedEvent | null {
  const [, upcast] = attempt(() => registry.upcast(event));
  return upcast;
}

export interface ReadBatch extends FeedBatch {
  /** The results of `tryUpcast`, in the order of `events`. An object for each pair would keep events in memory longer. */
  readonly upcastEvents: readonly (RecordedEvent | null)[];
}

export const readEvents = (batch: FeedBatch, registry: EventRegistry): ReadBatch => ({
  ...batch,
  upcastEvents: batch.events.map((event) => tryUpcast(event, registry)),
});

/**
 * Groups events that are handled together, so that the consequences for hundreds of members are written to disk at
 * once. A group contains the events of only one command for each stream, since those of the next command may depend on
 * them.
 */
export function* groupByCommands(events: readonly SequencedEvent[]): Generator<readonly SequencedEvent[]> {
  let group: SequencedEvent[] = [];
  const commands = new Map<StreamId, string>();
  for (const event of events) {
    const { stream, eventId, metadata } = event;
    const command = metadata.commandId ?? eventId;
    const commandInGroup = commands.get(stream);
    if (commandInGroup !== undefined && commandInGroup !== command) {
      yield group;
      group = [];
      commands.clear();
    }
    group.push(event);
    commands.set(stream, command);
  }
  if (group.length > 0) yield group;
}
