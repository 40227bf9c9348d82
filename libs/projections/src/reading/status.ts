// Knows how far projections have come, while a server runs. They are folded in another thread, which reports its
// progress here. A projection is "being prepared" while it first catches up with the log, or while its file is made
// again after damage. It can't be read during that time.
import type { Position } from '@jointly/event-store';
import { orThrow, type AssociationId } from '@jointly/kernel';
import { withoutGaps, type CountEvents } from '../running/count-events';
import { beingMadeAgain, ProjectionBehind, ProjectionFaulted } from '../errors';
import type { Stop } from '../folding/stops';
import type { ProjectionProgress } from '../running/projector';
import type { ProgressReport } from '../running/run-options';

export interface ProjectionLag extends ProjectionProgress {
  /** The number of events to the end of the log, as far as it is known here. */
  readonly lagEvents: number;
  /** Set while it is being prepared and can't be read: how much of that is done, from 0 to 99. */
  readonly percent?: number;
}

/** What the status needs to know about the log. */
export interface FollowedLog {
  /** The end of the log when the server started. No projection is read before it has come that far. */
  readonly endAtStart: Position;
  readonly count: CountEvents;
}

/** Says whether a reader takes the last good state of a stopped projection. There is no `stop` if it stopped for all. */
export type AcceptsGap = (projection: string, stop: Stop | undefined) => boolean;

interface Waiter {
  readonly names: readonly string[];
  readonly position: Position;
  readonly settle: (error?: Error) => void;
}

const retryAfterMs = 250;
const retryWhilePreparingMs = 5_000;
/** More events than a machine folds in a millisecond. */
const mostEventsPerMs = 10;

/**
 * What the server's main thread knows about the progress of the projections. Queries wait here for the events that they
 * need.
 */
export class ProjectionStatus {
  private readonly progressByName = new Map<string, ProjectionProgress>();
  private readonly waiters = new Set<Waiter>();
  /**
   * The position that each projection must have before it can be read. At first it is the end that the log had at the
   * start. Then it follows the projection's position, so that a file that is made again is unreadable until it is back.
   */
  private readonly readableFrom = new Map<string, Position>();
  /** Projections that have not been readable since the start, and have not stopped. */
  private readonly startingProjections = new Set<string>();
  /** Projections whose file is damaged and was not made again yet. */
  private readonly damagedProjections = new Set<string>();
  /** How often the file of each projection was made again. */
  private readonly remakeCounts = new Map<string, number>();
  private head: Position = 0n;
  /** The bytes in use on the heap of the folding thread, by its last report. */
  heapBytes = 0;
  /** Called with the state of all projections, whenever it may have changed. */
  onChange: ((projections: readonly ProjectionProgress[]) => void) | undefined;

  /**
   * @param onDamage called for a projection whose file must be made again
   * @param onWait called when a reader waits, and after each report that leaves a reader waiting
   */
  constructor(
    projections: readonly { readonly name: string; readonly foldVersion: number }[],
    private readonly onDamage: (projection: string) => void = () => undefined,
    private readonly onWait: () => void = () => undefined,
    private readonly log: FollowedLog = { endAtStart: 0n, count: withoutGaps },
  ) {
    for (const { name, foldVersion: version } of projections) {
      this.progressByName.set(name, { projection: name, version, position: 0n, state: 'catching-up' });
      this.readableFrom.set(name, log.endAtStart);
      this.startingProjections.add(name);
    }
  }

  /** Whether every projection has reached the end that the log had at the start, or has stopped on the way. */
  get hasStarted(): boolean {
    return this.startingProjections.size === 0;
  }

  /** Whether this server has all events that the log had at the start. A local copy may still lack some. */
  get hasWholeLog(): boolean {
    return this.head >= this.log.endAtStart;
  }

  report({ head, projections, heapBytes, replaced = [] }: ProgressReport): void {
    this.heapBytes = heapBytes;
    if (head > this.head) this.head = head;
    for (const progress of projections) this.noteProgress(progress, replaced.includes(progress.projection));
    this.notify();
  }

  /** False while the projection is being prepared. Its file then has only a part of what it has to show. */
  isReadable(projection: string): boolean {
    return this.position(projection) >= this.firstReadablePosition(projection);
  }

  /** The associations for which the projection has stopped, while it goes on for the others. */
  stoppedAssociations(projection: string): AssociationId[] {
    return this.progress(projection).stops?.map(({ association }) => association) ?? [];
  }

  /** Whether any projection has stopped for this association, or for all. */
  hasGaps(association: AssociationId): boolean {
    for (const { state, stops } of this.progressByName.values())
      if (state === 'stopped' || stops?.some((stop) => stop.association === association)) return true;
    return false;
  }

  /** @throws ProjectionFaulted if the projection has stopped for this association or for all, unless that is accepted */
  requireWhole(projection: string, association: AssociationId, acceptsGap?: AcceptsGap): void {
    const { state, error, stops } = this.progress(projection);
    const ownStop = stops?.find((stop) => stop.association === association);
    const reason = state === 'stopped' ? error : ownStop?.error;
    if (reason !== undefined && !acceptsGap?.(projection, ownStop)) throw new ProjectionFaulted(projection, reason);
  }

  /** A reader found damage in the file of this projection. The file is made again. */
  reportDamage(projection: string): void {
    if (this.damagedProjections.has(projection)) return;
    this.damagedProjections.add(projection);
    const progress = { ...this.progress(projection), position: 0n };
    this.progressByName.set(projection, { ...progress, state: 'catching-up', error: beingMadeAgain });
    this.onDamage(projection);
  }

  /** How often the file of this projection was made again. After each time, readers must open it again. */
  timesRemade(projection: string): number {
    return this.remakeCounts.get(projection) ?? 0;
  }

