import { setImmediate as nextTurn } from 'node:timers/promises';
import {
  isDamage,
  retryTransientFaults,
  type EventFeed,
  type FeedBatch,
  type Position,
  type Status,
} from '@jointly/event-store';
import { orThrow, type AssociationId } from '@jointly/kernel';
import { beingMadeAgain, describeThrown, LogBehindReadModel, OwnershipLost, ReadModelDamaged } from '../errors';
import type { PreparedEvent } from '../folding/incoming';
import type { AnyProjection } from '../projection';
import { checkpointAfter, type Checkpoint, type ProjectionFile } from '../folding/projection-file';
import type { Stop } from '../folding/stops';
import { whyLogIsBehind } from './log-behind';

export interface ProjectionProgress extends Status {
  readonly projection: string;
  readonly version: number;
  readonly position: Position;
  /** Set if it has stopped for some associations. `state` and `position` are then those of the others. */
  readonly stops?: readonly Stop[];
}

/**
 * Keeps one projection up to date, batch by batch. If an event can't be folded, the projection stops for that event's
 * association, and goes on for the others.
 */
export class Projector {
  private checkpoint: Checkpoint;
  /** The checkpoint in the file. It may be behind if the projection had nothing to fold since. */
  private savedCheckpoint: Checkpoint;
  /** How far the current batch is folded. None of it is committed yet. */
  private ahead: Checkpoint | 'failed' | undefined;
  private caughtUp = false;
  private hasIndexes = false;
  private readonly stops = new Map<AssociationId, Stop>();
  private readonly categories: ReadonlySet<string>;
  private readonly isNewFile: boolean;
  /** The position at which a new file is complete. */
  private end: Position = 0n;
  private defersIndexes = false;
  private failure: Required<Status> | undefined;

  /**
   * @param onHeldUp called whenever a fault that may pass by itself prevents progress
   * @param madeAgain whether the file was just made again because it was damaged
   */
  constructor(
    readonly projection: AnyProjection,
    readonly file: ProjectionFile,
    private readonly onHeldUp: () => void = () => undefined,
    private readonly madeAgain = false,
  ) {
    this.savedCheckpoint = file.checkpoint;
    this.checkpoint = this.savedCheckpoint;
    this.categories = new Set(projection.categories);
    this.isNewFile = this.position === 0n;
    for (const stop of file.stops) this.stops.set(stop.association, stop);
  }

  get position(): Position {
    return this.checkpoint.position;
  }

  get running(): boolean {
    return this.failure?.state !== 'stopped';
  }

  get progress(): ProjectionProgress {
    const { name, foldVersion } = this.projection;
    const progress = { projection: name, version: foldVersion, position: this.position, ...this.status };
    return this.stops.size > 0 ? { ...progress, stops: [...this.stops.values()] } : progress;
  }

  private get status(): Status {
    if (this.failure) return this.failure;
    if (this.caughtUp) return { state: 'running' };
    return this.madeAgain ? { state: 'catching-up', error: beingMadeAgain } : { state: 'catching-up' };
  }

  /**
   * Sets the position at which a new file is complete, which is the end of the log.
   *
   * With `defersIndexes`, a new file gets its indexes only at that position, since making them in one go is much
   * cheaper. On a long log this blocks the thread for seconds. So it is only for a start at which no other projection
   * can be read yet.
   */
  aimAt(end: Position, { defersIndexes }: { readonly defersIndexes: boolean }): void {
    this.end = end;
    this.defersIndexes = defersIndexes;
  }

  /** @throws LogBehindReadModel when the checkpoint can't come from this log */
  async refuseRestoredLog(feed: EventFeed): Promise<void> {
    const why = await whyLogIsBehind(feed, this.file.foldedFrom, this.checkpoint);
    if (why) throw new LogBehindReadModel(this.projection.name, why);
  }

  /** Folds a slice of a batch, and leaves the file's transaction open. */
  foldAhead(events: readonly PreparedEvent[], through: Position): void {
    if (!this.running || this.ahead === 'failed' || through <= this.position) return;
    const reached = this.ahead ?? this.checkpoint;
    const newEvents = this.selectNew(events);
    try {
      if (reached.position === 0n && this.areIndexesDeferred(through)) this.file.dropIndexes();
      const ownEvents = this.selectOwn(newEvents);
      if (ownEvents.length > 0) this.file.foldAhead(ownEvents);
      this.ahead = checkpointAfter(reached, newEvents, through);
    } catch {
      this.ahead = 'failed';
    }
  }

  /**
   * Commits the slices of a batch. The file is only written if the projection has folded one of their events.
   * @returns false if anything has failed. Nothing is written then, and `apply` must get the batch's events again.
   */
  commitAhead(): boolean {
    const reached = this.ahead ?? this.checkpoint;
    this.ahead = undefined;
    if (reached === 'failed') return false;
    try {
      if (this.file.isAhead) this.save(reached, []);
    } catch {
      return false;
    }
    this.checkpoint = reached;
    return true;
  }

