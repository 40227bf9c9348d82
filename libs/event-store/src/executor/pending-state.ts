import {
  eventId,
  deadlineEventId,
  ifSet,
  latest,
  nextDue,
  parseStreamId,
  systemActor,
  type AnyAggregate,
  type Authority,
  type ClockKind,
  type Command,
  type CommandId,
  type Deadline,
  type Decision,
  type DomainEvent,
  type EventId,
  type EventMetadata,
  type EventRegistry,
  type Instant,
  type JsonObject,
  type StreamState,
  type Sealer,
  type StoredEvent,
} from '@jointly/kernel';
import type { FoldedStream } from './states/folded-stream';
import type { RememberedCommand } from './repeats/packed-commands';

/** What is needed to make a domain event storable. */
export interface EventParts {
  readonly registry: EventRegistry;
  readonly sealer: Sealer;
  readonly clock: ClockKind;
  /** 16 random bytes, base64url. */
  salt(): string;
}

/**
 * With this number of events, a batch takes no more deadlines. After a long outage, more may be due than a store
 * accepts in one append.
 */
const mostBeforeDeadlines = 200;

type MetadataCore = Omit<EventMetadata, 'clock' | 'salt'>;
type Sealed = Pick<StoredEvent, 'eventId' | 'type' | 'schemaVersion' | 'data'>;

/**
 * The state of a stream as if the current batch were appended already, so that later commands of the batch see the
 * effects of earlier ones. It is dropped if the append fails.
 */
export class PendingState {
  readonly events: StoredEvent[] = [];
  state: unknown;
  private readonly commands = new Map<CommandId, RememberedCommand>();

  constructor(
    private readonly base: FoldedStream,
    private readonly aggregate: AnyAggregate,
    private readonly eventParts: EventParts,
  ) {
    this.state = base.state;
  }

  get revision(): number {
    return this.base.revision + this.events.length;
  }

  /** The time of a stream never goes back, even if the clock does. */
  timeFor(now: Instant): Instant {
    return latest(now, this.events.at(-1)?.recordedAt ?? this.base.lastRecordedAt);
  }

  rememberedCommand(id: CommandId): RememberedCommand | undefined {
    return this.commands.get(id) ?? this.base.commands.get(id);
  }

  /**
   * Records the deadlines that are due at `now`, one after another, since each may set or clear others. Returns false
   * if one append can't hold them and the command's events. The command is then decided after they are written.
   */
  passDeadlines(now: Instant): boolean {
    const { aggregate } = this;
    if (!aggregate.deadlines || !aggregate.passDeadline) return true;
    for (let next = nextDue(aggregate, this.state, now); next; next = nextDue(aggregate, this.state, now)) {
      const before = this.events.length;
      if (before >= mostBeforeDeadlines) return false;
      for (const [index, event] of aggregate.passDeadline(this.state, next, now).entries()) {
        const deadline = index === 0 ? next.name : `${next.name}#${index}`;
        const id = deadlineEventId(this.base.stream, deadline, next.due);
        this.add(this.seal(event, id), now, next.due, deadlineMetadata(id, deadline));
      }
      if (this.events.length === before || this.stillPending(next))
        throw new Error(`${this.base.stream} does not record that its deadline ${next.name} passed.`);
    }
    return true;
  }

  /**
   * Adds the events of a decision.
   * @param input the command's input in canonical JSON
   */
  accept(command: Command<JsonObject>, input: string, known: Record<string, StreamState>, decision: Decision): void {
    // `lookups` are other values that the decision used, such as a rate. The streams that it looked up are in `known`.
    const { events, refusal, lookups } = decision;
    if (events.length === 0) return;
    const sealedEvents = events.map((event, index) => this.seal(event, eventId(command.id, index)));
    const recordedData = sealedEvents.map(({ data }) => data);
    // The fingerprint is defined, since the keys that it depends on have just sealed the data.
    const fingerprint = this.eventParts.sealer.fingerprint(input, recordedData)!;
    const metadata = {
      actor: command.actor,
      ...ifSet({ signInBy: command.signInBy, onBehalfOf: command.onBehalfOf, lookups }),
      command: command.type,
      commandId: command.id,
      commandFingerprint: fingerprint,
      ...ifSet({ refusal }),
      correlationId: command.correlationId,
      causationId: command.causationId,
    };
    for (const [index, { reliesOn = Object.keys(known), occurredAt = command.occurredAt }] of events.entries()) {
      const authority = this.authorityOf(reliesOn.map((name) => known[name]!));
      this.add(sealedEvents[index]!, command.now, occurredAt, { ...metadata, authority });
    }
    this.commands.set(command.id, { fingerprint, revision: this.revision, ...ifSet({ refusal }) });
  }

  /**
   * The looked-up streams that an event relies on, with their revisions. Each is listed once. The event's own stream is
   * left out, since every decision relies on it.
   */
  private authorityOf(known: readonly StreamState[]): Authority[] {
    const revisions = new Map(known.map(({ stream, revision }) => [stream, revision]));
    revisions.delete(this.base.stream);
    return [...revisions].map(([stream, revision]) => ({ stream, revision }));
  }

  private seal({ type, data }: DomainEvent, id: EventId): Sealed {
    const { registry, sealer } = this.eventParts;
    registry.validate({ type, data });
    const definition = registry.definition(type);
    const sealedData = sealer.seal(definition, data, { stream: this.base.stream, eventId: id });
    return { eventId: id, type, schemaVersion: definition.version, data: sealedData };
  }

  private add(
    { eventId: id, type, schemaVersion, data }: Sealed,
    recordedAt: Instant,
    occurredAt: Instant,
    core: MetadataCore,
  ): void {
    const { clock, salt } = this.eventParts;
    const { stream } = this.base;
    const stored: StoredEvent = {
      eventId: id,
      type,
      schemaVersion,
      data,
      stream,
      association: parseStreamId(stream).association,
      revision: this.revision + 1,
      occurredAt,
      recordedAt,
      metadata: { ...core, clock, salt: salt() },
    };
    this.state = this.aggregate.evolve(this.state, stored);
    this.events.push(stored);
  }

  private stillPending(passed: Deadline): boolean {
    return this.aggregate.deadlines!(this.state).some(({ name, due }) => name === passed.name && due === passed.due);
  }
}

const deadlineMetadata = (id: EventId, deadline: string): MetadataCore => ({
  actor: systemActor,
  authority: [],
  deadline,
  correlationId: id,
  causationId: id,
});
