// Checks the events that no command caused.
import type { Asset } from '@jointly/domain';
import { LogRestored } from '@jointly/kernel';
import { findAggregate } from '../../history';
import type { EventGroup } from './logged-command';
import { listEventsOf } from './written-events';

/**
 * Whether earlier releases recorded `recordedType` at a deadline at which today's rules record `typeDueNow`. There are
 * two such cases. Those releases displaced a booking during any downtime, even one that the booking's own enterprise
 * had reported. And they did not extend a use into the same enterprise's next booking.
 */
function wasDueFormerly(recordedType: string, typeDueNow: string, state: unknown): boolean {
  if (typeDueNow === 'BookingMissed')
    return recordedType === 'BookingDisplaced' && (state as Asset).downtime !== undefined;
  return typeDueNow === 'BookingExtended' && (recordedType === 'BookingDisplaced' || recordedType === 'ReturnOverdue');
}

/** Whether the events record that a deadline passed, or that the log was restored. */
export function areDue({ events, state }: EventGroup): boolean {
  const [{ type, stream, recordedAt, metadata }] = events;
  const aggregate = findAggregate(stream);
  const deadline = aggregate?.deadlines?.(state).find(({ name }) => name === metadata.deadline);
  if (!deadline) return events.every((event) => event.type === LogRestored.type);
  const dueTypes = (aggregate?.passDeadline?.(state, deadline, recordedAt) ?? []).map((event) => event.type);
  if (!dueTypes.some((dueType) => dueType === type || wasDueFormerly(type, dueType, state))) return false;
  // The consequences of a deadline differ between releases. So they only have to be events that deadlines can write.
  return events.every((event) => dueTypes.includes(event.type) || listEventsOf('a deadline').includes(event.type));
}
