import { omit } from 'es-toolkit';
import { orThrow, type EventRegistry, type RecordedEvent, type StoredEvent } from '@jointly/kernel';
import {
  retryTransientFaults,
  type EventFeed,
  type FeedBatch,
  type Position,
  type SequencedEvent,
  type Status,
} from '@jointly/event-store';
import { Parking } from './parking';
import type { Process } from './process';
import type { Parked, ProcessDatabase } from './process-database';
import { groupByCommands, tryUpcast, type ReadBatch } from './read-events';

/** The status of one process, as the health page shows it. */
export interface ProcessStatus extends Omit<Status, 'state'> {
  readonly name: string;
  /** `parked` when some streams wait for an operator while the others go on. */
  readonly state: Status['state'] | 'parked';
  /** The position up to which everything is done. */
  readonly position: Position;
}

/**
 * Runs one process over the feed. An event that can't be handled is parked: it is stored and tried again later. It
 * holds back the later events of its own stream only.
 */
export class Follower {
  /** The position up to which everything is done. */
  position: Position = 0n;
  private lastHandled: SequencedEvent | undefined;
  private readonly parking: Parking;
  /**
   * Whether all parked events were tried again since this process last caught up with the log. After that, they are
   * tried whenever something happens in their association.
   */
  private hasRetriedParked = false;
  private caughtUp = false;
  private failure: { readonly state: 'retrying' | 'stopped'; readonly error: string } | undefined;

  constructor(
    readonly process: Process,
    private readonly database: ProcessDatabase,
    private readonly registry: EventRegistry,
    private readonly feed: EventFeed,
    private readonly onFault: (status: ProcessStatus, error: unknown) => void,
  ) {
    this.parking = new Parking(nameCheckpoint(process), database);
  }

  /**
   * Continues after the checkpoint. If the log is another one, or was restored to an earlier point, everything is
   * handled again: receivers recognise what they have already done, and repeat only what the log has lost.
   */
  async resume(): Promise<void> {
    const checkpoint = this.database.checkpoint(nameCheckpoint(this.process));
    const { logId, restoreEpoch } = this.feed.identity;
    const isThisLog = checkpoint?.logId === logId && checkpoint.restoreEpoch === restoreEpoch;
    const isCheckpointValid = isThisLog && (await this.feed.eventAt(checkpoint.position)) === checkpoint.eventId;
    if (isCheckpointValid) this.position = checkpoint.position;
    else this.parking.clear();
  }

  get status(): ProcessStatus {
    const progress = { name: this.process.name, position: this.position };
    if (this.failure) return { ...progress, ...this.failure };
    const error = this.parking.reason;
    if (error !== undefined) return { ...progress, state: 'parked', error };
    return { ...progress, state: this.caughtUp ? 'running' : 'catching-up' };
  }

  get stopped(): boolean {
    return this.failure?.state === 'stopped';
  }

  /** Handles a batch. When all processes have done so, their checkpoints are saved, and `finish` is called. */
  async apply(batch: ReadBatch, signal: AbortSignal): Promise<void> {
    try {
      await this.retryParked(batch, signal);
      await this.handleInOrder(batch, signal);
      if (this.process.flush) await this.retryUntilDone(() => this.process.flush?.(batch), signal);
    } catch (error) {
      // A process that is stopped in the middle of a batch has no checkpoint after it, and repeats it at the next
      // start.
      if (!signal.aborted && !isAbort(error)) this.fail(error);
    }
  }

  saveCheckpoint(): void {
    if (!this.lastHandled || this.process.hasPostponedWork) return;
    const { position, eventId } = this.lastHandled;
    const { logId, restoreEpoch } = this.feed.identity;
    this.database.saveCheckpoint(nameCheckpoint(this.process), { logId, restoreEpoch, position, eventId });
  }

  finish({ through, caughtUp }: FeedBatch): void {
    // The log was read up to `through`, which may be after the last event.
    if (through > this.position) this.position = through;
    this.caughtUp ||= caughtUp;
    this.failure = undefined;
  }

  /** Ends this process until the next start, which repeats everything since the last checkpoint. */
  fail(error: unknown): void {
    this.failure = { state: 'stopped', error: error instanceof Error ? error.message : String(error) };
    this.onFault(this.status, error);
  }

  /** The log is unreachable. The status says so until the next batch is done. */
  reportRetry({ message }: Error): void {
    this.failure = { state: 'retrying', error: message };
  }

