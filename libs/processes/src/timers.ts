import { mapAsync } from 'es-toolkit';
import {
  endOfTime,
  indexBy,
  NamedError,
  orThrow,
  parseStreamId,
  type AnyAggregate,
  type AssociationId,
  type Clock,
  type Deadline,
  type Instant,
  type RecordedEvent,
  type StreamId,
  type StreamState,
} from '@jointly/kernel';
import { retryTransientFaults, type FeedBatch, type Position } from '@jointly/event-store';
import type { Process } from './process';
import type { ProcessDatabase, Timer } from './process-database';

export interface TimersOptions {
  readonly database: ProcessDatabase;
  readonly aggregates: readonly AnyAggregate[];
  readonly clock: Clock;
  /** The end of the log when the server started. */
  readonly endAtStart?: Position;
  /**
   * Returns a stream's state at revision `atLeast` or later. The cache of states may be behind the feed, and the
   * deadline of a new event would be missed in an older state.
   */
  readonly load: (stream: StreamId, atLeast: number) => Promise<StreamState>;
  /** Makes a stream record the deadlines that are due. If they are paused, it returns the end of the pause. */
  readonly tick: (stream: StreamId) => Promise<Instant | void>;
  /** Called when a stream could not be woken. Its timers wait for the stream's next event or the next start. */
  readonly onFault: (timer: Timer, error: unknown) => void;
}

/** The `passDeadline` of a stream returned no event for a deadline that the stream lists. */
class DeadlineIgnored extends NamedError {
  constructor({ stream, name, due }: Timer) {
    super(`${stream} did not record that its deadline ${name} of ${due} has passed.`);
  }
}

/** A longer sleep would overflow the timer, and would not notice that the machine's clock was changed. */
const longestSleepMs = 60_000;

/**
 * Wakes streams when their deadlines are due, the earliest first. The streams' states decide what is due; the table
 * only says which stream to wake next. Waking a stream twice does no harm.
 */
export class Timers implements Process {
  readonly name = 'timers';
  private readonly aggregates: ReadonlyMap<string, AnyAggregate>;
  /** Streams with new events, with the last revision seen. */
  private readonly changedStreams = new Map<StreamId, number>();
  /**
   * Streams that were loaded at a later revision than the feed has reached, with that revision. Their timers already
   * reflect the events up to it, so those events are skipped.
   */
  private readonly validUntil = new Map<StreamId, number>();
  /** Streams that can have no deadline any more. They are never loaded. */
  private readonly endedStreams = new Set<StreamId>();
  /** Streams that could not be woken. They are left out until their next event. */
  private readonly failedStreams = new Set<StreamId>();
  private readonly stopping = new AbortController();
  private alarm: NodeJS.Timeout | undefined;
  // Refreshes of the table run one after the other, and so do calls of `runDue`. These promises end each queue.
  private refreshing: Promise<unknown> = Promise.resolve();
  private firing: Promise<void> = Promise.resolve();

  constructor(private readonly options: TimersOptions) {
    const aggregatesWithDeadlines = options.aggregates.filter(({ deadlines }) => deadlines);
    this.aggregates = indexBy(aggregatesWithDeadlines, 'category');
  }

  ignores({ stream }: RecordedEvent): boolean {
    return this.endedStreams.has(stream) || !this.findAggregate(stream);
  }

  /** Tells the runner that the event is done. It is only noted in memory, and `flush` stores the timers. */
  note(event: RecordedEvent): boolean {
    this.handle(event);
    return true;
  }

  handle({ stream, revision, type }: RecordedEvent): void {
    const validUntil = this.validUntil.get(stream) ?? -1;
    if (revision >= validUntil) this.validUntil.delete(stream);
    if (revision <= validUntil) return;
    if (this.findAggregate(stream)?.deadlinesEndWith?.includes(type)) this.endedStreams.add(stream);
    this.changedStreams.set(stream, revision);
  }

  /**
   * Stores the timers of the changed streams. While old events are read after a start, a stream is put off if a later
   * event may end its deadlines for good. Such a stream may then never have to be loaded.
   */
  async flush({ through, caughtUp }: FeedBatch): Promise<void> {
    const isCatchingUp = !caughtUp && through < (this.options.endAtStart ?? 0n);
    const streams = new Map([...this.changedStreams].filter(([stream]) => !(isCatchingUp && this.mayStillEnd(stream))));
    if (streams.size === 0) return;
    await this.refresh(streams);
    for (const stream of streams.keys()) {
      this.changedStreams.delete(stream);
      this.failedStreams.delete(stream);
    }
    this.scheduleNext();
  }

  get hasPostponedWork(): boolean {
    return this.changedStreams.size > 0;
  }

  /** The earliest deadline that is still to come. */
  next(): Timer | undefined {
    if (this.stopping.signal.aborted) return undefined;
    let timer = this.options.database.nextTimer();
    while (timer && this.failedStreams.has(timer.stream)) timer = this.options.database.nextTimer(timer);
    return timer;
  }

