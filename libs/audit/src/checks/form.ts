// Checks the format and the ids of events.
import { Type } from '@sinclair/typebox';
import { allEvents } from '@jointly/domain';
import {
  checkOf,
  deadlineEventId,
  eventId,
  EventRegistry,
  isCanonical,
  LogRestored,
  NotCanonical,
  eventPlaceSchema,
  eventContentSchema,
  UnknownEvent,
  type EventId,
  type StoredEvent,
  type StreamId,
} from '@jointly/kernel';
import { fault, type Check } from './check';

/** An event is stored as its place and the rest. If the event is hidden, a hash stands for the rest. */
const eventForm = Type.Tuple([eventPlaceSchema, Type.Union([eventContentSchema, Type.String()])]);

/** Checks that each event has the form of the log format and fits the schema of its type and version. */
export function form(): Check {
  const registry = new EventRegistry(allEvents);
  return ({ event, body, read: parsed }) => {
    try {
      if (!isCanonical(body, parsed)) return [fault('it is not written in canonical JSON')];
      const formatError = checkOf(eventForm).Check(parsed) ? undefined : checkOf(eventForm).Errors(parsed).First();
      if (formatError) return [fault(`it does not have the format of an event, at ${formatError.path}`)];
      const schemaError = event && registry.schemaError(registry.upcast(event));
      return schemaError === undefined ? [] : [fault(schemaError)];
    } catch (error) {
      if (error instanceof NotCanonical || error instanceof UnknownEvent) return [fault(error.message)];
      throw error;
    }
  };
}

interface LastEvent {
  readonly revision: number;
  readonly commandId: string | undefined;
  /** The event's number within its command, or NaN if that is unknown. */
  readonly index: number;
}

/**
 * Checks that the events of a command stand together, and that ids are derived from the command's id or the deadline's
 * name.
 */
export function ids(): Check {
  const lastByStream = new Map<StreamId, LastEvent>();
  return ({ event, place: { stream, revision } }) => {
    const commandId = event?.metadata.commandId;
    const before = lastByStream.get(stream);
    // After an event that was changed or removed, the event's number within its command is unknown.
    const isNext = revision === (before?.revision ?? -1) + 1;
    const isSameCommand = before !== undefined && before.commandId === commandId;
    const indexIfNext = isSameCommand ? before.index + 1 : 0;
    const index = isNext ? indexIfNext : NaN;
    lastByStream.set(stream, { commandId, index, revision });
    if (!event || Number.isNaN(index)) return [];
    const expectedId = commandId ? eventId(commandId, index) : idOfDeadline(event);
    if (event.eventId === expectedId) return [];
    return [fault(`its id does not follow from that of its ${commandId ? 'command' : 'deadline'}`)];
  };
}

/**
 * The id of an event that no command caused. It follows from the time when its deadline was due. `LogRestored` has no
 * deadline, so its id follows from the number of the restore.
 */
function idOfDeadline({ type, stream, occurredAt, data, metadata: { deadline = '' } }: StoredEvent): EventId {
  return deadlineEventId(stream, deadline, type === LogRestored.type ? JSON.stringify(data['epoch']) : occurredAt);
}
