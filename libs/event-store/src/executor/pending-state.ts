import {
  deadlineEventId,
  eventId,
  ifSet,
  latest,
  nextDue,
  orThrow,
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
  type Sealer,
  type StoredEvent,
  type StreamId,
  type StreamState,
} from '@jointly/kernel';
import type { FoldedStream } from './states/folded-stream';
import type { RememberedCommand } from './repeats/packed-commands';

/** What is needed to turn a domain event into a stored one. */
export interface EventParts {
  readonly registry: EventRegistry;
  readonly sealer: Sealer;
  readonly clock: ClockKind;
  /** Values that are added to `metadata.lookups` of every event. */
  readonly commonLookups?: JsonObject | undefined;
  /** Returns 16 random bytes as base64url. */
  salt(): string;
}

/**
 * A batch with this many events takes no more deadlines. After a long outage, more may be due than a store accepts in
 * one append.
 */
const eventLimitForDeadlines = 200;

/** An event that fits its schema, and whose personal fields are sealed, which means encrypted. */
type SealedEvent = Pick<StoredEvent, 'eventId' | 'type' | 'schemaVersion' | 'data'>;

/** When and why an event happened. */
interface Origin {
  readonly recordedAt: Instant;
  readonly occurredAt: Instant;
  readonly metadata: Omit<EventMetadata, 'clock' | 'salt'>;
}

/**
 * The state of a stream as if the current batch were appended already, so that later commands of the batch see the
 * effects of earlier ones. It is dropped if the append fails.
 */
export class PendingState {
  /** The events of the batch so far. */
  readonly events: StoredEvent[] = [];
  state: unknown;
  /** The commands that have added events to the batch. */
  private readonly commands = new Map<CommandId, RememberedCommand>();

  /** @param committed the stream as it is in the log, without the batch */
  constructor(
    private readonly committed: FoldedStream,
    private readonly aggregate: AnyAggregate,
    private readonly eventParts: EventParts,
  ) {
    this.state = committed.state;
  }

  get revision(): number {
    return this.committed.revision + this.events.length;
  }

  /** Returns the time at which the next event is recorded. A stream's time never goes back, even if the clock does. */
  recordingTime(clockTime: Instant): Instant {
    const lastRecordedAt = this.events.at(-1)?.recordedAt ?? this.committed.lastRecordedAt;
    return latest(clockTime, lastRecordedAt);
  }

  /** Finds a command with this id that has left events, in the batch or in the log. */
  findEarlierCommand(id: CommandId): RememberedCommand | undefined {
    return this.commands.get(id) ?? this.committed.commands.get(id);
  }

  /**
   * Adds the events of the deadlines that are due at `now`. It takes one deadline after another, since each may set or
   * clear others.
   * @returns false if the batch is full while deadlines are still due; the rest must wait for the next batch
   */
  addDueDeadlines(now: Instant): boolean {
    const { aggregate } = this;
    if (!aggregate.deadlines || !aggregate.passDeadline) return true;
    let deadline = nextDue(aggregate, this.state, now);
    while (deadline) {
      if (this.events.length >= eventLimitForDeadlines) return false;
      const events = aggregate.passDeadline(this.state, deadline, now);
      this.addDeadlineEvents(deadline, events, now);
      // Without this check, a faulty aggregate would keep the loop running for ever.
      const isStillDue = events.length === 0 || includesDeadline(aggregate.deadlines(this.state), deadline);
      if (isStillDue)
        throw new Error(`${this.committed.stream} does not record that its deadline ${deadline.name} passed.`);
      deadline = nextDue(aggregate, this.state, now);
    }
    return true;
  }

