import type { Position } from '@jointly/event-store';
import { beingMadeAgain } from '../errors';
import type { ProjectionProgress } from '../running/projector';

/**
 * What the main thread knows about one projection. A projection is "being prepared" while it first catches up with the
 * log, or while its file is made again after damage. It can't be read during that time.
 */
export class TrackedProjection {
  progress: ProjectionProgress;
  /** True until it is first readable, or has stopped. */
  isStarting = true;
  /** How often its file was made again. */
  timesRemade = 0;
  /** Whether its file is damaged, and the projector has not begun to make it again. */
  isDamaged = false;
  /**
   * The position that it must have before it can be read. At first, that is the end that the log had at the start. Then
   * it follows the projection's position, so that a file that is made again is unreadable until it is back there.
   */
  private readableFrom: Position;

  constructor(name: string, version: number, endOfLogAtStart: Position) {
    this.progress = { projection: name, version, position: 0n, state: 'catching-up' };
    this.readableFrom = endOfLogAtStart;
  }

  get isReadable(): boolean {
    return this.progress.position >= this.readableFrom;
  }

  /** From 0 to 99 while it is being prepared, and otherwise undefined. */
  get percentPrepared(): number | undefined {
    return this.isReadable ? undefined : Number((100n * this.progress.position) / this.readableFrom);
  }

  /** The position that a reader has to wait for: the one that it asks for, but at least the first readable one. */
  neededPosition(wanted: Position): Position {
    return this.readableFrom > wanted ? this.readableFrom : wanted;
  }

  noteProgress(progress: ProjectionProgress, wasReplaced: boolean): void {
    const { position, state } = progress;
    // A file that is made again begins at 0. So another position was reported before the projector knew of the damage.
    const isOutdatedReport = this.isDamaged && position > 0n;
    if (isOutdatedReport) return;
    const wentBack = position < this.progress.position;
    if (this.isDamaged || wasReplaced || wentBack) this.timesRemade += 1;
    this.isDamaged = false;
    this.progress = progress;
    if (this.isReadable) this.readableFrom = position;
    if (this.isReadable || state === 'stopped') this.isStarting = false;
  }

  noteDamage(): void {
    this.isDamaged = true;
    this.progress = { ...this.progress, position: 0n, state: 'catching-up', error: beingMadeAgain };
  }

  noteStop(reason: string): void {
    this.isStarting = false;
    this.progress = { ...this.progress, state: 'stopped', error: this.progress.error ?? reason };
  }
}