  /** The projector has ended, so that all projections have stopped. */
  stopped(reason: string): void {
    for (const [name, progress] of this.progressByName)
      this.progressByName.set(name, { ...progress, state: 'stopped', error: progress.error ?? reason });
    this.startingProjections.clear();
    this.notify();
  }

  position(projection: string): Position {
    return this.progress(projection).position;
  }

  /** @param endOfLog the log's end now. The projector's last report lacks the events that came after it. */
  all(endOfLog: Position = 0n): ProjectionLag[] {
    const head = endOfLog > this.head ? endOfLog : this.head;
    return [...this.progressByName.values()].map((progress) => {
      const { projection, position, state } = progress;
      const lagEvents = this.log.count(position, this.neededPosition(projection, head));
      const percent = this.percentPrepared(projection);
      const [stop] = progress.stops ?? [];
      if (stop && percent === undefined) return { error: stop.error, ...progress, state: 'stopped', lagEvents };
      if (percent === undefined || state === 'stopped') return { ...progress, lagEvents };
      // The projector says `running` at the end of its local copy of the log, even if that copy is still being filled.
      return { ...progress, state: state === 'running' ? 'catching-up' : state, lagEvents, percent };
    });
  }

  /**
   * Resolves when every named projection can be read, and has folded all events up to `position`.
   * @param signal ends the wait as if its time were over
   * @throws ProjectionBehind after `withinMs`, or at once if preparing one takes far longer; ProjectionFaulted at once if
   * one has stopped before that position
   */
  async waitFor(names: readonly string[], position: Position, withinMs: number, signal?: AbortSignal): Promise<void> {
    if (this.hasReached(names, position)) return;
    if (signal?.aborted) throw this.behindError(names, position);
    const isAnyBeingPrepared = names.some((name) => !this.isReadable(name));
    if (isAnyBeingPrepared) {
      const behindError = this.behindError(names, position);
      const takesTooLong = behindError.lagEvents > withinMs * mostEventsPerMs;
      if (takesTooLong) throw behindError;
    }
    await new Promise<void>((resolve, reject) => {
      const settle = (error?: Error): void => {
        clearTimeout(timer);
        signal?.removeEventListener('abort', giveUp);
        this.waiters.delete(waiter);
        if (error) reject(error);
        else resolve();
      };
      const waiter: Waiter = { names, position, settle };
      const giveUp = (): void => settle(this.behindError(names, position));
      const timer = setTimeout(giveUp, withinMs);
      signal?.addEventListener('abort', giveUp);
      this.waiters.add(waiter);
      this.onWait();
    });
  }

  private noteProgress(progress: ProjectionProgress, wasReplaced: boolean): void {
    const { projection, position, state } = progress;
    // A file that is made again begins at 0. So another position was reported before the projector knew of the damage.
    const isOutdatedReport = this.damagedProjections.has(projection) && position > 0n;
    if (isOutdatedReport) return;
    const wasDamaged = this.damagedProjections.delete(projection);
    // A position that goes back also means that the file was made again.
    const wasRemade = wasDamaged || wasReplaced || position < this.position(projection);
    if (wasRemade) this.remakeCounts.set(projection, this.timesRemade(projection) + 1);
    this.progressByName.set(projection, progress);
    if (this.isReadable(projection)) this.readableFrom.set(projection, position);
    if (this.isReadable(projection) || state === 'stopped') this.startingProjections.delete(projection);
  }

  private firstReadablePosition(projection: string): Position {
    return orThrow(this.readableFrom.get(projection), 'the position from which a projection can be read');
  }

  /** The position that a reader has to wait for: the one that it asks for, but at least the first readable one. */
  private neededPosition(projection: string, position: Position): Position {
    const leastPosition = this.firstReadablePosition(projection);
    return leastPosition > position ? leastPosition : position;
  }

  private percentPrepared(projection: string): number | undefined {
    if (this.isReadable(projection)) return undefined;
    return Number((100n * this.position(projection)) / this.firstReadablePosition(projection));
  }

  private notify(): void {
    this.onChange?.([...this.progressByName.values()]);
    for (const waiter of this.waiters) this.settleIfPossible(waiter);
    if (this.waiters.size > 0) this.onWait();
  }

  private settleIfPossible(waiter: Waiter): void {
    try {
      if (this.hasReached(waiter.names, waiter.position)) waiter.settle();
    } catch (error) {
      waiter.settle(error as Error);
    }
  }

  /** @throws ProjectionFaulted */
  private hasReached(names: readonly string[], position: Position): boolean {
    const laggingProjections = names
      .map((name) => this.progress(name))
      .filter((progress) => progress.position < this.neededPosition(progress.projection, position));
    for (const { projection, state, error } of laggingProjections)
      if (state === 'stopped')
        throw new ProjectionFaulted(projection, orThrow(error, 'the reason why a projection has stopped'));
    return laggingProjections.length === 0;
  }

  private behindError(names: readonly string[], position: Position): ProjectionBehind {
    const slowest = names.map((name) => this.progress(name)).reduce((a, b) => (a.position <= b.position ? a : b));
    const lagEvents = this.log.count(slowest.position, this.neededPosition(slowest.projection, position));
    const percent = this.percentPrepared(slowest.projection);
    const retryMs = percent === undefined ? retryAfterMs : retryWhilePreparingMs;
    return new ProjectionBehind(slowest.projection, lagEvents, retryMs, percent);
  }

  private progress(projection: string): ProjectionProgress {
    const progress = this.progressByName.get(projection);
    if (!progress) throw new RangeError(`There is no projection ${projection}.`);
    return progress;
  }
}
