import type { LogStatus } from '../../status';

export interface StatusListeners {
  onStatus(status: LogStatus): void;
  /** Called when the copy was repaired. A connection that works again is no repair. */
  onMended(repair: string): void;
}

/** The milliseconds between two reports that contain only progress. */
const reportEvery = 1_000;

/**
 * Keeps the status of a follower, which copies the server's log to this machine. The follower calls a method for each
 * thing that happens to it, and the listeners are told when the status has changed.
 */
export class StatusRecord {
  /** Whether this subscription has reached the end of the log. */
  private hasReachedEnd = false;
  /** Whether the follower has stopped for good. */
  private hasStopped = false;
  /** Set while the server lacks events of the copy. */
  private loss: Error | undefined;
  private error: string | undefined;
  private failedAttempts: number;
  private progressAt: number;
  private lastReport: LogStatus | undefined;

  /** @param before the last status of an earlier follower; its fault is over only when this follower makes progress */
  constructor(
    private readonly listeners: StatusListeners,
    before: LogStatus,
  ) {
    this.error = before.error;
    this.failedAttempts = before.failedAttempts;
    this.progressAt = before.progressAt;
  }

  get status(): LogStatus {
    const { progressAt, failedAttempts, error } = this;
    if (this.loss) return { state: 'stopped', progressAt, failedAttempts, error: this.loss.message, mayContinue: true };
    const { state } = this;
    return error === undefined ? { state, progressAt, failedAttempts } : { state, progressAt, failedAttempts, error };
  }

  private get state(): LogStatus['state'] {
    if (this.hasStopped) return 'stopped';
    if (this.error !== undefined) return 'retrying';
    return this.hasReachedEnd ? 'running' : 'catching-up';
  }

  subscribes(): void {
    this.hasReachedEnd = false;
    this.report();
  }

  reachedTheEnd(): void {
    this.hasReachedEnd = true;
    this.report();
  }

  progressed(): void {
    this.error = undefined;
    this.failedAttempts = 0;
    this.progressAt = Date.now();
    this.report();
  }

  /** @returns the number of failures in a row */
  failed({ message }: Error): number {
    this.error = message;
    this.failedAttempts++;
    this.report();
    return this.failedAttempts;
  }

  stopped({ message }: Error): void {
    this.hasStopped = true;
    this.error = message;
    this.report();
  }

  /** Notes that the server lacks events of the copy. With undefined, it notes that the server has them again. */
  lost(loss: Error | undefined): void {
    this.loss = loss;
    this.report();
  }

  private report(): void {
    const { status, lastReport } = this;
    const isUnchanged =
      lastReport?.state === status.state &&
      lastReport.error === status.error &&
      lastReport.failedAttempts === status.failedAttempts &&
      status.progressAt - lastReport.progressAt < reportEvery;
    if (isUnchanged) return;
    this.lastReport = status;
    this.listeners.onStatus(status);
  }
}
