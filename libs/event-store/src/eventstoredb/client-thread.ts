import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import type { KeyRecord } from '@jointly/kernel';
import { LogStopped } from '../errors';
import { ChangeSignal } from '../follow';
import { CallDenied, CallFailed, CopyStopped, LogRefused, missingRights, NodeStarting, stillStarting } from './errors';
import type { CallName, Calls, ClientStart, FaultKind, FromClient, ToClient } from './messages';
import type { KeyTaker } from './options';
import type { LogStatus } from '../status';
import type { StatusListeners } from './copy/status-record';

/** How much longer the main thread waits than the time limits of the client's thread. */
const extraTimeMs = 1_000;
/** The pause after a failure grows from `firstPauseMs` to `longestPauseMs`. */
const firstPauseMs = 50;
const longestPauseMs = 5_000;
/** This is long enough to start a thread on a busy machine. */
const startTimeoutMs = 30_000;

const errorsByKind: Record<FaultKind | 'starting', (call: CallName, why: string) => Error> = {
  unanswered: (call, why) => new CallFailed(call, why),
  denied: (call, why) => new CallDenied(call, why),
  starting: (call) => new NodeStarting(call, stillStarting),
  refused: (call, why) => new LogRefused(call, why),
  lost: (call, why) => (call === 'check' ? new CopyStopped(why) : new LogStopped('the database has lost events')),
};

interface PendingCall {
  readonly call: CallName;
  readonly timer: NodeJS.Timeout;
  resolve(answer: unknown): void;
  reject(fault: Error): void;
}

/**
 * Sends calls to the thread that runs the EventStoreDB client. A call fails if the server or the thread goes silent. If
 * the thread dies, its pending calls fail and another thread is started. Unexpected answers of a server can crash the
 * client, and the thread keeps such a crash from ending the process.
 *
 * The thread also "follows" the log: it keeps a local copy of the log up to date, and reports the status of that copy.
 */
export class ClientThread {
  private worker!: Worker;
  /** Whether the thread accepts calls. It does not while a new one is starting. */
  private isUp = false;
  /** Notified when a thread has started, or has died. */
  private readonly startEnded = new ChangeSignal();
  private readonly closing = new AbortController();
  private readonly pending = new Map<number, PendingCall>();
  private lastId = 0;
  /** Why no thread accepts calls: the cause of the last thread's death or, if none has died, a slow start. */
  private lastDeath = 'it takes too long';
  private lastStatus: LogStatus = { state: 'catching-up', progressAt: Date.now(), failedAttempts: 0 };
  /** When a call or the copy last failed for another reason than a denial. */
  private lastOutageAt = 0;
  /** The copy that every thread keeps up to date, and the log that it is a copy of. */
  private followed: readonly [directory: string, logId: string] | undefined;
  /** Stores the encryption keys for personal data that other servers made, when the thread reports them. */
  keys: KeyTaker | undefined;

  constructor(
    private readonly start: ClientStart,
    private readonly options: StatusListeners & { readonly accessPatience: number },
  ) {
    this.spawn();
  }

  /** @throws CallFailed, LogRefused, LogStopped */
  async ask<Name extends CallName>(
    call: Name,
    ...values: Parameters<Calls[Name]>
  ): Promise<Awaited<ReturnType<Calls[Name]>>> {
    if (!this.isUp && !this.closed) await this.startEnded.waitForChange(this.closing.signal, startTimeoutMs);
    if (this.closed) throw new LogStopped('it was closed');
    if (!this.isUp) throw new CallFailed(call, `its client can't be started: ${this.lastDeath}`);
    return this.post(call, values) as Promise<Awaited<ReturnType<Calls[Name]>>>;
  }

  /** The last status that the follower reported. A thread that dies can't report one. */
  get status(): LogStatus {
    return this.lastStatus;
  }

  /**
   * Makes the client's thread, and every thread that replaces it, keep the local copy up to date. If a thread fails to
   * begin, it is asked again, and the status is 'retrying' meanwhile.
   */
  follow(directory: string, logId: string): void {
    this.followed = [directory, logId];
    if (this.isUp) void this.beginToFollow();
  }

  async close(): Promise<void> {
    this.closing.abort();
    const clientClosed = this.isUp ? this.post('close', []) : Promise.resolve();
    const closedOrFailed = clientClosed.catch(() => undefined);
    const timeIsUp = sleep(extraTimeMs, undefined, { ref: false });
    await Promise.race([closedOrFailed, timeIsUp]);
    for (const id of [...this.pending.keys()]) this.takePending(id)?.reject(new LogStopped('it was closed'));
    await this.worker.terminate();
  }

