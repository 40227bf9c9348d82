import { sha256 } from '@noble/hashes/sha2.js';
import { utf8ToBytes } from '@noble/hashes/utils.js';
import { commandId, deadlineEventId, EventRegistry, inputRefusals, instant } from '@jointly/kernel';
import { ifSet, nextDue, parseStreamId, systemActor } from '@jointly/kernel';
import type { AnyCommandDefinition, AssociationId, Command, CommandDefinition } from '@jointly/kernel';
import type { DomainEvent, EventMetadata, Instant, JsonObject, JsonValue, KeyedHash, NewFact } from '@jointly/kernel';
import type { PersonId, RecordedEvent, Refusal, StreamId, StreamState } from '@jointly/kernel';
import { allCommands, allEvents } from '../catalogue/catalogue';
import { calculateEndOfPause } from '../catalogue/closed';
import { translateToFacts } from '../catalogue/facts';
import { aggregateOf } from './aggregate-of';
import { givenCommand } from './given-commands';
import { decideOn } from './deciding';
import { printGolden } from './golden';
import { consequencesOf } from './consequences';
import { associationStream } from '../framework/streams';

/** The association and the person in most tests. */
export const testAssociation = 'reop' as AssociationId;
export const coordinator = 'person_coordinator' as PersonId;

/** The time at which every test story begins. */
export const morning: Instant = instant('2026-01-05T08:00:00Z');

/** Settings of a command that differ from the defaults. */
export interface Circumstances {
  readonly occurredAt?: Instant | undefined;
  readonly association?: AssociationId;
  /** The idempotency key. A command with the same key is the same command. */
  readonly key?: string;
  /** The event that the command follows from. */
  readonly cause?: RecordedEvent;
}

/** An event that a test adds. By default, the coordinator is its actor, and it happens now. */
export interface GivenEvent extends DomainEvent {
  readonly actor?: PersonId;
  readonly at?: Instant;
}

/** The result of a command. */
export interface Answer {
  readonly refusal: Refusal | undefined;
  /** The recorded events, including deadlines that were due before the command. */
  readonly events: readonly RecordedEvent[];
}

/** The id of something that a command created, such as `idIn(answer, 'offerId')`. */
export const idIn = ({ events }: Answer, field: string): string =>
  events.findLast(({ data }) => field in data)!.data[field] as string;

const registry = new EventRegistry(allEvents);

/**
 * A log and an executor in memory, for tests. It decides commands as the real executor does, and also carries out the
 * commands that follow from events. All methods are synchronous.
 */
export class World {
  /** The time zone in which a story founds its association. */
  timeZone = 'Africa/Addis_Ababa';
  readonly log: RecordedEvent[] = [];
  private readonly folded = new Map<StreamId, StreamState>();
  /** The states of an event's stream before and after the event. */
  private readonly states = new Map<RecordedEvent, readonly [before: unknown, after: unknown]>();
  /** The number of commands so far, from which their idempotency keys are made. */
  private commandCount = 0;
  /** The keys of commands that followed from events and recorded something. They are not carried out again. */
  private readonly carriedOutKeys = new Set<string>();

  /** @param cacheState returns what is kept of the state after an event. Tests of caches replace it. */
  constructor(
    public now: Instant = morning,
    private readonly cacheState = (state: unknown, _event: RecordedEvent): unknown => state,
  ) {}

  state<State>(stream: StreamId): State {
    return this.load(stream).state as State;
  }

  /** The facts that follow from these events. */
  facts(events: readonly RecordedEvent[] = this.log): NewFact[] {
    return events.flatMap((event) => {
      const [before, after] = this.states.get(event)!;
      const { timeZone } = this.state<{ timeZone?: string }>(associationStream(event.association));
      return translateToFacts(before, event, after, timeZone);
    });
  }

  /** Adds events to a stream without a decision. They pass an audit only after `withGivenCommands`. */
  tell(stream: StreamId, ...events: readonly GivenEvent[]): void {
    for (const { type, data, actor = coordinator, at = this.now } of events) {
      const revision = this.load(stream).revision + 1;
      const id = commandId(unkeyedHash, testAssociation, actor, stream, String(revision));
      const metadata = { actor, command: givenCommand, commandId: id };
      this.keep(happened(stream, revision, { type, data }, metadata, at));
    }
  }

