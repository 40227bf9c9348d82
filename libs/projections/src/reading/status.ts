import type { Position } from '@jointly/event-store';
import { orThrow, type AssociationId } from '@jointly/kernel';
import { ProjectionBehind, ProjectionFaulted } from '../errors';
import type { Stop } from '../folding/stops';
import { withoutGaps, type CountEvents } from '../running/count-events';
import type { ProjectionProgress } from '../running/projector';
import type { ProgressReport } from '../running/run-options';
import { TrackedProjection } from './tracked-projection';
import { WaitingReaders } from './waiting-readers';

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

const retryAfterMs = 250;
const retryWhilePreparingMs = 5_000;
/** More events than a machine folds in a millisecond. */
const mostEventsPerMs = 10;

/**
 * How far the projections have come, as the server's main thread knows it. They are folded in another thread, the
 * projector, which reports its progress here. Queries wait here for the events that they need.
 *
 * An event that can't be folded stops a projection: for that event's association (`stops`), or for all (`state`).
 */
export class ProjectionStatus {
  private readonly projections = new Map<string, TrackedProjection>();
  private readonly waitingReaders = new WaitingReaders();
  /** The end of the log, by the projector's last report. */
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
    for (const { name, foldVersion } of projections)
      this.projections.set(name, new TrackedProjection(name, foldVersion, log.endAtStart));
  }

  /** Whether every projection has reached the end that the log had at the start, or has stopped on the way. */
  get hasStarted(): boolean {
    return [...this.projections.values()].every(({ isStarting }) => !isStarting);
  }

  /** Whether this server has all events that the log had at the start. A local copy may still lack some. */
  get hasWholeLog(): boolean {
    return this.head >= this.log.endAtStart;
  }

  report({ head, projections, heapBytes, replaced = [] }: ProgressReport): void {
    this.heapBytes = heapBytes;
    if (head > this.head) this.head = head;
    for (const progress of projections)
      this.get(progress.projection).noteProgress(progress, replaced.includes(progress.projection));
    this.notify();
  }

  /** A reader found damage in the file of this projection. The file is made again. */
  reportDamage(projection: string): void {
    if (this.get(projection).isDamaged) return;
    this.get(projection).noteDamage();
    this.onDamage(projection);
  }

  /** The projector has ended, so that all projections have stopped. */
  stopped(reason: string): void {
    for (const projection of this.projections.values()) projection.noteStop(reason);
    this.notify();
  }

  position(projection: string): Position {
    return this.get(projection).progress.position;
  }

  /** False while the projection is being prepared. Its file then has only a part of what it has to show. */
  isReadable(projection: string): boolean {
    return this.get(projection).isReadable;
  }

  /** How often the file of this projection was made again. After each time, readers must open it again. */
  timesRemade(projection: string): number {
    return this.projections.get(projection)?.timesRemade ?? 0;
  }

  /** The associations for which the projection has stopped, while it goes on for the others. */
  stoppedAssociations(projection: string): AssociationId[] {
    return this.get(projection).progress.stops?.map(({ association }) => association) ?? [];
  }

  /** Whether any projection has stopped for this association, or for all. */
  hasGaps(association: AssociationId): boolean {
    const hasGap = ({ progress: { state, stops } }: TrackedProjection) =>
      state === 'stopped' || stops?.some((stop) => stop.association === association);
    return [...this.projections.values()].some(hasGap);
  }

  /** @throws ProjectionFaulted if the projection has stopped for this association or for all, unless that is accepted */
  requireWhole(projection: string, association: AssociationId, acceptsGap?: AcceptsGap): void {
    const { state, error, stops } = this.get(projection).progress;
    const ownStop = stops?.find((stop) => stop.association === association);
    const reason = state === 'stopped' ? error : ownStop?.error;
    if (reason !== undefined && !acceptsGap?.(projection, ownStop)) throw new ProjectionFaulted(projection, reason);
  }

  /** @param endOfLog the log's end now. The projector's last report lacks the events that came after it. */
  all(endOfLog: Position = 0n): ProjectionLag[] {
    const head = endOfLog > this.head ? endOfLog : this.head;
    return Array.from(this.projections.values(), (projection) => toLag(projection, this.countLag(projection, head)));
  }

  /**
   * Resolves when every named projection can be read, and has folded all events up to `position`.
   * @param signal ends the wait as if its time were over
   * @throws ProjectionBehind after `withinMs`, or at once if preparing one takes far longer; ProjectionFaulted at once if
   * one has stopped before that position
   */
  async waitFor(names: readonly string[], position: Position, withinMs: number, signal?: AbortSignal): Promise<void> {
    const needed = names.map((name) => this.get(name));
    const isReady = () => haveReached(needed, position);
    const explainDelay = () => this.explainDelay(needed, position);
    if (isReady()) return;
    if (signal?.aborted) throw explainDelay();
    const isAnyBeingPrepared = needed.some(({ isReadable }) => !isReadable);
    if (isAnyBeingPrepared && explainDelay().lagEvents > withinMs * mostEventsPerMs) throw explainDelay();
    const waiting = this.waitingReaders.add({ isReady, explainDelay, withinMs, signal });
    this.onWait();
    await waiting;
  }

  private notify(): void {
    this.onChange?.(Array.from(this.projections.values(), ({ progress }) => progress));
    this.waitingReaders.checkAll();
    if (!this.waitingReaders.isEmpty) this.onWait();
  }

  private explainDelay(needed: readonly TrackedProjection[], position: Position): ProjectionBehind {
    const slowest = needed.reduce((a, b) => (a.progress.position <= b.progress.position ? a : b));
    const percent = slowest.percentPrepared;
    const retryMs = percent === undefined ? retryAfterMs : retryWhilePreparingMs;
    return new ProjectionBehind(slowest.progress.projection, this.countLag(slowest, position), retryMs, percent);
  }

  private countLag(projection: TrackedProjection, position: Position): number {
    return this.log.count(projection.progress.position, projection.neededPosition(position));
  }

  private get(name: string): TrackedProjection {
    const projection = this.projections.get(name);
    if (!projection) throw new RangeError(`There is no projection ${name}.`);
    return projection;
  }
}

/** @throws ProjectionFaulted if one of them has stopped before that position */
function haveReached(projections: readonly TrackedProjection[], position: Position): boolean {
  const lagging = projections.filter(
    (projection) => projection.progress.position < projection.neededPosition(position),
  );
  for (const { projection, state, error } of lagging.map(({ progress }) => progress))
    if (state === 'stopped')
      throw new ProjectionFaulted(projection, orThrow(error, 'the reason why a projection has stopped'));
  return lagging.length === 0;
}

/** Describes a projection for the health report. */
function toLag({ progress, percentPrepared: percent }: TrackedProjection, lagEvents: number): ProjectionLag {
  const { state, stops: [stop] = [] } = progress;
  const isReadable = percent === undefined;
  if (isReadable && stop) return { error: stop.error, ...progress, state: 'stopped', lagEvents };
  if (isReadable || state === 'stopped') return { ...progress, lagEvents };
  // The projector says `running` at the end of its local copy of the log, even if that copy is still being filled.
  return { ...progress, state: state === 'running' ? 'catching-up' : state, lagEvents, percent };
}
