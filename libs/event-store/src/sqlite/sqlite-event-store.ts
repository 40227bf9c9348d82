// The embedded event log for one server: a SQLite file with one writer thread.
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import {
  orThrow,
  type AssociationId,
  type ClockKind,
  type EventId,
  type StoredEvent,
  type StreamId,
} from '@jointly/kernel';
import type { Database } from '@jointly/sqlite';
import { queueBytes } from '../append-size';
import { EventIdTaken, LogStopped, LogUnreachable, Overloaded, OutcomeUnknown, RevisionConflict } from '../errors';
import { pauseAfter } from '../transient-fault';
import type {
  Append,
  AppendResult,
  EventStore,
  IndexedStore,
  LogIdentity,
  Position,
  SequencedEvent,
  SequenceReader,
} from '../port';
import { record, type RecordedAppend } from '../record';
import type { LogStatus } from '../status';
import { holdLock, prepareLog, requireLog } from './log-file';
import { LogReader } from './log-reader';
import type { Outcome } from './log-writer';
import type { FromWriter, ToWriter, WriterStart } from './messages';
import { requireLocalDisk } from './network-disk';

export interface SqliteLogOptions {
  readonly directory: string;
  /**
   * The kind of clock that the log uses: real time, or a clock that is set by hand. It can't be changed after the log
   * was created. Without this option no log is created, and an existing log is opened whatever its clock.
   */
  readonly clock?: ClockKind | undefined;
  /** Whether a log must exist, so that a missing one is not replaced by a new one. */
  readonly mustExist?: boolean;
  /** The number of appends that may wait for the disk. */
  readonly queueLimit?: number;
  /** Called whenever the log starts or stops accepting events. */
  readonly onStatus?: (status: LogStatus) => void;
}

interface WaitingAppend {
  readonly append: RecordedAppend;
  readonly resolve: (result: AppendResult) => void;
  readonly reject: (fault: Error) => void;
}

class SqliteEventStore implements IndexedStore, SequenceReader {
  readonly soleWriter = true;
  readonly identity: LogIdentity;
  private readonly reader: LogReader;
  private writer!: Worker;
  private writerExited!: Promise<void>;
  private restartTimer: NodeJS.Timeout | undefined;
  private lastStatus: LogStatus = { state: 'running', progressAt: Date.now(), failedAttempts: 0 };
  /** Appends that wait for their answer, in the order in which they were sent. */
  private waitingAppends: WaitingAppend[] = [];
  private waitingBytes = 0;
  /**
   * Appends that are sent to the writer in one message, when the current turn of the event loop ends. Smaller messages
   * would keep both threads busy, but on a slow disk two small groups take twice as long as one large group.
   */
  private outbox: RecordedAppend[] = [];
  /** Caches the end of the log while no append waits. Nobody else writes, so it is valid until the next append. */
  private headAtRest: Position | undefined;
  /** While the log is closing, this is called when the last waiting append has its answer. */
  private onLastAnswer: (() => void) | undefined;
  private closed: Promise<void> | undefined;

  constructor(
    private readonly lock: Database,
    private readonly options: Required<Omit<SqliteLogOptions, 'clock' | 'mustExist'>>,
  ) {
    this.reader = new LogReader(options.directory);
    this.identity = this.reader.identity;
    this.startWriter();
  }

  async append(append: Append): Promise<AppendResult> {
    if (this.closed) throw new LogStopped('it was closed');
    if (this.lastStatus.error !== undefined) throw new LogUnreachable(this.lastStatus.error);
    const isQueueFull = this.waitingAppends.length >= this.options.queueLimit || this.waitingBytes >= queueBytes;
    if (isQueueFull) throw new Overloaded();
    const recordedAppend = record(append);
    this.headAtRest = undefined;
    return new Promise((resolve, reject) => {
      this.waitingAppends.push({ append: recordedAppend, resolve, reject });
      this.waitingBytes += recordedAppend.bytes;
      this.outbox.push(recordedAppend);
      // The first append in the outbox schedules the sending of all that follow it in this turn.
      if (this.outbox.length === 1) setImmediate(() => this.send());
    });
  }

  readStream(stream: StreamId, from?: number, to?: number): AsyncIterable<readonly StoredEvent[]> {
    return this.reader.readStream(stream, from, to);
  }

  findEvent(id: EventId): StoredEvent | undefined {
    return this.reader.findEvent(id);
  }

  readAssociation(association: AssociationId, fromSequence?: number): AsyncIterable<readonly SequencedEvent[]> {
    return this.reader.readAssociation(association, fromSequence);
  }