  /** Makes a command that is sent now. */
  command(
    definition: AnyCommandDefinition,
    data: unknown,
    actor: PersonId,
    circumstances: Circumstances = {},
  ): Command {
    const { type, onBehalfOf } = definition;
    const {
      occurredAt = this.now,
      association = testAssociation,
      key = String(this.commandCount++),
      cause,
    } = circumstances;
    const id = commandId(unkeyedHash, association, actor, type, key);
    const causation = { correlationId: id, causationId: id };
    const metadata = { actor, ...causation, ...(cause && { cause }) };
    const command = { type, association, id, now: this.now, occurredAt, ...metadata, data: data as JsonObject };
    const party = onBehalfOf?.(command);
    return party === undefined ? command : { ...command, onBehalfOf: party };
  }

  /** Decides a command and carries out the commands that follow from its events. */
  ask<Data, State, Lookups extends Record<string, StreamState>, E extends DomainEvent>(
    definition: CommandDefinition<Data, State, Lookups, E>,
    data: Data,
    actor: PersonId,
    occurredAt?: Instant,
  ): Answer {
    const answer = this.decide(definition, this.command(definition, data, actor, { occurredAt }));
    this.settle(answer.events);
    return answer;
  }

  /** If the command only proposed a change, a treasurer approves it. The answer then has the events of that change. */
  approved(answer: Answer): Answer {
    const proposed = answer.events.find(({ type }) => type === 'ChangeProposed');
    if (!proposed) return answer;
    const { command, changeId, said, reason, ownFirmId } = proposed.data;
    const step = `Approve${ownFirmId ? 'OwnFirmChange' : (command as string)}`;
    const approval = allCommands.find(({ type }) => type === step)!;
    const details = ownFirmId ? { command } : reason && { reason };
    const input = { changeId, said, opened: proposed.data, ...details };
    for (const actor of ['person_treasurer', 'person_treasurer2'] as PersonId[]) {
      const { refusal, events } = this.ask(approval, input, actor);
      if (!refusal) return { refusal, events: events.filter(({ type }) => type !== 'ChangeApproved') };
    }
    throw new Error(`No treasurer can approve ${command as string}.`);
  }

  /** Records overdue deadlines, checks the command's rules, and appends its events. */
  decide(definition: AnyCommandDefinition, command: Command): Answer {
    const [malformed] = inputRefusals(definition.input, command.data);
    if (malformed) return { refusal: malformed, events: [] };
    const stream = definition.stream(command);
    const passed = this.passDeadlines(stream);
    const { events, refusal, lookups, authority } = decideOn(definition, command, (lookedUpStream) =>
      this.load(lookedUpStream),
    );
    const { actor, signInBy, onBehalfOf, id, occurredAt, cause } = command;
    const causation = cause && { causationId: cause.eventId };
    const party = onBehalfOf !== undefined && { onBehalfOf };
    const metadata = {
      actor,
      command: definition.type,
      commandId: id,
      authority,
      ...causation,
      ...party,
      ...(signInBy && { signInBy }),
    };
    const added = events.map((event) => {
      const origin = { ...metadata, ...ifSet({ lookups: event.lookups ?? lookups }) };
      return this.append(stream, event, origin, event.occurredAt ?? occurredAt);
    });
    if (added.length > 0) this.replaceBySnapshot(stream);
    return { refusal, events: [...passed, ...added] };
  }

  /** Records the deadlines of a stream that have passed. */
  tick(stream: StreamId): void {
    this.settle(this.passDeadlines(stream));
  }

  /** No deadline of the stream passes before this time. */
  protected findEndOfPause(stream: StreamId): Instant {
    const { association, category } = parseStreamId(stream);
    return calculateEndOfPause(category, this.state(associationStream(association))) ?? this.now;
  }

