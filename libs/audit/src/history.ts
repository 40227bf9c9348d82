// Keeps the state of every stream while a log is read, so that an audit can judge each event by what came before it.
// An export may hide events from its reader. The state of their streams is then unknown.
import { allAggregates, allEvents, findTimeZone } from '@jointly/domain';
import {
  EventRegistry,
  indexBy,
  NamedError,
  type AnyAggregate,
  type RecordedEvent,
  type StoredEvent,
  type StreamId,
  type StreamState,
} from '@jointly/kernel';
import type { ParsedEntry } from './entry';
import { takesBallots } from './exports/votes';

const aggregates = indexBy(allAggregates, 'category');
export const findAggregate = (stream: StreamId): AnyAggregate | undefined =>
  aggregates.get(stream.slice(0, stream.indexOf('-')));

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
  /** The states from which streams go on after hidden events; see `carryOver`. */
  private readonly carriedOver = new Map<StreamId, StreamState>();

  private readonly timeZones = new Map<string, string>();

  /** The time zone of an event's association. Undefined if its founding is hidden. */
  timeZoneOf({ association }: RecordedEvent): string | undefined {
    return this.timeZones.get(association);
  }

  /** A stored event in its current schema version. @throws UnknownEvent */
  upcast(event: StoredEvent): RecordedEvent {
    return this.registry.upcast(event);
  }

  /** Returns the state and the revision of a stream after the events so far. @throws HiddenStream */
  at(stream: StreamId): StreamState {
    if (this.hidden.has(stream)) throw new HiddenStream(stream);
    return this.known.get(stream) ?? { stream, revision: -1, state: findAggregate(stream)?.initial as unknown };
  }

  hide(stream: StreamId): void {
    this.hidden.add(stream);
    this.known.delete(stream);
  }

  /**
   * Notes the states that streams have at the start of a period. An export for a period hides the earlier events, and
   * has these states in their place. `admit` continues a stream from such a state when its next event comes.
   */
  carryOver(states: readonly StreamState[]): void {
    for (const streamState of states) this.carriedOver.set(streamState.stream, streamState);
  }

  isHidden(stream: StreamId): boolean {
    return this.hidden.has(stream);
  }

  /**
   * Prepares the entry's stream for `add`, and returns whether the entry can be added. If the entry is hidden, or an
   * earlier event of its stream is missing, the stream is marked as hidden. But a hidden vote only takes up its revision,
   * since the count that follows states all that the votes brought about.
   */
  admit(entry: ParsedEntry): entry is Required<ParsedEntry> {
    const { stream, revision } = entry.place;
    const isShown = entry.event !== undefined;
    const openingState = this.carriedOver.get(stream);
    const followsOpeningState = openingState !== undefined && openingState.revision === revision - 1;
    if (isShown && followsOpeningState) {
      this.hidden.delete(stream);
      this.known.set(stream, openingState);
    }
    const known = this.known.get(stream);
    const followsGap = revision !== (known?.revision ?? -1) + 1;
    if (entry.isVote && !followsGap && known && takesBallots(known.state)) {
      this.known.set(stream, { ...known, revision });
      return false;
    }
    if (!isShown || followsGap) this.hide(stream);
    return !this.isHidden(stream);
  }

  /**
   * Adds one event in its current schema version.
   * @returns the states of its stream before and after it
   * @throws HiddenStream, and errors of a fold for an event that is impossible
   */
  add(event: RecordedEvent): { readonly before: unknown; readonly after: unknown } {
    const { stream, revision } = event;
    const { state: before } = this.at(stream);
    const after = findAggregate(stream)?.evolve(before, event) as unknown;
    this.known.set(stream, { stream, revision, state: after });
    const timeZone = findTimeZone(event);
    if (timeZone) this.timeZones.set(event.association, timeZone);
    return { before, after };
  }
}
