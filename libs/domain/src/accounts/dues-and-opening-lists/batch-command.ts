// What all commands on batches have in common. A batch is a list of lines that a second person approves as a whole: a
// run of dues, charges or credits, or an opening list. The commands are for people who keep the book.
import {
  described,
  ifSet,
  newId,
  optional,
  partId,
  type Command,
  type CommandId,
  type Policy,
  type StreamState,
} from '@jointly/kernel';
import { mayKeepBooks, ownsBook, type AssociationLookups } from '../../authority';
import { commandsIn } from '../../framework/commands-in';
import { getOrThrow } from '../../framework/get-or-throw';
import { bookField, bookOfCommand, withAssociation } from '../../framework/lookups';
import { noSuch } from '../../framework/refusals';
import { idSchema, objectSchema } from '../../framework/schemas';
import { associationBook, enterpriseStream, ownedId } from '../../framework/streams';
import { everMandated, type EnterpriseState } from '../../party-states/enterprise/state';
import type { BatchEvent, BatchLine } from './events';
import { refusal } from './refusals';
import { batchStream, type Batch, type Batches } from './state';

/**
 * The fields by which a command names its book and the members that it singles out. A command about a single member
 * names that member in `partyId`. The approval of a credit that only some members get names them in `favouredIds`.
 */
type InBook = { readonly book?: string; readonly partyId?: string; readonly favouredIds?: readonly string[] };

export type BatchRule<Data = unknown> = Policy<Data & InBook, Batches, AssociationLookups>;

const isEnterpriseId = (id: string): boolean => id.startsWith('enterprise_');

/** Looks up the members that a command singles out, each under its own id. Other ids are left out. */
export function withMembers({ association }: Pick<Command, 'association'>, ids: readonly (string | undefined)[]) {
  const memberIds = ids.filter((id) => id !== undefined).filter(isEnterpriseId);
  return Object.fromEntries(memberIds.map((id) => [id, enterpriseStream(association, id)]));
}

/**
 * Refuses a sender who ever acted for a member that the batch singles out. `withMembers` has put these members among
 * the lookups, each under its enterprise id.
 */
export const isNotOwnAccount: BatchRule = ({ actor }, _state, known) => {
  const lookups = Object.entries(known as object) as [string, StreamState<EnterpriseState>][];
  for (const [id, { state: member }] of lookups) {
    if (!isEnterpriseId(id) || ownsBook(known, id)) continue;
    if (everMandated(member, actor)) return refusal('OWN_PAYMENT');
  }
  return undefined;
};

export const { command: batchCommand, approval: batchApproval } = commandsIn<
  Batches,
  BatchEvent,
  AssociationLookups,
  InBook
>({
  stream: ({ association, data }) => batchStream(association, bookOfCommand(data)),
  lookups: (command) => ({
    ...withAssociation(command),
    ...withMembers(command, command.data.favouredIds ?? [command.data.partyId]),
  }),
  input: (fields) => objectSchema({ ...fields, ...bookField }),
  allowed: mayKeepBooks,
});

/** The id of the batch that this command proposes. In a consortium's book, it ends with the consortium's id. */
export const newBatchId = (command: CommandId, book = associationBook): string =>
  ownedId(newId('batch', command), book);

/** A new batch, whose lines get the ids of the items that they will become. */
export function newBatch(command: CommandId, book: string | undefined, lines: readonly Omit<BatchLine, 'itemId'>[]) {
  const batchId = newBatchId(command, book);
  const numberedLines = lines.map((line, index) => ({ ...line, itemId: partId('entry', batchId, `${index}`) }));
  return { batchId, ...ifSet({ book }), lines: numberedLines };
}

export const batchId = described(idSchema, 'The run of dues, or the opening list.');
export const partyId = optional(idSchema, 'The member or supplier whose lines are taken back. Absent for all lines.');

export interface OnBatch {
  readonly batchId: string;
  readonly reversalId?: string;
  readonly partyId?: string;
}

const notFound = noSuch('run of dues or opening list', 'batchId');
export const getBatch = ({ batches }: Batches, data: OnBatch): Batch => getOrThrow(batches, data.batchId);

export const exists: BatchRule<OnBatch> = ({ data }, { batches }) => (batches.has(data.batchId) ? undefined : notFound);
