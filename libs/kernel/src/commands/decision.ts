// The contract between a command and an aggregate: a decision is computed from folded streams alone.
import type { TObject } from '@sinclair/typebox';
import type { Instant } from '../values/clock';
import type { Authority, DecidedEvent, DomainEvent, RecordedEvent, Refusal } from '../events/event';
import type { AssociationId, CommandId, PersonId, StreamId } from '../values/ids';
import type { JsonObject, JsonValue } from '../values/json';
import { commandRefusals, refusals } from './refusals';

/**
 * Everything that a decision may look at besides the folded streams. It has no access to a clock, random numbers or a
 * database.
 */
export interface Command<Data = JsonObject> {
  readonly type: string;
  readonly association: AssociationId;
  readonly id: CommandId;
  /** When the command is recorded. Deadlines are judged by this time. */
  readonly now: Instant;
  /** When it happened. Equals `now` unless somebody records something that happened earlier. */
  readonly occurredAt: Instant;
  readonly actor: PersonId;
  /** The person who recorded how the actor signs in; events record it too. */
  readonly signInBy?: PersonId;
  readonly onBehalfOf?: string;
  /**
   * Many decisions take two people: one proposes, and a second one approves or rejects. This is set while the rules are
   * asked whether the actor could be that second person. Taking one's own proposal back does not count as that.
   */
  readonly isSecond?: true;
  /** Only an audit sets this, to ask whether an earlier version of the rules allowed the command. */
  readonly formerRules?: number;
  readonly correlationId: string;
  readonly causationId: string;
  /** The event that the command follows from, if a process sends it. */
  readonly cause?: Cause;
  /** The paths of absent fields that keep their earlier value, such as "terms.packSize". See `addKeptValues`. */
  readonly keptFields?: readonly string[];
  readonly data: Data;
}

/** The event that a command follows from. */
export type Cause = Pick<RecordedEvent, 'eventId' | 'stream' | 'revision' | 'occurredAt' | 'recordedAt'>;

/**
 * The result of a command. A refused command may still leave events, such as an overdue deadline or a late bid.
 * `lookups` records other values that the decision used, such as a rate or the version of a rule.
 */
export interface Decision<E extends DomainEvent = DomainEvent> {
  readonly events: readonly DecidedEvent<E>[];
  readonly refusal?: Refusal;
  readonly lookups?: JsonObject;
}

export const accept = <E extends DomainEvent>(...events: readonly DecidedEvent<E>[]): Decision<E> => ({ events });

/** Makes a `decide` function that accepts a command and records its data in an event of this type. */
export const recordAs =
  <const Type extends string>(type: Type) =>
  <Data>({ data }: { readonly data: Data }) => ({ events: [{ type, data }] });

/** Like `recordAs`, for a command that creates something. The id of the new thing is recorded in `field`. */
export const recordWithId =
  <const Type extends string, const Field extends string, Id>(
    type: Type,
    field: Field,
    idFrom: (command: CommandId) => Id,
  ) =>
  <Data>({ id, data }: { readonly id: CommandId; readonly data: Data }) => ({
    events: [{ type, data: { [field]: idFrom(id), ...data } as Record<Field, Id> & Data }],
  });

export const refuse = (refusal: Refusal): Decision<never> => ({ events: [], refusal });

/** Another folded stream that the decision may read, with the revision at which it was read. */
export interface StreamState<State = unknown> extends Authority {
  readonly state: State;
}

/** A named rule. It returns a refusal, or undefined if the rule is met. */
export type Policy<Data, State, Lookups> = (
  command: Command<Data>,
  state: State,
  known: Lookups,
) => Refusal | undefined;

/** Turns the answer of a rule into a yes or no. Without it, `if (mayApprove(…))` would mean "if it is refused". */
export const isAllowed = (refusal: Refusal | undefined): boolean => refusal === undefined;

/** The refusal of the first rule that is not met. */
export function firstRefusal<Data, State, Lookups>(
  policies: readonly Policy<Data, State, Lookups>[],
  command: Command<Data>,
  state: State,
  known: Lookups,
): Refusal | undefined {
  for (const policy of policies) {
    const refusal = policy(command, state, known);
    if (refusal) return refusal;
  }
  return undefined;
}

