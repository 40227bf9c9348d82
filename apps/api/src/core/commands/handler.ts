// The types and helpers for writing a `MutationHandler`. Most mutations send their input as one command and need no
// handler. A handler is for those that look something up first, or that send several commands.
import { refusal } from '@jointly/domain';
import { MalformedCommand, type Outcome, type Position } from '@jointly/event-store';
import type { TokenHolder } from '@jointly/installation';
import {
  NamedError,
  orThrow,
  type AnyCommandDefinition,
  type AssociationId,
  type CommandId,
  type JsonObject,
  type PersonId,
  type Refusal,
  type StreamId,
} from '@jointly/kernel';
import type { Keys } from '@jointly/privacy';
import type { UserError } from '../graphql/types/mutation-payload';
import type { Ask } from '../queries/query';

/**
 * What a mutation's resolver returns to GraphQL. The things in the payload are read only if the client asks for them.
 */
export interface Answer {
  readonly consistencyToken: string | null;
  readonly userErrors: UserError[];
  /** The id of the created thing; null if the mutation was refused or creates nothing. */
  readonly createdId: string | null;
  /** The end of the log after the mutation; absent if no command was decided. */
  readonly position?: Position;
  /** Where to find the thing that the command was about; absent if no command was decided. */
  readonly subject?: ChangedEntity;
  /** The ids of the commands that were sent. The payload can show the proposals that these commands made. */
  readonly commands?: readonly CommandId[];
  /** Set by mutations about several things: the ids of the proposals that the mutation made or decided on. */
  readonly decidedOn?: readonly string[];
}

/** What a mutation has written. The fields of its payload are read from this. */
export interface ChangedEntity {
  /** The id in the name of the last command's stream. */
  readonly id: string;
  /** The id of the last command. */
  readonly command: CommandId;
  /** The mutation's input as commands need it. */
  readonly data: JsonObject;
  /** The id of the created thing; null if the mutation was refused or creates nothing. */
  readonly created: string | null;
  /** Set if the command was refused. */
  readonly refusal?: Refusal | undefined;
  /** The state after the command, from which an answer can be computed. */
  readonly state: unknown;
}

/**
 * Runs one command of a mutation. `keySuffix` is appended to the idempotency key, so that a second command of the same
 * type is not taken for a repeat of the first.
 */
export type SendCommand = (definition: NamedCommand, data: JsonObject, keySuffix?: string) => Promise<Outcome>;

/** A command definition; only its name is needed here. */
type NamedCommand = Pick<AnyCommandDefinition, 'type'>;

/** Returns the id of the created thing, derived from the command's id, its stream or its result. */
export type CreatedId = (command: CommandId, stream: StreamId, result: Pick<ChangedEntity, 'data' | 'state'>) => string;

/**
 * What a mutation does with its input. `data` is the input as commands need it, for example with amounts in minor
 * units. Resolves to the last outcome; undefined if there was nothing to do.
 */
export type MutationHandler = (context: MutationContext, data: JsonObject) => Promise<Outcome | undefined>;

/** What the steps of a mutation can use. */
export interface MutationContext {
  /** Sends a command in the name of the actor. A refusal is thrown as `CommandRefused`, and ends the mutation. */
  readonly send: SendCommand;
  /** Runs a query with the rights of the actor. */
  readonly ask: Ask;
  readonly association: AssociationId;
  readonly actor: PersonId;
  /** The login of the actor. */
  readonly holder: TokenHolder;
  readonly idempotencyKey: string;
  /** For values that the log stores hashed or sealed. */
  readonly keys: Keys;
  /** Returns a context for a dry run. Its `send` decides commands, but records nothing. */
  rehearsed(): MutationContext;
}

/** Runs all steps or none: if the last one is refused, the earlier ones are not recorded either. */
export function allOrNothing(steps: MutationHandler): MutationHandler {
  return async (context, data) => {
    // The dry run throws if any step is refused.
    await steps(context.rehearsed(), data);
    return steps(context, data);
  };
}

/**
 * Whether the command was sent before with the same idempotency key. A handler asks this before it refuses an input,
 * since a repeated request must get its first answer again.
 */
export function isRepeat(context: MutationContext, command: NamedCommand, data: JsonObject): Promise<boolean> {
  const dryRun = context.rehearsed().send(command, data);
  return dryRun.then(
    ({ repeated }) => repeated,
    () => false,
  );
}

export interface RunOptions {
  /** The paths of the absent fields that keep their earlier value, as the commands name them. */
  readonly keptFields?: readonly string[];
  /** Derives the id of the thing that the last command created. */
  readonly created?: CreatedId | undefined;
  /** For operators: the input field with the id of the association that the mutation founds. */
  readonly founds?: string | undefined;
  /** The path of this entry in a larger input, such as "members.3". The paths of its errors begin with it. */
  readonly within?: string | undefined;
}

/** Thrown by a refused step, so that later steps do not run. */
export class CommandRefused extends NamedError {
  constructor(readonly outcome: Outcome) {
    super(orThrow(outcome.refusal, 'the refusal of a refused command').message);
  }
}

/** Refuses a mutation because the id in one of its fields names no such thing. */
export const unknownId = (entityName: string, field: string): MalformedCommand =>
  new MalformedCommand([refusal('NOT_FOUND', { thing: entityName, field })]);