  private async handleInOrder({ events, upcastEvents }: ReadBatch, signal: AbortSignal): Promise<void> {
    const lastEvent = events.at(-1);
    if (!lastEvent || lastEvent.position <= this.position) return;
    const relevantEvents = events.filter(
      ({ position }, index) => position > this.position && !this.isIgnored(upcastEvents[index] ?? null),
    );
    // A group has at most one command's events for each stream. Its events are handled concurrently.
    for (const group of groupByCommands(relevantEvents)) {
      if (signal.aborted) return;
      const handlings: Promise<void>[] = [];
      for (const event of group) if (!this.tryNote(event)) handlings.push(this.handle(event, signal));
      if (handlings.length > 0) await Promise.all(handlings);
      this.lastHandled = orThrow(group.at(-1), 'the last event of a group');
      this.position = this.lastHandled.position;
    }
    if (!signal.aborted) this.lastHandled = lastEvent;
  }

  /**
   * Offers the event to `note`, a shortcut for what is only kept in memory. Returns whether `handle` can be skipped.
   */
  private tryNote(event: StoredEvent): boolean {
    if (!this.process.note || this.parking.has(event.stream)) return false;
    const upcast = tryUpcast(event, this.registry);
    return upcast !== null && this.process.note(upcast);
  }

  /** Whether the process skips the event. An event that this build can't read is not skipped, so `handle` parks it. */
  private isIgnored(upcast: RecordedEvent | null): boolean {
    try {
      return upcast !== null && (this.process.ignores?.(upcast) ?? false);
    } catch {
      return false;
    }
  }

  private async handle(event: SequencedEvent, signal: AbortSignal): Promise<void> {
    const park = (error: string): Promise<void> =>
      this.retryUntilDone(() => this.parking.park(omit(event, ['position']), error), signal);
    if (this.parking.has(event.stream)) {
      await park('It comes after an event that could not be handled.');
      return;
    }
    const fault = await this.handleOnce(event, signal);
    if (!fault) return;
    await park(fault.message);
    this.onFault(this.status, fault);
  }

  /**
   * Continues each parked stream from the event where it stopped, until an event fails again. While a long log is read
   * from its beginning, the retries wait until the end of the log is reached.
   */
  private async retryParked({ events, caughtUp }: FeedBatch, signal: AbortSignal): Promise<void> {
    if (!caughtUp) {
      this.hasRetriedParked = false;
      return;
    }
    const changedAssociations = new Set(events.map(({ association }) => association));
    const shouldRetry = ([first]: readonly Parked[]): boolean => {
      if (!this.hasRetriedParked) return true;
      const { association } = orThrow(first, 'the first parked event of a stream').event;
      return changedAssociations.has(association);
    };
    const streamsToRetry = this.parking.all.filter(shouldRetry);
    for (const eventsOfStream of streamsToRetry) {
      for (const parked of eventsOfStream) {
        // An event that was parked because an older build could not read it may be one that this process ignores.
        const isIgnored = this.isIgnored(tryUpcast(parked.event, this.registry));
        const fault = isIgnored ? undefined : await this.handleOnce(parked.event, signal);
        if (fault) break;
        await this.retryUntilDone(() => this.parking.release(parked), signal);
      }
    }
    this.hasRetriedParked = true;
  }

  /** Lets the process handle an event, with retries after temporary faults. Returns any other error as a value. */
  private async handleOnce(event: StoredEvent, signal: AbortSignal): Promise<Error | undefined> {
    try {
      const upcastEvent = this.registry.upcast(event);
      await this.retryUntilDone(() => this.process.handle(upcastEvent), signal);
      return undefined;
    } catch (error) {
      if (signal.aborted || isAbort(error)) throw error;
      return error instanceof Error ? error : new Error(String(error));
    }
  }

  private async retryUntilDone(work: () => Promise<void> | void, signal: AbortSignal): Promise<void> {
    await retryTransientFaults(work, signal, (error) => this.reportRetry(error));
    this.failure = undefined;
  }
}

const isAbort = (error: unknown): boolean =>
  typeof error === 'object' && error !== null && 'name' in error && error.name === 'AbortError';

/**
 * The name under which a process stores how far it has read. A new name makes it read the whole log again.
 * `record-settlement` needs that, since release 0.6 did not pass members' objections on to their accounts.
 */
export const nameCheckpoint = ({ name }: Process): string => (name === 'record-settlement' ? `${name} 2` : name);
