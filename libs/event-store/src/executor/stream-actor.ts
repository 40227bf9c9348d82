import { setTimeout as sleep } from 'node:timers/promises';
import type { AnyAggregate, StoredEvent, StreamId } from '@jointly/kernel';
import {
  AppendTooLarge,
  EventIdTaken,
  LogStopped,
  LogUnreachable,
  NotReadableYet,
  OutcomeUnknown,
  RevisionConflict,
} from '../errors';
import { pauseAfter } from '../transient-fault';
import type { AppendResult, EventStore, Position, StreamReader } from '../port';
import type { FoldedStream } from './states/folded-stream';
import { Contended } from './request';
import { PendingState, type EventParts } from './pending-state';
import { latestOf, readerAsOf } from './states/reader-as-of';

/** Something to decide on a stream. Its answer is final when the batch with its events is on disk. */
export interface Task<Answer> {
  /** The end of the log when the request began, if it is known. The decision is based on this or a later state. */
  readonly asOf?: Position | undefined;
  /** Loads lookups from `log`. Called before each decision, so that a repeated decision uses current ones. */
  prepare(log: StreamReader): Promise<void>;
  /**
   * Decides without side effects, except that it adds events to `pending`. Returns `decideLater` if these events must
   * be written first; it is then called again.
   */
  decide(pending: PendingState): Answer | typeof decideLater;
}

/** The task is decided in a later batch: more deadlines were due than fit in this one, or it has to load more. */
export const decideLater = Symbol('decide later');

interface Queued {
  readonly task: Task<unknown>;
  readonly asOf: Position | undefined;
  readonly until: number;
  /** `appended` is absent if the batch has no events. */
  settle(answer: unknown, appended: AppendResult | undefined): void;
  fail(error: unknown): void;
}

const batchLimit = 128;
const patience = 15_000;

/**
 * The queue of one stream. Waiting tasks are decided in order and appended as one batch. After a conflict, the new
 * events are read and the batch is decided again until `patience` is over. The limit is a time and not a number of
 * attempts, so that hundreds of writers on several servers all get an answer.
 */
export class StreamActor {
  private queue: Queued[] = [];
  private running = false;

  constructor(
    readonly folded: FoldedStream,
    private readonly aggregate: AnyAggregate,
    private readonly store: EventStore,
    private readonly eventParts: EventParts,
    private readonly onIdle: () => void,
  ) {}

  get stream(): StreamId {
    return this.folded.stream;
  }

  get busy(): boolean {
    return this.running;
  }

  submit<Answer>(task: Task<Answer>): Promise<{ answer: Answer; appended: AppendResult | undefined }> {
    return new Promise((resolve, reject) => {
      this.queue.push({
        task,
        asOf: task.asOf,
        until: Date.now() + patience,
        settle: (answer, appended) => resolve({ answer: answer as Answer, appended }),
        fail: reject,
      });
      if (!this.running) void this.run();
    });
  }

  private async run(): Promise<void> {
    this.running = true;
    // Lets the calling code go on first, so that calls of the same moment join the batch.
    await Promise.resolve();
    while (this.queue.length > 0) {
      await this.runBatch(this.queue.splice(0, batchLimit));
      this.folded.saveSnapshotIfDue();
    }
    this.running = false;
    this.onIdle();
  }

  /** Decides and appends a batch in three steps. If reading or deciding fails, each task is tried separately. */
  private async runBatch(batch: Queued[]): Promise<void> {
    // 1. Read what is new on this stream, and only then on those that the commands look up. So no event relies on an
    // older state of them than the events before it, which other servers may have written.
    try {
      const log = await readerAsOf(this.store, latestOf(batch));
      await this.folded.refresh(log);
      // Lookups for other streams may read new events of this one meanwhile. Then everything is looked up again.
      for (let revisionBefore: number | undefined; revisionBefore !== this.folded.revision;) {
        revisionBefore = this.folded.revision;
        await Promise.all(batch.map(({ task }) => task.prepare(log)));
      }
    } catch (error) {
      return this.runSeparately(batch, error);
    }
    // 2. Decide one command after the other, each on the state that the ones before it leave.
    const pending = new PendingState(this.folded, this.aggregate, this.eventParts);
    const answers: unknown[] = [];
    try {
      for (const { task } of batch) {
        const answer = task.decide(pending);
        if (answer === decideLater) break;
        answers.push(answer);
      }
    } catch (error) {
      return this.runSeparately(batch, error);
    }
    // 3. Append all events at once, and answer.
    await this.append(batch, answers, pending);
  }