  /** Wakes streams until no deadline is due by the clock, the earliest first. */
  runDue(): Promise<void> {
    const turn = this.firing.then(async () => {
      for (let timer = this.nextDue(); timer; timer = this.nextDue()) await this.wakeStream(timer);
    });
    this.firing = turn.catch(() => undefined);
    return turn;
  }

  /** Stores the real deadlines of an association again, in place of those that were paused without an end. */
  async resume(association: AssociationId): Promise<void> {
    // A stream that is being woken may still be paused.
    await this.firing;
    const streams = this.options.database.listStreamsDueAt(endOfTime);
    const ownStreams = streams.filter((stream) => parseStreamId(stream).association === association);
    await this.refresh(new Map(ownStreams.map((stream) => [stream, 0])));
    this.scheduleNext();
  }

  /** Begins to wake streams when their deadlines are due. With a controlled clock, call `runDue` instead. */
  start(): void {
    this.scheduleNext();
  }

  async stop(): Promise<void> {
    this.stopping.abort();
    clearTimeout(this.alarm);
    await this.firing;
  }

  private nextDue(): Timer | undefined {
    const timer = this.next();
    return timer && timer.due <= this.options.clock.now() ? timer : undefined;
  }

  private async wakeStream(timer: Timer): Promise<void> {
    const { tick, onFault, database } = this.options;
    const retry = <Result>(attempt: () => Promise<Result>): Promise<Result> =>
      retryTransientFaults(attempt, this.stopping.signal, ignoreFailure);
    try {
      const pausedUntil = await retry(() => tick(timer.stream));
      if (pausedUntil) return database.replaceTimers(new Map([[timer.stream, { ...timer, due: pausedUntil }]]));
      // After `tick`, the state from `load` is new enough in any case. So no revision has to be asked for.
      const anyRevision = new Map([[timer.stream, 0]]);
      const deadlinesByStream = await retry(() => this.refresh(anyRevision));
      const deadlines = orThrow(deadlinesByStream.get(timer.stream), 'the deadlines of a stream');
      const isStillPending = deadlines.some(({ name, due }) => name === timer.name && due === timer.due);
      if (isStillPending) throw new DeadlineIgnored(timer);
    } catch (error) {
      if (this.stopping.signal.aborted) return;
      this.failedStreams.add(timer.stream);
      onFault(timer, error);
    }
  }

  /**
   * Loads these streams, stores the earliest deadline of each as its timer, and returns all their deadlines. Only one
   * refresh runs at a time. If two overlapped, the one that read an older state could write last.
   * @param streams maps each stream to the revision that its state must have at least
   */
  private refresh(streams: ReadonlyMap<StreamId, number>): Promise<ReadonlyMap<StreamId, readonly Deadline[]>> {
    const turn = this.refreshing.then(async () => {
      const deadlinesByStream = new Map(
        await mapAsync(
          [...streams],
          async ([stream, revision]) => [stream, await this.loadDeadlines(stream, revision)] as const,
        ),
      );
      const timers = new Map([...deadlinesByStream].map(([stream, deadlines]) => [stream, findEarliest(deadlines)]));
      this.options.database.replaceTimers(timers);
      return deadlinesByStream;
    });
    this.refreshing = turn.catch(() => undefined);
    return turn;
  }

  private async loadDeadlines(stream: StreamId, atLeast: number): Promise<readonly Deadline[]> {
    if (this.endedStreams.has(stream)) return [];
    const { state, revision } = await this.options.load(stream, atLeast);
    // A changed stream stays among the changed ones until its timer is stored, so this can be noted already.
    const isAheadOfFeed = revision > (this.changedStreams.get(stream) ?? Infinity);
    if (isAheadOfFeed) this.validUntil.set(stream, revision);
    return this.findAggregate(stream)?.deadlines?.(state) ?? [];
  }

  private mayStillEnd(stream: StreamId): boolean {
    return this.findAggregate(stream)?.deadlinesEndWith !== undefined && !this.endedStreams.has(stream);
  }

  private findAggregate(stream: StreamId): AnyAggregate | undefined {
    return this.aggregates.get(parseStreamId(stream).category);
  }

  private scheduleNext(): void {
    clearTimeout(this.alarm);
    if (this.options.clock.kind !== 'wall' || this.stopping.signal.aborted) return;
    const timer = this.next();
    if (!timer) return;
    const msUntilDue = Math.max(Date.parse(timer.due) - Date.now(), 0);
    this.alarm = setTimeout(() => void this.recordAndSchedule(), Math.min(msUntilDue, longestSleepMs)).unref();
  }

  private async recordAndSchedule(): Promise<void> {
    const { signal } = this.stopping;
    try {
      await retryTransientFaults(() => this.runDue(), signal, ignoreFailure);
      this.scheduleNext();
    } catch (error) {
      if (!signal.aborted) throw error;
    }
  }
}

/** Faults that may be over at the next attempt are not reported. */
const ignoreFailure = (): void => undefined;

function findEarliest(deadlines: readonly Deadline[]): Deadline | undefined {
  let first: Deadline | undefined;
  for (const deadline of deadlines) {
    if (!first || deadline.due < first.due) first = deadline;
  }
  return first;
}