  async head(): Promise<Position> {
    if (this.waitingAppends.length > 0) return this.reader.head();
    this.headAtRest ??= this.reader.head();
    return this.headAtRest;
  }

  status(): LogStatus {
    return this.lastStatus;
  }

  /** Waits for pending appends, then closes the log. */
  close(): Promise<void> {
    this.closed ??= this.shutDown();
    return this.closed;
  }

  private async shutDown(): Promise<void> {
    if (this.waitingAppends.length > 0) await new Promise<void>((resolve) => (this.onLastAnswer = resolve));
    clearTimeout(this.restartTimer);
    this.post('close');
    await this.writerExited;
    this.reader.close();
    this.lock.close();
  }

  private startWriter(): void {
    const workerData: WriterStart = { directory: this.options.directory, logId: this.identity.logId };
    const writer = new Worker(join(__dirname, 'writer.worker.js'), { workerData });
    let cause = new Error('it ended');
    writer.on('message', (outcomes: FromWriter) => this.answer(outcomes));
    writer.on('error', (error: Error) => (cause = error));
    this.writerExited = new Promise((done) => {
      writer.on('exit', () => {
        this.onWriterExit(cause);
        done();
      });
    });
    this.writer = writer;
  }

  /**
   * Handles the end of the writer thread. Nobody knows which of the waiting appends it had written, so all of them fail
   * with `OutcomeUnknown`, and a new thread is started.
   */
  private onWriterExit(cause: Error): void {
    this.outbox = [];
    const unansweredAppends = this.removeFirst(this.waitingAppends.length);
    for (const { append, reject } of unansweredAppends) reject(new OutcomeUnknown(append.stream, cause));
    if (this.closed) return;
    const failedAttempts = this.lastStatus.failedAttempts + 1;
    // Until its first failure, the log was making progress.
    const progressAt = failedAttempts === 1 ? Date.now() : this.lastStatus.progressAt;
    const error = `The event log can't be written to: ${cause.message}. It is tried again; see to the disk under ${this.options.directory}.`;
    this.updateStatus({ state: 'retrying', progressAt, failedAttempts, error });
    this.restartTimer = setTimeout(() => this.startWriter(), pauseAfter(failedAttempts));
  }

  private updateStatus(status: LogStatus): void {
    this.lastStatus = status;
    this.options.onStatus(status);
  }

  private send(): void {
    if (this.outbox.length > 0) this.post(this.outbox);
    this.outbox = [];
  }

  private post(message: ToWriter): void {
    this.writer.postMessage(message);
  }

  /** Answers the oldest waiting appends with the writer's outcomes. Any message shows that the writer works again. */
  private answer(outcomes: FromWriter): void {
    if (this.lastStatus.error !== undefined)
      this.updateStatus({ state: 'running', progressAt: Date.now(), failedAttempts: 0 });
    for (const [index, waitingAppend] of this.removeFirst(outcomes.length).entries())
      answerAppend(waitingAppend, orThrow(outcomes[index], 'the outcome of an append'));
  }

  private removeFirst(count: number): WaitingAppend[] {
    const takenAppends = this.waitingAppends.splice(0, count);
    for (const { append } of takenAppends) this.waitingBytes -= append.bytes;
    if (this.waitingAppends.length === 0) this.onLastAnswer?.();
    return takenAppends;
  }
}

function answerAppend({ append, resolve, reject }: WaitingAppend, outcome: Outcome): void {
  if (outcome.is === 'conflict') return reject(new RevisionConflict(append.stream, append.expected, outcome.actual));
  if (outcome.is === 'idTaken') return reject(new EventIdTaken(append.stream));
  const { revision, position } = outcome;
  resolve({ revision, position: BigInt(position), duplicate: outcome.is === 'duplicate' });
}

/**
 * Opens the log in a directory. This process is its only writer until it is closed.
 * @throws LogOnNetworkDisk, LogLocked, ClockMismatch, LogMissing, LogDamaged, UnknownLogFormat
 */
export async function openSqliteEventStore({
  directory,
  clock,
  mustExist = false,
  queueLimit = 10_000,
  onStatus = () => undefined,
}: SqliteLogOptions): Promise<EventStore & SequenceReader> {
  requireLocalDisk(directory);
  const mayCreateLog = clock !== undefined && !mustExist;
  if (!mayCreateLog) requireLog(directory);
  const lock = holdLock(directory);
  try {
    if (clock) prepareLog(directory, clock);
    return new SqliteEventStore(lock, { directory, queueLimit, onStatus });
  } catch (error) {
    lock.close();
    throw error;
  }
}