  /** Tasks without an answer are decided again after this append, once they are prepared again. */
  private async append(batch: Queued[], answers: unknown[], pending: PendingState): Promise<void> {
    try {
      const appended = pending.events.length > 0 ? await this.write(pending) : undefined;
      answers.forEach((answer, index) => batch[index]!.settle(answer, appended));
    } catch (error) {
      if (error instanceof RevisionConflict) return this.retry(batch);
      if (error instanceof AppendTooLarge || error instanceof EventIdTaken || error instanceof NotReadableYet)
        return this.runSeparately(batch, error);
      // The events may have been written, so the stream is read again before the next decision.
      this.folded.markIncomplete();
      for (const { fail } of batch) fail(error);
      return;
    }
    const undecided = batch.slice(answers.length);
    if (undecided.length > 0) await this.runBatch(undecided);
  }

  /**
   * If the outcome is unknown, the same bytes are sent again until the store answers. The store recognises events that
   * it has. Events that were there already are read again, since the bytes in the log count.
   * @throws OutcomeUnknown if the store did not answer in time, whatever other errors followed
   */
  private async write(pending: PendingState): Promise<AppendResult> {
    const expected = this.folded.revision;
    const append = { stream: this.stream, expected, events: pending.events };
    const until = Date.now() + patience;
    let unknownOutcome: OutcomeUnknown | undefined;
    for (let tries = 1; ; tries++) {
      try {
        const result = await this.store.append(append);
        if (result.duplicate) await this.acceptDuplicate(pending.events, result.revision);
        else this.folded.applyWritten(pending.events, pending.state);
        return result;
      } catch (error) {
        if (error instanceof RevisionConflict || error instanceof EventIdTaken) throw error;
        if (error instanceof OutcomeUnknown) unknownOutcome = error;
        const mayTryAgain = unknownOutcome ?? error instanceof LogUnreachable;
        if (!mayTryAgain || error instanceof LogStopped || Date.now() > until) throw unknownOutcome ?? error;
        await sleep(Math.min(pauseAfter(tries), 1_000));
      }
    }
  }

  /**
   * The events were there already. If another command left them, which the stream no longer remembers, the idempotency
   * key was used for two different commands.
   */
  private async acceptDuplicate(events: readonly StoredEvent[], lastRevision: number): Promise<void> {
    const fingerprints = new Map(events.map(({ eventId, metadata }) => [eventId, metadata.commandFingerprint]));
    for await (const page of this.store.readStream(this.stream, lastRevision - events.length + 1, lastRevision))
      for (const { eventId, metadata } of page)
        if (fingerprints.get(eventId) !== metadata.commandFingerprint) throw new EventIdTaken(this.stream);
    await this.folded.readTail();
  }

  private async retry(batch: Queued[]): Promise<void> {
    const now = Date.now();
    for (const { until, fail } of batch) if (until <= now) fail(new Contended(this.stream));
    const stillWaiting = batch.filter(({ until }) => until > now);
    if (stillWaiting.length === 0) return;
    try {
      await this.folded.readTail();
    } catch (error) {
      return stillWaiting.forEach(({ fail }) => fail(error));
    }
    // The log now ends later than `asOf`. Without it, the next batch asks for the end again.
    this.queue.unshift(...stillWaiting.map((queued) => ({ ...queued, asOf: undefined })));
  }

  /** After a failed batch, each task is tried separately, so that the fault of one does not affect the others. */
  private async runSeparately(batch: Queued[], error: unknown): Promise<void> {
    if (batch.length === 1) return batch[0]!.fail(error);
    for (const queued of batch) await this.runBatch([queued]);
  }
}
