import {
  compactedIfDue,
  NamedError,
  orThrow,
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
import { hashEventLeaf, resume, type Resumed, type Snapshots } from './snapshots';

/** The store returned events with a missing or repeated revision, which must never happen. */
class BrokenStream extends NamedError {
  constructor(stream: StreamId, expected: number, actual: number) {
    super(`${stream} gave revision ${actual} where ${expected} was due.`);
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

/**
 * The state of a stream in memory: its events, as far as they were read, folded one by one with the aggregate's
 * `evolve`. It contains committed events only. A long stream is continued from a snapshot, and saves new snapshots.
 */
export class FoldedStream {
  state: unknown;
  revision = noStream;
  /** The time of the last event. It is empty for a new stream, and then sorts before every time. */
  lastRecordedAt = '' as Instant;
  private commandMemory = new CommandMemory();
  /** Whether the stream was read to its end. */
  private isComplete = false;
  /** This is set if both the aggregate and the installation use snapshots. */
  private readonly snapshots: Snapshots | undefined;
  private lastSnapshotRevision = noStream;
  /** The last event is only kept for snapshots. */
  private lastEvent: StoredEvent | undefined;
  private stateWeight: StateWeight | undefined;

  constructor(
    readonly stream: StreamId,
    private readonly aggregate: AnyAggregate,
    private readonly parts: FoldingParts,
  ) {
    this.state = aggregate.initial;
    this.snapshots = aggregate.snapshot ? parts.snapshots : undefined;
  }

  /** About how many bytes the state and the remembered commands take in memory. */
  get weight(): number {
    this.stateWeight = updatedWeight(this.stateWeight, this.revision, this.state);
    return this.stateWeight.bytes + this.commandMemory.weight;
  }

  /** The recent commands that have left events in the stream. */
  get commands(): Pick<CommandMemory, 'get'> {
    return this.commandMemory;
  }

  /**
   * Whether the state can be used without reading the log. That is so if the stream was read to its end, and no other
   * server writes to the log.
   * @param atLeast a revision that the caller has seen; the feed may deliver an event before its append is answered
   */
  isCurrent(atLeast = noStream): boolean {
    return this.isComplete && this.parts.store.soleWriter && this.revision >= atLeast;
  }

  /** Reads new events, unless the state is current. */
  async refresh(log: StreamReader, atLeast = noStream): Promise<void> {
    if (this.isCurrent(atLeast)) return;
    await this.readNewEvents(log);
    this.isComplete = true;
  }

  /** Makes the next `refresh` read the log. After a failed append, the stream may have more events than were read. */
  markIncomplete(): void {
    this.isComplete = false;
  }

  /** Reads and folds the events after `revision`. The first read begins at the snapshot, if there is one. */
  async readNewEvents(log: StreamReader = this.parts.store): Promise<void> {
    if (this.snapshots && this.revision === noStream) await this.loadSnapshot(this.snapshots, log);
    for await (const page of log.readStream(this.stream, this.revision + 1))
      for (const event of page) this.apply(event);
  }

  /** Folds one event. It is skipped if it was folded before, since a reader and a writer of the stream may overlap. */
  apply(event: StoredEvent): void {
    if (event.revision <= this.revision) return;
    if (event.revision !== this.revision + 1) throw new BrokenStream(this.stream, this.revision + 1, event.revision);
    // Upcasting converts an event of an older schema version to the present one.
    const upcastEvent = this.parts.registry.upcast(event);
    const nextState: unknown = this.aggregate.evolve(this.state, upcastEvent);
    // At regular revisions, an aggregate may compact its state, so that the state takes less memory.
    this.advanceTo(event, compactedIfDue(this.aggregate, nextState, upcastEvent));
  }

  /**
   * Takes over the events of an append without folding them again.
   * @param stateAfter the state after these events, which was computed while they were decided
   */
  applyWritten(events: readonly StoredEvent[], stateAfter: unknown): void {
    const followsDirectly = events[0]?.revision === this.revision + 1;
    if (!followsDirectly) {
      // A reader has folded some or all of them before the append was answered.
      for (const event of events) this.apply(event);
      return;
    }
    let compactedState = stateAfter;
    for (const event of events) compactedState = compactedIfDue(this.aggregate, compactedState, event);
    for (const event of events) this.advanceTo(event, compactedState);
  }

  private advanceTo(event: StoredEvent, state: unknown): void {
    this.state = state;
    this.commandMemory.remember(event);
    this.revision = event.revision;
    this.lastRecordedAt = event.recordedAt;
    if (this.snapshots) this.lastEvent = event;
  }

  /**
   * Saves a snapshot if there are enough new events. It is written in a later turn of the event loop, so that the
   * answers that are ready are sent first.
   */
  saveSnapshotIfDue(): void {
    const { snapshots, lastEvent } = this;
    const { snapshotEvery = defaultSnapshotEvery } = this.parts;
    if (!snapshots || !lastEvent) return;
    if (this.revision - this.lastSnapshotRevision < snapshotEvery) return;
    this.lastSnapshotRevision = this.revision;
    setImmediate(() => this.saveSnapshot(snapshots));
  }

  private saveSnapshot(snapshots: Snapshots): void {
    const { stream, revision, state, aggregate, lastEvent } = this;
    try {
      const { version, toJson } = orThrow(aggregate.snapshot, 'the snapshot form of an aggregate');
      const { records: commands, refusals } = this.commandMemory.pack();
      // `resume` compares this hash with the log, to see whether the log still holds the event.
      const leaf = hashEventLeaf(orThrow(lastEvent, 'the last event of a stream'));
      snapshots.write(stream, { version, revision, leaf, state: toJson(state), commands, refusals });
      this.lastSnapshotRevision = revision;
    } catch (error) {
      snapshots.report(stream, error);
    }
  }

  private async loadSnapshot(snapshots: Snapshots, log: StreamReader): Promise<void> {
    // `resume` returns the stream's snapshot only if the snapshot still matches the log.
    const resumed = await resume(snapshots, this.aggregate, this.stream, log);
    // Another call may have read further meanwhile, and the state never goes back.
    if (resumed && resumed.event.revision > this.revision) this.continueFrom(resumed);
  }

  private continueFrom({ state, event, snapshot }: Resumed): void {
    this.state = state;
    this.revision = event.revision;
    this.lastSnapshotRevision = event.revision;
    this.lastRecordedAt = event.recordedAt;
    this.lastEvent = event;
    this.commandMemory = new CommandMemory(new PackedCommands(snapshot.commands, snapshot.refusals));
  }
}
