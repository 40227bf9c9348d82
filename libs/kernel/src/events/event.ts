import { Type, type Static, type TObject, type TProperties, type TSchema } from '@sinclair/typebox';
import type { ClockKind, Instant } from '../values/clock';
import type { AssociationId, CommandId, EventId, PersonId, StreamId } from '../values/ids';
import type { JsonObject } from '../values/json';
import type { Figure, Remedy } from '../commands/remedy';

/** A folded stream that a decision relied on, with the revision at which it was read. */
export interface Authority {
  readonly stream: StreamId;
  readonly revision: number;
}

/** Why a command was refused. The person gets it as an answer; the log keeps it if the refused command left events. */
export interface Refusal {
  readonly code: string;
  /** One sentence for the person: what happened and what to do. Never contains personal data. */
  readonly message: string;
  /** The input field that the refusal is about, named as in the API. */
  readonly field?: string;
  /** The figures in the message, by name. Never contains what another party does or pays. */
  readonly values?: Readonly<Record<string, Figure>>;
  readonly remedy: Remedy;
}

export interface EventMetadata {
  readonly actor: PersonId;
  /**
   * The person who recorded how the actor signs in, and who could therefore have signed in as the actor. Absent where
   * nobody signed in.
   */
  readonly signInBy?: PersonId;
  /**
   * The party that the actor acted for, where the actor is a delegate, a leader or somebody who records on behalf of
   * others.
   */
  readonly onBehalfOf?: string;
  /** Lists each stream once. The event's own stream is left out, since every decision relies on it. */
  readonly authority: readonly Authority[];
  /** Other values that the decision used, such as a rate or the version of a rule. */
  readonly lookups?: JsonObject;
  /**
   * The type of the command that led to the event. The actor was allowed to act by the rules of this command. Present
   * together with `commandId`.
   */
  readonly command?: string;
  /** Absent on events that follow from no command, such as a deadline that passed. */
  readonly commandId?: CommandId;
  /** A keyed hash of the command's input. It shows whether a repeated command has the same input. */
  readonly commandFingerprint?: string;
  /** The name of the deadline that passed, on events that follow from no command. The event's id is derived from it. */
  readonly deadline?: string;
  /** Present on every event that a refused command left. */
  readonly refusal?: Refusal;
  /** All events that follow from one request have the same correlation id. */
  readonly correlationId: string;
  /** The id of the event that caused this one. Otherwise it is the command's id, or else this event's own id. */
  readonly causationId: string;
  readonly clock: ClockKind;
  /** 16 random bytes as base64url. Without them, the hash of an event could be found by guessing its content. */
  readonly salt: string;
}

/** What happened, in the terms of the domain. */
export interface DomainEvent<Type extends string = string, Data = JsonObject> {
  readonly type: Type;
  readonly data: Data;
}

/** An event as a decision returns it. */
export type DecidedEvent<E extends DomainEvent = DomainEvent> = E & {
  /** The names of the command's lookups that this event relies on. Absent where it relies on all of them. */
  readonly reliesOn?: readonly string[];
  /** Replaces the command's `occurredAt`. It is set if the event carries out an earlier command that named a time. */
  readonly occurredAt?: Instant;
  /** Replaces the decision's `lookups` for this event. */
  readonly lookups?: JsonObject;
};

/** A domain event with what the log knows about it. `evolve` and the translation into facts get events in this form. */
export type RecordedEvent<E extends DomainEvent = DomainEvent> = E & {
  readonly eventId: EventId;
  readonly stream: StreamId;
  readonly association: AssociationId;
  readonly revision: number;
  readonly occurredAt: Instant;
  readonly recordedAt: Instant;
  readonly metadata: EventMetadata;
};

/** The recorded events of these types, among the events `E`. */
export type RecordedEventOfType<E extends DomainEvent, Type extends E['type']> = RecordedEvent<
  Extract<E, { readonly type: Type }>
>;

/** The data of the events of these types, among the events `E`. */
export type DataOfType<E extends DomainEvent, Type extends E['type']> = Extract<E, { readonly type: Type }>['data'];

/** An event as it is stored in the log, in the schema version that it was written with. */
export interface StoredEvent extends RecordedEvent {
  readonly schemaVersion: number;
}

export interface EventDefinition<Type extends string = string, Schema extends TSchema = TSchema> {
  readonly type: Type;
  readonly version: number;
  readonly schema: Schema;
  /** One sentence for the event catalogue. */
  readonly description: string;
  /**
   * `upcasters[n]` turns version n into version n + 1. It must be pure, accept every event of version n, and never open
   * a sealed value.
   */
  readonly upcasters: Readonly<Record<number, (data: JsonObject) => JsonObject>>;
}

/** The definitions in a list, or among the exports of a module. */
export type EventDefinitionsIn<Source> = Source extends readonly unknown[]
  ? Source[number]
  : Source extends EventDefinition
    ? Source
    : Extract<Source[keyof Source], EventDefinition>;

/** The event type of a definition, or the union of those in a list or a module. */
export type EventOf<Source> = Defined<EventDefinitionsIn<Source>>;

type Defined<D> =
  D extends EventDefinition<infer Type, infer Schema>
    ? DomainEvent<Type, Static<Schema>> & (D extends Inert ? Partial<Inert> : unknown)
    : never;

/** Marks a definition from `defineInertEvent`. Its events have the mark only in their type. */
interface Inert {
  readonly isInert: true;
}

/** The types of the inert events among `E`. */
export type InertType<E> =
  E extends DomainEvent<infer Type, unknown> ? ('isInert' extends keyof E ? Type : never) : never;

/**
 * Declares an event: its name, its description and its fields. The name is permanent. A changed shape is a new version
 * with an upcaster from the previous one.
 */
export const defineEvent = <const Name extends string, Fields extends TProperties>(
  type: Name,
  description: string,
  fields: Fields,
  newerVersion: Partial<Pick<EventDefinition, 'version' | 'upcasters'>> = {},
): EventDefinition<Name, TObject<Fields>> => ({
  version: 1,
  upcasters: {},
  ...newerVersion,
  type,
  description,
  schema: Type.Object(fields, { additionalProperties: false }),
});

/** Declares an event that changes no state and has no facts. Read models and processes still get it. */
export const defineInertEvent = <const Name extends string, Fields extends TProperties>(
  ...declaration: Parameters<typeof defineEvent<Name, Fields>>
): EventDefinition<Name, TObject<Fields>> & Inert => ({ ...defineEvent(...declaration), isInert: true });