/** A point in time that the stream must record as passed, even if nobody looks at it. */
export interface Deadline {
  readonly name: string;
  readonly due: Instant;
}

/**
 * What a command does, for people who use the API. This type forces the text to say whether a second person has to
 * approve, or why one person is enough. A command that the system sends begins with "The system", and the second
 * person's own step begins with "Another". `docs/reference/permissions.md` lists the answer for each command.
 */
export type CommandDescription =
  | `${'The system' | 'Another'} ${string}`
  | `${string} ${'Once another person' | 'once another person' | 'It takes two people' | 'One person is enough: '}${string}.`;

export interface CommandDefinition<
  Data = never,
  State = never,
  Lookups extends Record<string, StreamState> = never,
  E extends DomainEvent = DomainEvent,
> {
  readonly type: string;
  readonly description: string;
  /** The schema of the command's data. It is checked before all rules. */
  readonly input: TObject;
  /** Whether the command may name an earlier time at which it happened. */
  readonly mayBeRecordedLater?: true | undefined;
  /**
   * Fields that the server fills in, such as the present members. The mutation's input omits them. They are ignored
   * when a repeated command is compared with the first one. For that reason, a command that a process sends also lists
   * the fields that earlier releases did not send.
   */
  readonly foundByServer?: readonly string[] | undefined;
  /** Set if people send it only as a step of something else, such as deciding on a proposal. It has no mutation. */
  readonly isStep?: true | undefined;
  /** The commands by which a second person decides on this one. The catalogue lists them with it. */
  readonly steps?: readonly AnyCommandDefinition[];
  /** For a command with `steps`: returns a truthy value if it has to wait for the second person. */
  waitsIf?(state: State, command: Command<Data>, known: Lookups): unknown;
  /**
   * For a command that may wait for a second person: whether it replaces a waiting command of the same type and sender.
   * If this is absent, it replaces only a command with the same input.
   */
  readonly replacesWaiting?: ((waitingInput: JsonObject, input: JsonObject, waitingId: string) => boolean) | undefined;
  /** For a command that rejects a proposal: returns who made the waiting proposal. That person may reject it too. */
  readonly findProposer?: ((state: State, data: Data) => PersonId | undefined) | undefined;
  /** For a command that rejects a proposal: the type of the command that approves it, if both are declared together. */
  readonly approvedBy?: string | undefined;
  /** The stream that the command decides on. */
  stream(command: Command<Data>): StreamId;
  /** The party that the actor acts for, such as the enterprise of a delegate. Every event of the command records it. */
  onBehalfOf?(command: Command<Data>): string | undefined;
  /**
   * Other streams that the decision needs, by name. Their folded states and revisions arrive in `known`, and the events
   * record them as authority.
   */
  lookups?(command: Command<Data>): { readonly [Name in keyof Lookups]: StreamId };
  /**
   * Like `lookups`, for streams whose ids are found in the state, such as the price list of an order round. Either the
   * ids come from parts of the state that never change, or the decision must work without these streams. `data` is
   * absent where only the rules are checked. So only `decide` may rely on a stream whose id comes from `data`.
   */
  lookupsOf?:
    | ((state: State, association: AssociationId, data?: JsonObject) => Readonly<Record<string, StreamId>>)
    | undefined;
  /** For a command that restates something: returns its data with the earlier values of its `keptFields`. */
  readonly addKeptValues?: (command: Command<Data>, state: State, known: Lookups) => object;
  readonly policies: readonly Policy<Data, State, Lookups>[];
  decide(command: Command<Data>, state: State, known: Lookups): Decision<E>;
}

/** Defines a command and keeps its type parameters together. The aggregate lists the result. */
export const defineCommand = <Data, State, Lookups extends Record<string, StreamState>, E extends DomainEvent>(
  definition: CommandDefinition<Data, State, Lookups, E> & { readonly description: CommandDescription },
): CommandDefinition<Data, State, Lookups, E> => definition;

/** The definition of any command, for code that handles all commands alike, such as the executor. */
// eslint-disable-next-line @typescript-eslint/no-explicit-any -- it fits all types, which TypeScript can only write with any
export type AnyCommandDefinition = CommandDefinition<any, any, any, DomainEvent>;

