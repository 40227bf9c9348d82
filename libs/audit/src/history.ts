// Keeps the state of every stream while a log is read.
import { allAggregates, allEvents, type Asset } from '@jointly/domain';
import {
  EventRegistry,
  LogRestored,
  NamedError,
  indexBy,
  type AnyAggregate,
  type RecordedEvent,
  type StreamState,
  type StoredEvent,
  type StreamId,
} from '@jointly/kernel';
import type { Entry } from './entry';

const aggregates = indexBy(allAggregates, 'category');
const aggregateOf = (stream: StreamId): AnyAggregate | undefined =>
  aggregates.get(stream.slice(0, stream.indexOf('-')));

/**
 * Earlier releases displaced a booking during any downtime, also if only its own people had reported it. Nor did a use
 * go on into the enterprise's next booking.
 */
const wasDueFormerly = (type: string, dueNow: string, state: unknown): boolean =>
  (type === 'BookingDisplaced' && dueNow === 'BookingMissed' && (state as Asset).downtime !== undefined) ||
  (dueNow === 'BookingExtended' && (type === 'BookingDisplaced' || type === 'ReturnOverdue'));

/** An event of the stream is hidden, so its state is unknown. */
class HiddenStream extends NamedError {
  constructor(stream: StreamId) {
    super(`${stream} is not shown whole in this export.`);
  }
}

/** The state of every stream after the events so far. */
export class History {
  private readonly registry = new EventRegistry(allEvents);
  private readonly known = new Map<StreamId, StreamState>();
  private readonly hidden = new Set<StreamId>();
  private readonly given = new Map<StreamId, StreamState>();

  /** A stored event in its current schema version. @throws UnknownEvent */
  upcast(event: StoredEvent): RecordedEvent {
    return this.registry.upcast(event);
  }

  /** @throws HiddenStream */
  at(stream: StreamId): StreamState {
    if (this.hidden.has(stream)) throw new HiddenStream(stream);
    return this.known.get(stream) ?? { stream, revision: -1, state: aggregateOf(stream)?.initial as unknown };
  }

  hide(stream: StreamId): void {
    this.hidden.add(stream);
    this.known.delete(stream);
  }

  /** Takes the states of streams after their hidden events as given, so that their next events can be added. */
  carryOver(states: readonly StreamState[]): void {
    for (const one of states) this.given.set(one.stream, one);
  }

  isHidden(stream: StreamId): boolean {
    return this.hidden.has(stream);
  }

  /** Whether an entry can be added. If it is hidden, or an earlier one is missing, its stream is hidden from then on. */
  admit(entry: Entry): entry is Required<Entry> {
    const { stream, revision } = entry.place;
    const given = this.given.get(stream);
    if (entry.event && given?.revision === revision - 1) {
      this.hidden.delete(stream);
      this.known.set(stream, given);
    }
    if (!entry.event || (this.known.get(stream)?.revision ?? -1) + 1 !== revision) this.hide(stream);
    return !this.isHidden(stream);
  }

  /**
   * Whether an event, which comes next in its stream, records that a deadline passed or that the log was restored. No
   * command causes these events.
   */
  isDue({ type, stream, recordedAt, metadata }: RecordedEvent): boolean {
    const { state } = this.at(stream);
    const aggregate = aggregateOf(stream);
    const passed = aggregate?.deadlines?.(state).find(({ name }) => name === metadata.deadline);
    const events = passed ? aggregate!.passDeadline!(state, passed, recordedAt) : [LogRestored];
    return events.some((event) => event.type === type || wasDueFormerly(type, event.type, state));
  }

  /**
   * Adds one event in its current schema version.
   * @returns the states of its stream before and after it
   * @throws HiddenStream, and errors of a fold for an event that is impossible
   */
  add(event: RecordedEvent): { readonly before: unknown; readonly after: unknown } {
    const { stream, revision } = event;
    const { state: before } = this.at(stream);
    const after = aggregateOf(stream)?.evolve(before, event) as unknown;
    this.known.set(stream, { stream, revision, state: after });
    return { before, after };
  }
}