  /**
   * Adds the events of a decision. It also remembers the command with a fingerprint, which is a keyed hash of the
   * input, so that a repeat is recognised.
   * @param input the command's input as canonical JSON
   * @param known the states of the streams that the command looked up
   */
  addDecision(
    command: Command<JsonObject>,
    input: string,
    known: Record<string, StreamState>,
    decision: Decision,
  ): void {
    const { events, refusal } = decision;
    if (events.length === 0) return;
    const drafts = events.map((event, index) => ({ event, sealed: this.seal(event, eventId(command.id, index)) }));
    const sealedData = drafts.map(({ sealed }) => sealed.data);
    // The fingerprint is missing only if a key of the data was destroyed. These keys exist: they have just sealed it.
    const fingerprint = orThrow(this.eventParts.sealer.fingerprint(input, sealedData), 'the fingerprint of a command');
    const commandMetadata = buildCommandMetadata(command, decision, fingerprint);
    for (const { event, sealed } of drafts) {
      // An event relies on all looked-up streams, unless it names some of them.
      const { reliesOn = Object.keys(known), occurredAt = command.occurredAt, lookups } = event;
      const metadata = { ...commandMetadata, ...ifSet({ lookups }), authority: this.listAuthority(reliesOn, known) };
      this.addEvent(sealed, { recordedAt: command.now, occurredAt, metadata });
    }
    this.commands.set(command.id, { fingerprint, revision: this.revision, ...ifSet({ refusal }) });
  }

  private addDeadlineEvents({ name, due }: Deadline, events: readonly DomainEvent[], now: Instant): void {
    for (const [index, event] of events.entries()) {
      // An event's id follows from this name, so the events of one deadline are numbered: "closes", "closes#1", …
      const numberedName = index === 0 ? name : `${name}#${index}`;
      const id = deadlineEventId(this.committed.stream, numberedName, due);
      const metadata = {
        actor: systemActor,
        authority: [],
        deadline: numberedName,
        correlationId: id,
        causationId: id,
      };
      this.addEvent(this.seal(event, id), { recordedAt: now, occurredAt: due, metadata });
    }
  }

  /**
   * Lists an event's authority: the looked-up streams that it relies on, each once and with its revision. The event's
   * own stream is left out, since every decision relies on it.
   */
  private listAuthority(lookupNames: readonly string[], known: Record<string, StreamState>): Authority[] {
    const revisions = new Map<StreamId, number>();
    for (const name of lookupNames) {
      const { stream, revision } = orThrow(known[name], 'a lookup that an event relies on');
      if (stream !== this.committed.stream) revisions.set(stream, revision);
    }
    return [...revisions].map(([stream, revision]) => ({ stream, revision }));
  }

  /** Checks an event against its schema, and encrypts its personal fields. */
  private seal({ type, data }: DomainEvent, id: EventId): SealedEvent {
    const { registry, sealer } = this.eventParts;
    registry.validate({ type, data });
    const definition = registry.definition(type);
    const sealedData = sealer.seal(definition, data, { stream: this.committed.stream, eventId: id });
    return { eventId: id, type, schemaVersion: definition.version, data: sealedData };
  }

  /** Gives an event the next revision, and folds it into the state. */
  private addEvent(event: SealedEvent, { recordedAt, occurredAt, metadata }: Origin): void {
    const { clock, salt, commonLookups } = this.eventParts;
    const lookupsField = commonLookups && { lookups: { ...metadata.lookups, ...commonLookups } };
    const { stream } = this.committed;
    const storedEvent: StoredEvent = {
      eventId: event.eventId,
      type: event.type,
      schemaVersion: event.schemaVersion,
      data: event.data,
      stream,
      association: parseStreamId(stream).association,
      revision: this.revision + 1,
      occurredAt,
      recordedAt,
      metadata: { ...metadata, ...lookupsField, clock, salt: salt() },
    };
    this.state = this.aggregate.evolve(this.state, storedEvent);
    this.events.push(storedEvent);
  }
}

/** Builds the metadata that all events of a command share. */
function buildCommandMetadata(command: Command<JsonObject>, decision: Decision, fingerprint: string) {
  // A decision's `lookups` are values that it used, such as a rate. They are not the streams that it looked up.
  const { refusal, lookups } = decision;
  return {
    actor: command.actor,
    ...ifSet({ signInBy: command.signInBy, onBehalfOf: command.onBehalfOf, lookups }),
    command: command.type,
    commandId: command.id,
    commandFingerprint: fingerprint,
    ...ifSet({ refusal }),
    correlationId: command.correlationId,
    causationId: command.causationId,
  };
}

const includesDeadline = (deadlines: readonly Deadline[], { name, due }: Deadline): boolean =>
  deadlines.some((deadline) => deadline.name === name && deadline.due === due);
