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
import { chooseReader, findRequiredPosition } from './states/reader-as-of';
import { WritingTurn } from './writing-turn';

/** Something to decide on a stream. Its answer is final when the batch with its events is on disk. */
export interface Task<Answer> {
  /** The end of the log when the request began, if it is known. The decision is based on this or a later state. */
  readonly asOf?: Position | undefined;
  /** Loads the other streams that the decision looks up. It is called before each attempt, so that they are current. */
  prepare(log: StreamReader): Promise<void>;
  /**
   * Decides, and adds the resulting events to `pending`. If it returns `decideLater`, the events so far are written,
   * and the task is prepared and decided again.
   */
  decide(pending: PendingState): Answer | typeof decideLater;
}

/**
 * A task returns this to be decided in a later batch. It does so if more deadlines are due than fit in the present
 * batch, or if it has to load further streams first.
 */
export const decideLater = Symbol('decide later');

export interface TaskResult<Answer> {
  readonly answer: Answer;
  /** The append of the task's batch. It is undefined if the batch had no events. */
  readonly appended: AppendResult | undefined;
}

interface QueuedTask {
  readonly task: Task<unknown>;
  readonly asOf: Position | undefined;
  /** After this time, in milliseconds since 1970, a conflict makes the task fail. */
  readonly giveUpAt: number;
  resolve(result: TaskResult<unknown>): void;
  reject(error: unknown): void;
}

interface DecidedTask {
  readonly queued: QueuedTask;
  readonly answer: unknown;
}

const maxTasksPerBatch = 128;
/** How long a task is decided again after conflicts, and how long an unanswered append is sent again. */
const retryForMs = 15_000;
const longestPauseMs = 1_000;

/**
 * The queue of one stream. Waiting tasks are decided in order, and their events are appended as one batch. After a
 * conflict with another writer, the new events are read and the batch is decided again. These retries are limited by
 * time and not by number, so that hundreds of writers on several servers all get an answer.
 */
export class StreamActor {
  private queue: QueuedTask[] = [];
  private running = false;
  private readonly turn = new WritingTurn();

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

  /** Queues a task. Resolves when its events are on disk. */
  submit<Answer>(task: Task<Answer>): Promise<TaskResult<Answer>> {
    return new Promise((resolve, reject) => {
      this.queue.push({
        task,
        asOf: task.asOf,
        giveUpAt: Date.now() + retryForMs,
        // The queue holds tasks with all types of answers, but each task gets its own answer.
        resolve: (result) => resolve(result as TaskResult<Answer>),
        reject,
      });
      if (!this.running) void this.run();
    });
  }

  private async run(): Promise<void> {
    this.running = true;
    // The calling code goes on first, so that tasks which it submits at the same moment join the batch.
    await Promise.resolve();
    while (this.queue.length > 0) {
      const pauseMs = this.store.soleWriter ? 0 : this.turn.remainingPause(performance.now());
      if (pauseMs > 0) await sleep(pauseMs);
      await this.runBatch(this.queue.splice(0, maxTasksPerBatch));
      this.folded.saveSnapshotIfDue();
    }
    this.running = false;
    this.onIdle();
  }

  /** Reads, decides and appends a batch. If reading or deciding fails, each task is tried separately. */
  private async runBatch(batch: QueuedTask[]): Promise<void> {
    const beganAt = performance.now();
    // 1. Read the new events of this stream first, and then the streams that the tasks look up. Other servers may have
    // written to this stream. With this order, our events never rely on older lookups than their events did.
    try {
      const log = await chooseReader(this.store, findRequiredPosition(batch));
      await this.folded.refresh(log);
      // The lookups of other commands may read new events of this stream meanwhile. Then the tasks are prepared again.
      let preparedAtRevision: number;
      do {
        preparedAtRevision = this.folded.revision;
        await Promise.all(batch.map(({ task }) => task.prepare(log)));
      } while (this.folded.revision !== preparedAtRevision);
    } catch (error) {
      return this.runSeparately(batch, error);
    }

    // 2. Decide one task after the other, each on the state that the ones before it leave.
    const pending = new PendingState(this.folded, this.aggregate, this.eventParts);
    let decidedTasks: DecidedTask[];
    try {
      decidedTasks = decideInOrder(batch, pending);
    } catch (error) {
      return this.runSeparately(batch, error);
    }

    // 3. Append all events at once, and answer.
    try {
      const appended = pending.events.length > 0 ? await this.append(pending) : undefined;
      if (appended) this.turn.wrote(beganAt, performance.now());
      for (const { queued: queuedTask, answer } of decidedTasks) queuedTask.resolve({ answer, appended });
    } catch (error) {
      return this.handleFailedAppend(batch, error);
    }

    // 4. A task that returned `decideLater` and all tasks after it form the next batch.
    const undecidedTasks = batch.slice(decidedTasks.length);
    if (undecidedTasks.length > 0) await this.runBatch(undecidedTasks);
  }