  private get closed(): boolean {
    return this.closing.signal.aborted;
  }

  private post(call: CallName, values: readonly unknown[]): Promise<unknown> {
    return new Promise((resolve, reject) => {
      const id = ++this.lastId;
      // The thread limits the server's silence, and reports on a long call after each `callTimeout`. This limit is for
      // a thread that no longer reacts.
      const rejectAsOverdue = (): void =>
        this.takePending(id)?.reject(new CallFailed(call, 'the client does not answer'));
      const timer = setTimeout(rejectAsOverdue, this.start.callTimeout * 2 + extraTimeMs);
      this.pending.set(id, { call, timer, resolve, reject });
      this.worker.postMessage({ id, call, values } satisfies ToClient);
    });
  }

  private spawn(): void {
    if (this.closed) return;
    const worker = new Worker(join(__dirname, 'client.worker.js'), { workerData: this.start });
    this.worker = worker;
    let cause = 'it ended';
    worker.on('message', (message: FromClient) => this.receive(message));
    worker.on('error', (error) => (cause = String(error)));
    worker.on('exit', () => this.onExit(cause));
  }

  private onExit(cause: string): void {
    this.isUp = false;
    this.lastDeath = cause;
    // Calls that waited for this thread to start fail now, with the cause.
    this.startEnded.notify();
    for (const [id, { call }] of [...this.pending])
      this.takePending(id)?.reject(new CallFailed(call, `its client died: ${cause}`));
    if (this.closed) return;
    const pauseMs = this.countFailure(`The client died: ${cause}`);
    setTimeout(() => this.spawn(), pauseMs);
  }

  private async beginToFollow(): Promise<void> {
    const { worker, followed } = this;
    if (!followed) return;
    try {
      await this.post('follow', [...followed, this.lastStatus]);
    } catch (fault) {
      const hasThreadDied = !this.isUp || this.worker !== worker;
      if (this.closed || hasThreadDied) return; // the next thread starts the copy again
      const tryAgain = (): void => {
        if (this.worker === worker && this.isUp) void this.beginToFollow();
      };
      const pauseMs = this.countFailure((fault as Error).message);
      setTimeout(tryAgain, pauseMs).unref();
    }
  }

  /** Counts one more attempt without progress. @returns the milliseconds to pause; 0 after the first attempt */
  private countFailure(error: string): number {
    const failedAttempts = this.lastStatus.failedAttempts + 1;
    this.updateStatus({ ...this.lastStatus, state: 'retrying', failedAttempts, error });
    return Math.min(firstPauseMs * (2 ** (failedAttempts - 1) - 1), longestPauseMs);
  }

  private receive(message: FromClient): void {
    if (message === 'up') return this.started();
    if ('worksOn' in message) return void this.pending.get(message.worksOn)?.timer.refresh();
    if ('mended' in message) return this.options.onMended(message.mended);
    if ('status' in message) {
      const { status } = message;
      return this.updateStatus(
        this.noteFault(status.error) === 'starting' ? { ...status, error: stillStarting } : status,
      );
    }
    if ('keys' in message) return this.storeKeys(message.keys);
    const pending = this.takePending(message.id);
    if ('answer' in message) return pending?.resolve(message.answer);
    const createError = errorsByKind[this.noteFault(message.fault) ?? message.kind];
    pending?.reject(createError(pending.call, message.fault));
  }

  /** A node denies access for some seconds after its start. So a denial soon after an outage says nothing about rights. */
  private noteFault(fault: string | undefined): 'starting' | undefined {
    if (fault === missingRights)
      return Date.now() < this.lastOutageAt + this.options.accessPatience ? 'starting' : undefined;
    if (fault) this.lastOutageAt = Date.now();
    return undefined;
  }

  private storeKeys(keys: readonly KeyRecord[]): void {
    let fault: string | undefined;
    try {
      this.keys?.take(keys);
    } catch (error) {
      fault = `Keys of sealed fields can't be stored: ${(error as Error).message}`;
    }
    this.post('keysTaken', [fault]).catch(() => undefined); // if the thread died, the next one reads them again
  }

  private started(): void {
    this.isUp = true;
    this.startEnded.notify();
    void this.beginToFollow();
  }

  private updateStatus(status: LogStatus): void {
    this.lastStatus = status;
    this.options.onStatus(status);
  }

  /** Removes a call from the pending ones and returns it. The caller resolves or rejects it. */
  private takePending(id: number): PendingCall | undefined {
    const pending = this.pending.get(id);
    this.pending.delete(id);
    clearTimeout(pending?.timer);
    return pending;
  }
}
