// Checks the format and the ids of events.
import { Type } from '@sinclair/typebox';
import { range } from 'es-toolkit';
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

/**
 * An event is stored as a pair: its place (stream, revision and time) and its content. If an export hides the event, a
 * hash stands for the content.
 */
const eventForm = Type.Tuple([eventPlaceSchema, Type.Union([eventContentSchema, Type.String()])]);

/** Checks that each event has the form of the log format and fits the schema of its type and version. */
export function form(): Check {
  const registry = new EventRegistry(allEvents);
  return ({ event, body, read: parsed }) => {
    try {
      if (!isCanonical(body, parsed)) return [fault('it is not written in canonical JSON')];
      const validator = checkOf(eventForm);
      const formatError = validator.Check(parsed) ? undefined : validator.Errors(parsed).First();
      if (formatError) return [fault(`it does not have the format of an event, at ${formatError.path}`)];
      // A hidden event has no content that a schema could test.
      if (!event) return [];
      const schemaError = registry.schemaError(registry.upcast(event));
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
  readonly isHidden: boolean;
  readonly recordedAt: string;
  /** How many events right before it in its stream were recorded at the same time. */
  readonly sameTimeCount: number;
}

/** One command can enter things of two years. An export may then hide its first events, and show the others. */
function findIndexAfterHidden({ eventId: id, metadata: { commandId } }: StoredEvent, highestIndex: number): number {
  return range(highestIndex + 1).find((index) => commandId && eventId(commandId, index) === id) ?? 0;
}

/**
 * Checks the id of each event. An id is derived from the command's id and the event's number within that command, or
 * else from the name of a deadline. So a wrong id also shows when the events of one command don't stand together.
 */
export function ids(): Check {
  const lastByStream = new Map<StreamId, LastEvent>();
  return ({ event, place: { stream, revision, recordedAt } }) => {
    const commandId = event?.metadata.commandId;
    const previousEvent = lastByStream.get(stream);
    // After an event that was changed or removed, the event's number within its command is unknown.
    const followsWithoutGap = revision === (previousEvent?.revision ?? -1) + 1;
    const isSameCommand = previousEvent !== undefined && previousEvent.commandId === commandId;
    const sameTimeCount = previousEvent?.recordedAt === recordedAt ? previousEvent.sameTimeCount + 1 : 0;
    const firstIndex = event && previousEvent?.isHidden ? findIndexAfterHidden(event, sameTimeCount) : 0;
    const indexWithoutGap = isSameCommand ? previousEvent.index + 1 : firstIndex;
    const index = followsWithoutGap ? indexWithoutGap : NaN;
    lastByStream.set(stream, { commandId, index, revision, isHidden: !event, recordedAt, sameTimeCount });
    if (!event || Number.isNaN(index)) return [];
    const expectedId = commandId ? eventId(commandId, index) : idOfDeadline(event);
    if (event.eventId === expectedId) return [];
    return [fault(`its id does not follow from that of its ${commandId ? 'command' : 'deadline'}`)];
  };
}

/**
 * Computes the id of an event that no command caused. The id is derived from the deadline's name and the time when it
 * was due. `LogRestored` has no deadline, so its id is derived from the number of the restore.
 */
function idOfDeadline({ type, stream, occurredAt, data, metadata: { deadline = '' } }: StoredEvent): EventId {
  const isRestore = type === LogRestored.type;
  const occasion = isRestore ? JSON.stringify(data['epoch']) : occurredAt;
  return deadlineEventId(stream, deadline, occasion);
}