  /**
   * Appends the events of a batch. While the log is unreachable or the outcome is unknown, the same bytes are sent
   * again. This is safe, since the store recognises events that it has already.
   * @throws OutcomeUnknown if an attempt may have been written and no later one settled that
   */
  private async append(pending: PendingState): Promise<AppendResult> {
    const append = { stream: this.stream, expected: this.folded.revision, events: pending.events };
    const giveUpAt = Date.now() + retryForMs;
    let unknownOutcome: OutcomeUnknown | undefined;
    for (let attempt = 1; ; attempt++) {
      try {
        const result = await this.store.append(append);
        if (result.duplicate) await this.acceptDuplicate(pending.events, result.revision);
        else this.folded.applyWritten(pending.events, pending.state);
        return result;
      } catch (error) {
        if (error instanceof RevisionConflict || error instanceof EventIdTaken) throw error;
        if (error instanceof OutcomeUnknown) unknownOutcome = error;
        const isWorthRepeating = unknownOutcome !== undefined || error instanceof LogUnreachable;
        const mustGiveUp = error instanceof LogStopped || Date.now() > giveUpAt;
        if (!isWorthRepeating || mustGiveUp) throw unknownOutcome ?? error;
        await sleep(Math.min(pauseAfter(attempt), longestPauseMs));
      }
    }
  }

  /**
   * Handles an append whose event ids the log already had. The stored events are folded instead of the pending ones,
   * since the bytes in the log count.
   * @throws EventIdTaken if the stored events come from a command with another input. That command had the same
   * idempotency key, but is too old for the stream to remember it.
   */
  private async acceptDuplicate(events: readonly StoredEvent[], lastRevision: number): Promise<void> {
    const fingerprints = new Map(events.map(({ eventId, metadata }) => [eventId, metadata.commandFingerprint]));
    const firstRevision = lastRevision - events.length + 1;
    for await (const page of this.store.readStream(this.stream, firstRevision, lastRevision)) {
      const hasOtherInput = page.some(
        ({ eventId, metadata }) => fingerprints.get(eventId) !== metadata.commandFingerprint,
      );
      if (hasOtherInput) throw new EventIdTaken(this.stream);
    }
    await this.folded.readNewEvents();
  }

  private async handleFailedAppend(batch: QueuedTask[], error: unknown): Promise<void> {
    if (error instanceof RevisionConflict) return this.queueAgainAfterConflict(batch);
    const mayConcernOneTask =
      error instanceof AppendTooLarge || error instanceof EventIdTaken || error instanceof NotReadableYet;
    if (mayConcernOneTask) return this.runSeparately(batch, error);
    // The events may have been written, so the stream is read again before the next decision.
    this.folded.markIncomplete();
    rejectAll(batch, error);
  }

  /** Reads what the other writer has appended, and puts the tasks that still have time at the front of the queue. */
  private async queueAgainAfterConflict(batch: QueuedTask[]): Promise<void> {
    const now = Date.now();
    const tasksToRetry: QueuedTask[] = [];
    for (const queuedTask of batch) {
      if (queuedTask.giveUpAt > now) tasksToRetry.push(queuedTask);
      else queuedTask.reject(new Contended(this.stream));
    }
    if (tasksToRetry.length === 0) return;
    try {
      await this.folded.readNewEvents();
    } catch (error) {
      return rejectAll(tasksToRetry, error);
    }
    // The log has grown beyond `asOf`. So `asOf` is cleared, and the next batch asks for the end of the log again.
    this.queue.unshift(...tasksToRetry.map((queuedTask) => ({ ...queuedTask, asOf: undefined })));
  }

  /** Tries each task of a failed batch separately, so that the fault of one does not affect the others. */
  private async runSeparately(batch: QueuedTask[], error: unknown): Promise<void> {
    if (batch.length === 1) return rejectAll(batch, error);
    for (const queuedTask of batch) await this.runBatch([queuedTask]);
  }
}

/** Decides the tasks of a batch, up to the first that has to be decided later. */
function decideInOrder(batch: readonly QueuedTask[], pending: PendingState): DecidedTask[] {
  const decidedTasks: DecidedTask[] = [];
  for (const queuedTask of batch) {
    const answer = queuedTask.task.decide(pending);
    if (answer === decideLater) break;
    decidedTasks.push({ queued: queuedTask, answer });
  }
  return decidedTasks;
}

function rejectAll(tasks: readonly QueuedTask[], error: unknown): void {
  for (const { reject } of tasks) reject(error);
}
