// What all commands on batches have in common: they are for people who keep the book.
import { ifSet, newId, partId, type Command, type CommandId, type Policy, type StreamState } from '@jointly/kernel';
import { mayKeepBooks, type AssociationLookups } from '../../authority';
import { commandsIn } from '../../framework/commands-in';
import { bookField, bookOfCommand, withAssociation } from '../../framework/lookups';
import { objectSchema } from '../../framework/schemas';
import { associationBook, enterpriseStream, ownedId } from '../../framework/streams';
import { everMandated, type EnterpriseState } from '../../parties/enterprise/state';
import type { BatchEvent, BatchLine } from './events';
import { refusal } from './refusals';
import { batchStream, type Batches } from './state';

type Lookups = AssociationLookups & { readonly member?: StreamState<EnterpriseState> };
type InBook = { readonly book?: string };

export type BatchRule<Data = unknown> = Policy<Data & InBook, Batches, Lookups>;

/** A command that is about one member only names it as `partyId`. */
export function withMember({ association, data }: Pick<Command<object>, 'association' | 'data'>) {
  const { partyId } = data as { readonly partyId?: string };
  const member = partyId?.startsWith('enterprise_') && { member: enterpriseStream(association, partyId) };
  return { ...withAssociation({ association, data }), ...member };
}

/** Nobody decides on a batch that is about their own enterprise alone. One for several members is about all alike. */
export const isNotOwnAccount: BatchRule = ({ actor }, _state, { member }) =>
  member && everMandated(member.state, actor) ? refusal('OWN_PAYMENT') : undefined;

export const { command: batchCommand, approval: batchApproval } = commandsIn<Batches, BatchEvent, Lookups, InBook>({
  stream: ({ association, data }) => batchStream(association, bookOfCommand(data)),
  lookups: withMember,
  input: (fields) => objectSchema({ ...fields, ...bookField }),
  allowed: mayKeepBooks,
});

/** The id of the batch that this command proposes. It ends in that of a consortium, if it is in its book. */
export const newBatchId = (command: CommandId, book = associationBook): string =>
  ownedId(newId('batch', command), book);

/** A new batch, whose lines get the ids of the items that they will become. */
export function newBatch(command: CommandId, book: string | undefined, lines: readonly Omit<BatchLine, 'itemId'>[]) {
  const batchId = newBatchId(command, book);
  const numbered = lines.map((line, place) => ({ ...line, itemId: partId('entry', batchId, `${place}`) }));
  return { batchId, ...ifSet({ book }), lines: numbered };
}