/**
 * How a folded state is stored and read again, so that a long stream need not be read from its beginning. A snapshot is
 * only a shortcut: `fromJson` must give what the fold gives. Sealed values stay sealed in it, as they are in the log.
 */
export interface SnapshotForm<State> {
  /**
   * Must be raised whenever the shape of the state, its fold or an upcaster of its events changes. Snapshots of other
   * versions are ignored.
   */
  readonly version: number;
  toJson(state: State): JsonValue;
  /**
   * Must equal the stored state. Maps may come back in another order, so decisions must not depend on their order. May
   * throw when it can't read the snapshot: the stream is then folded from its beginning.
   */
  fromJson(json: JsonValue): State;
}

/**
 * One consistency boundary: how its stream folds, which commands it takes, and which deadlines change it without a
 * command.
 */
export interface Aggregate<State = unknown, E extends DomainEvent = DomainEvent> {
  /** The first part of the stream's name. */
  readonly category: string;
  readonly initial: State;
  /** Has one case per event and no default, so that a forgotten event does not compile. */
  evolve(state: State, event: RecordedEvent<E>): State;
  readonly commands: readonly AnyCommandDefinition[];
  /** The deadlines that are not recorded as passed yet. Called only where `passDeadline` is present too. */
  deadlines?(state: State): readonly Deadline[];
  /**
   * Returns the events that record a passed deadline and its direct consequences. `now` is the time of recording, which
   * may be long after the deadline. Periods that begin for somebody with these events are counted from `now`. Present
   * exactly when `deadlines` is.
   */
  passDeadline?(state: State, deadline: Deadline, now: Instant): readonly E[];
  /** After an event of one of these types, the stream never has a deadline again. Timers then need not fold it. */
  readonly deadlinesEndWith?: readonly string[];
  /** Present where a stream may grow so long that folding all of it would take noticeable time. */
  readonly snapshot?: SnapshotForm<State>;
  /**
   * Returns a state that takes less memory, and gives the same answers in every fold, decision and query. Caches call
   * it, since they keep states for long. An audit does not call it.
   */
  compact?(state: State, now: Instant): State;
}

// eslint-disable-next-line @typescript-eslint/no-explicit-any -- it fits all types, which TypeScript can only write with any
export type AnyAggregate = Aggregate<any, DomainEvent>;

const compactEvery = 100;

/** Returns the state that a cache should keep after an event. After every hundredth event, that state is compacted. */
export const compactedIfDue = (aggregate: AnyAggregate, state: unknown, event: RecordedEvent): unknown =>
  aggregate.compact && event.revision % compactEvery === 0 ? aggregate.compact(state, event.recordedAt) : state;

const refusal = refusals(commandRefusals);

/**
 * Decides on a command: the refusal of the first rule that is not met, or the command's events. The data has been
 * checked by then, and overdue deadlines have been recorded.
 */
export function decide(
  definition: AnyCommandDefinition,
  sentCommand: Command,
  state: unknown,
  known: Record<string, StreamState>,
): Decision {
  const data = sentCommand.keptFields && definition.addKeptValues?.(sentCommand, state, known);
  const command = data ? { ...sentCommand, data: data as JsonObject } : sentCommand;
  const ruleRefusal =
    command.occurredAt > command.now
      ? refusal('OCCURRED_IN_THE_FUTURE')
      : firstRefusal(definition.policies, command, state, known);
  return ruleRefusal ? refuse(ruleRefusal) : definition.decide(command, state, known);
}

/** Returns the earliest deadline that is due. Deadlines are recorded one at a time, since one may change others. */
export function nextDue({ deadlines }: AnyAggregate, state: unknown, now: Instant): Deadline | undefined {
  const dueDeadlines = (deadlines?.(state) ?? []).filter((deadline) => deadline.due <= now);
  return dueDeadlines.sort(byTimeThenName)[0];
}

function byTimeThenName(a: Deadline, b: Deadline): number {
  if (a.due !== b.due) return a.due < b.due ? -1 : 1;
  return a.name < b.name ? -1 : 1;
}
