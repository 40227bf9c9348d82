import {
  compactedIfDue,
  NamedError,
  updatedWeight,
  type AnyAggregate,
  type EventRegistry,
  type Instant,
  type StateWeight,
  type StoredEvent,
  type StreamId,
} from '@jointly/kernel';
import { noStream, type EventStore, type StreamReader } from '../../port';
import { CommandMemory } from '../repeats/command-memory';
import { PackedCommands } from '../repeats/packed-commands';
import { leafOf, resume, type Resumed, type Snapshots } from './snapshots';

/** The store returned events with a missing or repeated revision, which must never happen. */
class BrokenStream extends NamedError {
  constructor(stream: StreamId, expected: number, found: number) {
    super(`${stream} gave revision ${found} where ${expected} was due.`);
  }
}

/** What is needed to fold streams. */
export interface FoldingParts {
  readonly registry: EventRegistry;
  readonly store: EventStore;
  readonly snapshots?: Snapshots;
  /** The number of events between two snapshots of a stream. */
  readonly snapshotEvery?: number;
}

const defaultSnapshotEvery = 1_000;

/** The state of a stream as far as it was read. It contains committed events only. */
export class FoldedStream {
  state: unknown;
  revision = noStream;
  lastRecordedAt = '' as Instant;
  private memory = new CommandMemory();
  /** Whether all events that the stream had were read. */
  private complete = false;
  /** Present if both the aggregate and the installation use snapshots. */
  private readonly snapshots: Snapshots | undefined;
  private snapshotAt = noStream;
  private last: StoredEvent | undefined;
  private stateWeight: StateWeight | undefined;

  constructor(
    readonly stream: StreamId,
    private readonly aggregate: AnyAggregate,
    private readonly parts: FoldingParts,
  ) {
    this.state = aggregate.initial;
    this.snapshots = aggregate.snapshot && parts.snapshots;
  }

  /** About how many bytes it takes in memory. */
  get weight(): number {
    this.stateWeight = updatedWeight(this.stateWeight, this.revision, this.state);
    return this.stateWeight.bytes + this.memory.weight;
  }

  /** The commands with events in the stream. */
  get commands(): Pick<CommandMemory, 'get'> {
    return this.memory;
  }

  /**
   * If nobody else can write, nothing needs to be read again, with one exception: a reader of the feed may have seen an
   * event whose append is not acknowledged yet. `atLeast` is the revision of that event.
   */
  isCurrent(atLeast = noStream): boolean {
    return this.complete && this.parts.store.soleWriter && this.revision >= atLeast;
  }

  /** Reads new events. */
  async refresh(log: StreamReader, atLeast = noStream): Promise<void> {
    if (this.isCurrent(atLeast)) return;
    await this.readTail(log);
    this.complete = true;
  }

  /** Called after an append with an unknown outcome, since the stream may have more events than were read. */
  markIncomplete(): void {
    this.complete = false;
  }

  async readTail(log: StreamReader = this.parts.store): Promise<void> {
    if (this.snapshots && this.revision === noStream) await this.resume(this.snapshots, log);
    for await (const page of log.readStream(this.stream, this.revision + 1))
      for (const event of page) this.apply(event);
  }

  /** Events that were applied before are skipped, since a reader and a writer of the stream may overlap. */
  apply(event: StoredEvent): void {
    if (event.revision <= this.revision) return;
    if (event.revision !== this.revision + 1) throw new BrokenStream(this.stream, this.revision + 1, event.revision);
    const happened = this.parts.registry.upcast(event);
    this.moveTo(event, compactedIfDue(this.aggregate, this.aggregate.evolve(this.state, happened), happened));
  }

  /** Applies the events of an append. `state` is the one after them, which the decision has computed already. */
  applyWritten(events: readonly StoredEvent[], state: unknown): void {
    // A reader may have applied them before the append was answered.
    if (events[0]?.revision !== this.revision + 1) return events.forEach((event) => this.apply(event));
    const compactedState = events.reduce((after, event) => compactedIfDue(this.aggregate, after, event), state);
    for (const event of events) this.moveTo(event, compactedState);
  }

  private moveTo(event: StoredEvent, state: unknown): void {
    this.state = state;
    this.memory.remember(event);
    this.revision = event.revision;
    this.lastRecordedAt = event.recordedAt;
    if (this.snapshots) this.last = event;
  }

  /**
   * Called when nobody waits for this stream. Stores a snapshot if there are enough new events, after the last answer
   * was sent.
   */
  saveSnapshotIfDue(): void {
    const { snapshots, last } = this;
    const { snapshotEvery = defaultSnapshotEvery } = this.parts;
    if (!snapshots || !last || this.revision - this.snapshotAt < snapshotEvery) return;
    this.snapshotAt = this.revision;
    setImmediate(() => this.saveSnapshot(snapshots));
  }

  private saveSnapshot(snapshots: Snapshots): void {
    const { stream, revision, state, aggregate, last } = this;
    try {
      const { version, toJson } = aggregate.snapshot!;
      const { records: commands, refusals } = this.memory.pack();
      // By the leaf, `resume` sees whether the log still holds this event.
      snapshots.write(stream, { version, revision, leaf: leafOf(last!), state: toJson(state), commands, refusals });
      this.snapshotAt = revision;
    } catch (error) {
      snapshots.report(stream, error);
    }
  }

  private async resume(snapshots: Snapshots, log: StreamReader): Promise<void> {
    const resumed = await resume(snapshots, this.aggregate, this.stream, log);
    // Another call may have read further meanwhile, and the state never goes back.
    if (resumed && resumed.event.revision > this.revision) this.continueFrom(resumed);
  }

  private continueFrom({ state, event, snapshot }: Resumed): void {
    this.state = state;
    this.revision = this.snapshotAt = event.revision;
    this.lastRecordedAt = event.recordedAt;
    this.last = event;
    this.memory = new CommandMemory(new PackedCommands(snapshot.commands, snapshot.refusals));
  }
}
