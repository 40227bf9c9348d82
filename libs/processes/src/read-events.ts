// Prepares the events of a batch once for all processes.
import { attempt } from 'es-toolkit';
import type { EventRegistry, RecordedEvent, StoredEvent, StreamId } from '@jointly/kernel';
import type { FeedBatch, SequencedEvent } from '@jointly/event-store';

export interface ReadEvent {
  readonly stored: SequencedEvent;
  /** The event in the present version of its schema. It is null if this build can't read the event. */
  readonly upcast: RecordedEvent | null;
}

export function tryUpcast(event: StoredEvent, registry: EventRegistry): RecordedEvent | null {
  const [, upcast] = attempt(() => registry.upcast(event));
  return upcast;
}

export const readEvents = ({ events }: FeedBatch, registry: EventRegistry): ReadEvent[] =>
  events.map((stored) => ({ stored, upcast: tryUpcast(stored, registry) }));

/**
 * Groups events that are handled together, so that the consequences for hundreds of members are written to disk at
 * once. A group contains the events of only one command for each stream, since those of the next command may depend on
 * them.
 */
export function* groupByCommands(events: readonly ReadEvent[]): Generator<readonly ReadEvent[]> {
  let group: ReadEvent[] = [];
  const commands = new Map<StreamId, string>();
  for (const event of events) {
    const { stream, eventId, metadata } = event.stored;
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
