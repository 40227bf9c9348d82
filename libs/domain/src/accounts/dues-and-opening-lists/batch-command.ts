// What all commands on batches have in common: they are for people who keep the book.
import type { Static, TObject, TProperties } from '@sinclair/typebox';
import {
  defineCommand,
  newId,
  partId,
  type Command,
  type CommandId,
  type Decision,
  type Policy,
  type StreamState,
} from '@jointly/kernel';
import type { AssociationLookups } from '../../authority';
import { bookField, bookOfCommand, withAssociation } from '../../framework/lookups';
import { objectSchema } from '../../framework/schemas';
import { associationBook, enterpriseStream, ownedId } from '../../framework/streams';
import type { EnterpriseState } from '../../parties/enterprise/state';
import { mayKeepBooks } from '../commands/account-command';
import type { BatchEvent, BatchLine } from './events';
import { batchStream, type Batches } from './state';

type Lookups = AssociationLookups & { readonly member?: StreamState<EnterpriseState> };
type InBook = { readonly book?: string };

export type BatchRule<Data> = Policy<Data & InBook, Batches, Lookups>;

interface Definition<Fields extends TProperties, Data = Static<TObject<Fields>>> {
  readonly type: string;
  readonly description: string;
  readonly fields: Fields;
  readonly rules: readonly BatchRule<Data>[];
  readonly decide: (command: Command<Data & InBook>, state: Batches) => Decision<BatchEvent>;
}

/** A command that is about one member only names it as `partyId`. */
function withMember({ association, data }: Pick<Command<object>, 'association' | 'data'>) {
  const { partyId } = data as { readonly partyId?: string };
  const member = partyId?.startsWith('enterprise_') && { member: enterpriseStream(association, partyId) };
  return { ...withAssociation({ association, data }), ...member };
}

export const batchCommand = <Fields extends TProperties>({ fields, rules, ...definition }: Definition<Fields>) =>
  defineCommand<Static<TObject<Fields>> & InBook, Batches, Lookups, BatchEvent>({
    ...definition,
    stream: ({ association, data }) => batchStream(association, bookOfCommand(data)),
    lookups: withMember,
    input: objectSchema({ ...(fields as TProperties), ...bookField }),
    policies: [...mayKeepBooks, ...rules],
  });

/** The id of the batch that this command proposes. It ends in that of a consortium, if it is in its book. */
export const newBatchId = (command: CommandId, book = associationBook): string =>
  ownedId(newId('batch', command), book);

/** A new batch, whose lines get the ids of the items that they will become. */
export function newBatch(command: CommandId, book: string | undefined, lines: readonly Omit<BatchLine, 'itemId'>[]) {
  const batchId = newBatchId(command, book);
  const numbered = lines.map((line, place) => ({ ...line, itemId: partId('entry', batchId, `${place}`) }));
  return { batchId, ...(book !== undefined && { book }), lines: numbered };
}