  private passDeadlines(stream: StreamId): RecordedEvent[] {
    const aggregate = aggregateOf(stream);
    const state = this.state(stream);
    const next = nextDue(aggregate, state, this.now);
    if (!next || this.findEndOfPause(stream) > this.now) return [];
    const events = aggregate.passDeadline!(state, next, this.now);
    if (events.length === 0) throw new Error(`Passing ${next.name} records nothing, so it would stay due for ever.`);
    const passed = events.map((event, index) => {
      const deadline = index === 0 ? next.name : `${next.name}#${index}`;
      return this.append(stream, event, { actor: systemActor, deadline }, next.due);
    });
    return [...passed, ...this.passDeadlines(stream)];
  }

  /** Lets all processes handle the whole log again, as after a restore. @returns the events that they add */
  startOver(): readonly RecordedEvent[] {
    const before = this.log.length;
    this.settle([...this.log]);
    return this.log.slice(before);
  }

  /** Carries out the commands that follow from these events, and those that follow from their events. */
  protected settle(events: readonly RecordedEvent[]): void {
    for (const event of events) this.carryOut(event, (next) => this.settle(next));
  }

  protected carryOut(cause: RecordedEvent, onRecorded: (events: readonly RecordedEvent[]) => void): void {
    for (const [index, { type, data }] of consequencesOf(cause, this.log).entries()) {
      const key = `${cause.eventId}:${index}`;
      if (this.carriedOutKeys.has(key)) continue;
      const definition = allCommands.find((candidate) => candidate.type === type)!;
      const { refusal, events } = this.decide(definition, this.command(definition, data, systemActor, { cause }));
      if (refusal) throw new Error(`${type} was refused: ${refusal.message}`);
      if (events.length > 0) this.carriedOutKeys.add(key);
      onRecorded(events);
    }
  }

  private append(stream: StreamId, event: DomainEvent, metadata: PartialMetadata, occurredAt: Instant): RecordedEvent {
    const next = happened(stream, this.load(stream).revision + 1, event, metadata, occurredAt);
    return this.keep({ ...next, recordedAt: this.now });
  }

  /** Checks an event, folds it into the state of its stream, and adds it to the log. */
  protected keep(event: RecordedEvent): RecordedEvent {
    registry.validate(event);
    const { stream, revision } = event;
    const aggregate = aggregateOf(stream);
    const before = this.state(stream);
    const after = this.cacheState(aggregate.evolve(before, event), event);
    this.folded.set(stream, { stream, revision, state: after });
    this.states.set(event, [before, after]);
    this.log.push(event);
    printGolden(event); // only if GOLDEN_EVENT names its type
    return event;
  }

  /** Replaces the state by its snapshot after every command. If a snapshot lacks something, a test fails. */
  private replaceBySnapshot(stream: StreamId): void {
    const { snapshot } = aggregateOf(stream);
    const { state, ...known } = this.load(stream);
    if (!snapshot) return;
    const taken = JSON.parse(JSON.stringify(snapshot.toJson(state))) as JsonValue;
    this.folded.set(stream, { ...known, state: snapshot.fromJson(taken) });
  }

  private load(stream: StreamId): StreamState {
    return this.folded.get(stream) ?? { stream, revision: -1, state: aggregateOf(stream).initial };
  }
}

/** A hash without a key, so that a test can know a command's id in advance. */
export const unkeyedHash: KeyedHash = (text) => sha256(utf8ToBytes(text));

type PartialMetadata = Partial<EventMetadata>;

/** Builds an event with the metadata that the log adds. Its personal fields are not encrypted. */
export function happened<E extends DomainEvent>(
  stream: StreamId,
  revision: number,
  event: E,
  metadata: PartialMetadata = {},
  at: Instant = morning,
): RecordedEvent<E> {
  // An event without a command counts as caused by a deadline, so it needs the name of one.
  const { deadline = `${event.type}#${revision}` } = metadata;
  const id = deadlineEventId(stream, deadline, at);
  const causation = { correlationId: id, causationId: id, ...(!metadata.commandId && { deadline }) };
  return {
    type: event.type,
    data: event.data,
    eventId: id,
    stream,
    association: parseStreamId(stream).association,
    revision,
    occurredAt: at,
    recordedAt: at,
    metadata: {
      actor: coordinator,
      authority: [],
      ...causation,
      clock: 'controlled',
      salt: 'c2FsdHNhbHRzYWx0c2FsdA',
      ...metadata,
    },
  } as RecordedEvent<E>;
}
