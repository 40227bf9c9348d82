// Prepares events for all projections at once.
import {
  compactedIfDue,
  indexBy,
  orThrow,
  updatedWeight,
  type AnyAggregate,
  type EventRegistry,
  type RecordedEvent,
  type StateWeight,
  type StreamId,
} from '@jointly/kernel';
import {
  resume,
  StateCache,
  type EventFeed,
  type FeedBatch,
  type SequencedEvent,
  type SnapshotReader,
} from '@jointly/event-store';
import type { Recorded, StreamStates } from '../projection';

/** An event that was prepared once for all projections, or the reason why it can't be folded. */
export interface PreparedEvent {
  readonly event: Recorded;
  readonly category: string;
  /** Why this build can't read the event. */
  readonly error?: unknown;
  /** The states of the event's stream, if a projection needs them. */
  readonly states?: StreamStates;
  /** Why the states are unknown. */
  readonly stateError?: unknown;
}

/** The state of a stream at a revision. */
interface Folded {
  readonly revision: number;
  readonly state: unknown;
  /** The aggregate could not fold an event of this stream, so that its state is unknown from there on. */
  readonly error?: unknown;
  /** An estimate of the memory that the state takes, by which the cache limits its size. */
  readonly weight?: StateWeight | undefined;
}

/** The states in use are weighed and moved to the cache after this many events, and at the end of the log. */
const cacheEveryEvents = 2_000;

/** Upcasts a batch of events and folds the states of their aggregates, once for all projections. */
export class Preparation {
  private readonly cachedStates = new StateCache<Folded>();
  /** The states of the latest events' streams. The cache could drop one in the middle of a batch. */
  private readonly statesInUse = new Map<StreamId, Folded>();
  private eventsSinceCaching = 0;
  private readonly aggregates: ReadonlyMap<string, AnyAggregate>;

  /** @param snapshots avoid reading a long stream from its beginning; a rebuild works without them */
  constructor(
    private readonly feed: EventFeed,
    private readonly registry: EventRegistry,
    aggregates: readonly AnyAggregate[],
    private readonly snapshots?: SnapshotReader,
  ) {
    this.aggregates = indexBy(aggregates, 'category');
  }

  /** Each batch must follow the one before without a gap. */
  async prepare(batch: FeedBatch): Promise<PreparedEvent[]> {
    await this.loadStatesBefore(batch.events);
    const preparedEvents = batch.events.map((stored) => this.prepareEvent(stored));
    this.eventsSinceCaching += batch.events.length;
    if (batch.caughtUp || this.eventsSinceCaching >= cacheEveryEvents) this.cacheStates();
    return preparedEvents;
  }

  private cacheStates(): void {
    for (const [stream, { revision, state, error, weight: lastWeight }] of this.statesInUse) {
      const weight = updatedWeight(lastWeight, revision, state);
      this.cachedStates.set(stream, { revision, state, error, weight }, weight.bytes);
    }
    this.statesInUse.clear();
    this.eventsSinceCaching = 0;
  }

  private async loadStatesBefore(events: readonly SequencedEvent[]): Promise<void> {
    for (const { stream, revision } of events) {
      if (this.statesInUse.has(stream)) continue;
      const aggregate = this.aggregates.get(categoryOf(stream));
      if (!aggregate) continue;
      const cached = this.cachedStates.get(stream);
      const revisionBefore = revision - 1;
      const folded = cached?.revision === revisionBefore ? cached : await this.read(aggregate, stream, revisionBefore);
      this.cachedStates.delete(stream);
      this.statesInUse.set(stream, folded);
    }
  }

  /** Reads and folds a stream up to the revision `to`. */
  private async read(aggregate: AnyAggregate, stream: RecordedEvent['stream'], to: number): Promise<Folded> {
    if (to < 0) return { revision: -1, state: aggregate.initial };
    let folded = await this.startingState(aggregate, stream, to);
    for await (const page of this.feed.readStream(stream, folded.revision + 1, to))
      for (const stored of page) folded = this.evolve(aggregate, folded, () => this.registry.upcast(stored));
    return folded;
  }

  /** The state from which a stream is folded: its latest snapshot that is not too new, or the initial state. */
  private async startingState(aggregate: AnyAggregate, stream: RecordedEvent['stream'], to: number): Promise<Folded> {
    const resumed = this.snapshots && (await resume(this.snapshots, aggregate, stream, this.feed));
    if (resumed && resumed.event.revision <= to) return { revision: resumed.event.revision, state: resumed.state };
    return { revision: -1, state: aggregate.initial };
  }

  private prepareEvent(stored: SequencedEvent): PreparedEvent {
    const category = categoryOf(stored.stream);
    const aggregate = this.aggregates.get(category);
    let event: Recorded = stored;
    let error: unknown;
    try {
      event = this.registry.upcast(stored) as Recorded;
    } catch (unknownEvent) {
      error = unknownEvent;
    }
    if (!aggregate) return { event, category, error };
    const before = orThrow(this.statesInUse.get(stored.stream), 'the state of a stream before its event');
    const after = error ? { ...before, error } : this.evolve(aggregate, before, () => event);
    this.statesInUse.set(stored.stream, after);
    // Each projection looks the category up. That is fastest with the very string that the aggregate has.
    return {
      event,
      category: aggregate.category,
      error,
      states: { before: before.state, after: after.state },
      stateError: after.error,
    };
  }

  /**
   * Folds one event into a stream's state. An error is kept in the result, and later events then change nothing.
   * @param readEvent returns the event, or throws if this build can't read it
   */
  private evolve(aggregate: AnyAggregate, folded: Folded, readEvent: () => RecordedEvent): Folded {
    if (folded.error) return folded;
    try {
      const upcastEvent = readEvent();
      const state = compactedIfDue(aggregate, aggregate.evolve(folded.state, upcastEvent), upcastEvent);
      return { revision: upcastEvent.revision, state, error: undefined, weight: folded.weight };
    } catch (error) {
      return { ...folded, error };
    }
  }
}

const categoryOf = (stream: string): string => stream.slice(0, stream.indexOf('-'));