  /**
   * Completes a batch: adds the indexes that are due, and folds the events that are not committed yet. It waits for a
   * disk that is at fault, and stops an association at an event that can't be folded.
   * @throws ReadModelDamaged
   */
  async apply(
    batch: Pick<FeedBatch, 'through' | 'caughtUp'>,
    events: readonly PreparedEvent[],
    signal: AbortSignal,
  ): Promise<void> {
    if (!this.running) return;
    try {
      if (!this.hasIndexes) await this.prepareIndexes(batch.through, signal);
      if (batch.through > this.position) await this.advance(this.selectNew(events), batch.through, signal);
      this.caughtUp ||= batch.caughtUp;
    } catch (error) {
      if (signal.aborted) throw error;
      if (isDamage(error)) throw new ReadModelDamaged(this.projection.name, error);
      this.fault(error);
    }
  }

  /**
   * Saves the checkpoint if the file is behind. This is done once a second, because a transaction for each batch would
   * cost more than to read the events of that second again after a crash.
   */
  saveCheckpoint(): void {
    if (this.running && !this.file.isAhead && this.savedCheckpoint !== this.checkpoint) this.save(this.checkpoint, []);
  }

  private selectNew(events: readonly PreparedEvent[]): readonly PreparedEvent[] {
    const firstNew = events.findIndex(({ event }) => event.position > this.position);
    return firstNew < 0 ? [] : events.slice(firstNew);
  }

  private selectOwn(events: readonly PreparedEvent[]): PreparedEvent[] {
    return events.filter(({ category, event }) => this.categories.has(category) && !this.stops.has(event.association));
  }

  /** Moves the checkpoint past a batch. The file is only written if the projection folds one of the batch's events. */
  private async advance(events: readonly PreparedEvent[], through: Position, signal: AbortSignal): Promise<void> {
    const nextCheckpoint = checkpointAfter(this.checkpoint, events, through);
    const ownEvents = this.selectOwn(events);
    try {
      if (ownEvents.length > 0) await this.write(() => this.save(nextCheckpoint, ownEvents), signal);
    } catch (error) {
      if (signal.aborted || isDamage(error) || error instanceof OwnershipLost) throw error;
      await this.narrowDown(ownEvents, error, signal);
    }
    this.checkpoint = nextCheckpoint;
  }

  /**
   * Folds the halves of a failed batch one after the other, until the faulty event is left. The error does not say
   * which one it is, since documents are only made at the end of a batch.
   */
  private async narrowDown(events: readonly PreparedEvent[], error: unknown, signal: AbortSignal): Promise<void> {
    if (events.length === 1) return this.stopAt(orThrow(events[0], 'the faulty event'), error, signal);
    const middle = Math.floor(events.length / 2);
    for (const half of [events.slice(0, middle), events.slice(middle)])
      await this.advance(half, orThrow(half.at(-1), 'the last event of a half').event.position, signal);
  }

  private async stopAt({ event }: PreparedEvent, thrown: unknown, signal: AbortSignal): Promise<void> {
    const { association, position, sequence, type } = event;
    const error = describeThrown(thrown);
    const trace = (thrown as Error | undefined)?.stack?.match(/(?<=^ +at ).+/gm) ?? [];
    const wasBeingPrepared = this.isNewFile && position <= this.end;
    const stop = { association, position: `${position}`, sequence, type, error, trace, wasBeingPrepared };
    // The file is marked before its checkpoint passes the event, so that no crash hides the gap.
    await this.write(() => this.file.stop(stop), signal);
    this.stops.set(association, stop);
  }

  /**
   * Adds the indexes that the file lacks, for example after an interrupted start. If they are deferred, a new file goes
   * without them until the batch that reaches `end`.
   */
  private async prepareIndexes(through: Position, signal: AbortSignal): Promise<void> {
    if (this.areIndexesDeferred(through)) return;
    // Each call adds one index, and returns false when none is missing. Other work gets a turn between two.
    while (await this.write(() => this.file.addMissingIndex(), signal)) await nextTurn();
    this.hasIndexes = true;
  }

  private areIndexesDeferred(through: Position): boolean {
    return this.defersIndexes && through < this.end;
  }

  private save(checkpoint: Checkpoint, events: readonly PreparedEvent[]): void {
    this.file.commit(this.savedCheckpoint.position, checkpoint, events);
    this.savedCheckpoint = checkpoint;
  }

  // Writes to the file, and repeats this while the disk is at fault. All files of a directory are on one disk, so the
  // other projections would have to wait too.
  private async write<Result>(work: () => Result, signal: AbortSignal): Promise<Result> {
    const result = await retryTransientFaults(work, signal, ({ message: error }) => {
      this.failure = { state: 'retrying', error };
      this.onHeldUp();
    });
    this.failure = undefined;
    return result;
  }

  /** Stops the projection for all associations, after an error that no event has caused. */
  private fault(error: unknown): void {
    if (!this.running) return;
    const reason = error instanceof Error ? error.message : String(error);
    this.failure = { state: 'stopped', error: reason };
    // The file then belongs to another process, and this one must not write to it.
    if (error instanceof OwnershipLost) return;
    try {
      this.file.fault(reason);
    } catch {
      // The fault could not be stored in the file. The status reports it anyway.
    }
  }
}
