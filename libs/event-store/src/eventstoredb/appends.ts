import { readLeafBody } from '@jointly/kernel';
import { queueBytes } from '../append-size';
import { LogStopped, OutcomeUnknown, Overloaded, RevisionConflict } from '../errors';
import type { Append, AppendResult, Position } from '../port';
import { record, type RecordedAppend } from '../record';
import type { ClientThread } from './client-thread';
import { CallFailed } from './errors';
import type { EventStoreDbOptions } from './options';
import { retryCall, type Patience } from './retry-call';
import { Repeats } from './repeats';

/** Writes appends to EventStoreDB, a limited number at a time. Each is repeated until its outcome is known. */
export class Appends {
  private readonly repeats: Repeats;
  private readonly inFlight = new Set<Promise<AppendResult>>();
  private inFlightBytes = 0;
  private closed = false;

  /** @param head the current head of the log */
  constructor(
    head: Position,
    private readonly client: ClientThread,
    private readonly limits: Patience & Required<Pick<EventStoreDbOptions, 'queueLimit'>>,
  ) {
    this.repeats = new Repeats(head);
  }

  /** See `EventStore.append`. */
  async append(append: Append): Promise<AppendResult> {
    if (this.closed) throw new LogStopped('it was closed');
    // This server reads from a local copy of the log. If that copy has stopped, the server could not read the new
    // events, and the command may have been decided on wrong data.
    if (this.client.status.state === 'stopped') throw new LogStopped('this server’s copy of it has stopped');
    if (this.inFlight.size >= this.limits.queueLimit || this.inFlightBytes >= queueBytes) throw new Overloaded();
    const recordedAppend = record(append);
    const result = this.write(recordedAppend, this.repeats.mark());
    this.inFlight.add(result);
    this.inFlightBytes += recordedAppend.bytes;
    return result.finally(() => {
      this.inFlight.delete(result);
      this.inFlightBytes -= recordedAppend.bytes;
    });
  }

  /** Accepts no more appends, and waits for the pending ones. */
  async close(): Promise<void> {
    this.closed = true;
    await Promise.allSettled(this.inFlight);
  }

  /**
   * Sends the append until the database answers, or the time is over.
   * @param newestKnownPosition as of the request of the append; an answer up to it belongs to a repeat
   */
  private async write(append: RecordedAppend, newestKnownPosition: Position): Promise<AppendResult> {
    let mayBeWritten = false;
    const onNoAnswer = (): void => {
      mayBeWritten = true;
    };
    try {
      return await retryCall(this.limits, () => this.attempt(append, newestKnownPosition, onNoAnswer));
    } catch (fault) {
      // `LogStopped` can mean that the database has lost events. They may be recovered, and an unanswered attempt of
      // this append may be among them.
      const isUnknown = fault instanceof CallFailed || (mayBeWritten && fault instanceof LogStopped);
      throw isUnknown ? new OutcomeUnknown(append.stream, fault) : fault;
    }
  }

  /**
   * Sends an append once. After a conflict or a missing answer, it reads the stream: the events may have been written
   * by this attempt or an earlier one, whose answer was lost.
   */
  private async attempt(
    append: RecordedAppend,
    newestKnownPosition: Position,
    onNoAnswer: () => void,
  ): Promise<AppendResult> {
    const { stream, expected, bodies } = append;
    const answer = await this.client.ask('append', { stream, expected, bodies }).catch((fault: Error) => fault);
    if (answer instanceof Error) {
      if (!(answer instanceof CallFailed)) throw answer;
      onNoAnswer();
      const earlierResult = await this.findEarlierResult(append);
      if (earlierResult) return earlierResult;
      throw answer;
    }
    if (answer.is === 'wrong version') {
      const earlierResult = await this.findEarlierResult(append);
      if (earlierResult) return earlierResult;
      throw new RevisionConflict(stream, expected, answer.actual);
    }
    const { revision, position } = answer;
    return { revision, position, duplicate: this.repeats.isRepeat(position, newestKnownPosition) };
  }

  /**
   * Looks at the revisions that the append was meant for. Returns its result if they hold these very events, or
   * undefined if they are free.
   * @throws RevisionConflict when they hold other events
   */
  private async findEarlierResult({ stream, expected, eventIds }: RecordedAppend): Promise<AppendResult | undefined> {
    const bodies = await this.client.ask('readStream', stream, expected + 1, eventIds.length);
    const existingEvents = bodies.map(readLeafBody);
    const lastEvent = existingEvents.at(-1);
    if (!lastEvent) return undefined;
    const areSameEvents = eventIds.every((id, index) => existingEvents[index]?.eventId === id);
    if (!areSameEvents) throw new RevisionConflict(stream, expected, lastEvent.revision);
    // Reading one stream gives no positions. `found` returns the head of the log, which can't be before the event.
    const position = await this.client.ask('found', stream, lastEvent.revision);
    return { revision: lastEvent.revision, position, duplicate: true };
  }
}
