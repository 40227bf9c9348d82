// The mutations for batches. A batch posts many items at once: it is a run of dues or of other charges, or an opening
// list with the balances at which a book begins.
import {
  associationBook,
  bookOf,
  CorrectBatch,
  EditBatchTitle,
  newBatchId,
  ProposeCharges,
  ProposeDues,
  ProposeOpeningList,
  ReverseBatch,
  type Party,
} from '@jointly/domain';
import { parseStreamId } from '@jointly/kernel';
import { directory } from '@jointly/read-models';
import { isRepeat, unknownId, type CreatedId, type MutationHandler } from '../../core/commands/handler';
import { mutation } from '../../core/commands/mutation';
import { defineQuery } from '../../core/queries/query';
import { keepsBook } from '../accounts/book-rights';
import { payersOfDues } from './dues-preview.fields';

/** Derives the id of a new batch from the command and the book. The stream of a book's batches has the book's id. */
const createdId: CreatedId = (command, stream) => newBatchId(command, parseStreamId(stream).id);
const creates = ['batchId', createdId] as const;

interface List {
  readonly book?: string;
  readonly lines: readonly { readonly party?: Party }[];
}

/**
 * The index of the first line whose party is unknown or erased, or -1. It is always -1 for people who do not keep the
 * book, so that they learn nothing about the register.
 */
const lineOfUnknownParty = defineQuery({
  waitsFor: [directory],
  latest: true,
  async answer(viewer, list: object, models) {
    const { book, lines } = list as List;
    if (!(await keepsBook(viewer, book))) return { index: -1 };
    const ids = lines.flatMap(({ party }) => party?.id ?? []);
    const members = await models.directory.enterprisesById(ids);
    const suppliers = await models.directory.suppliersById(ids);
    // An erased party has no name.
    const knownParties = new Set([
      ...members.filter(({ name }) => models.name(name) !== null).map(({ id }) => `MEMBER ${id}`),
      ...suppliers.filter(({ name }) => models.name(name) !== null).map(({ id }) => `SUPPLIER ${id}`),
    ]);
    return { index: lines.findIndex(({ party }) => party && !knownParties.has(`${party.kind} ${party.id}`)) };
  },
});

/** Returns the options of a mutation whose input has no `book`. The handler derives the book from the batch's id. */
function inBookOfBatch(command: { readonly type: string }) {
  const handle: MutationHandler = ({ send }, data) => {
    const book = bookOf(data['batchId'] as string);
    // A command without `book` is for the association's own book.
    return send(command, book === associationBook ? { ...data } : { ...data, book });
  };
  return { omit: ['book'] as const, handle };
}

/**
 * Except for `EditBatchTitle`, each of these commands waits until a second person approves it with `decide`.
 * A request that is sent again (`isRepeat`) must get its first answer, so it is not refused for an unknown party.
 */
export const batchMutations = [
  mutation(ProposeDues, {
    creates,
    handle: async ({ send, ask }, data) => send(ProposeDues, { ...data, payers: await ask(payersOfDues, data) }),
  }),
  mutation(ProposeCharges, {
    creates,
    handle: async (work, data) => {
      const chosenIds = new Set(data['memberIds'] as string[]);
      const lines = [...chosenIds].map((id) => ({ party: { kind: 'MEMBER', id } }));
      const { index } = await work.ask(lineOfUnknownParty, { ...data, lines });
      const hasUnknownParty = index >= 0;
      if (hasUnknownParty && !(await isRepeat(work, ProposeCharges, data)))
        throw unknownId('member or supplier', `memberIds.${index}`);
      const members = await work.ask(payersOfDues, data);
      const isForAll = members.length > 0 && members.every(({ id }) => chosenIds.has(id));
      return work.send(ProposeCharges, { ...data, isForAll });
    },
  }),
  mutation(ProposeOpeningList, {
    creates,
    handle: async (work, data) => {
      const { index } = await work.ask(lineOfUnknownParty, data);
      const hasUnknownParty = index >= 0;
      if (hasUnknownParty && !(await isRepeat(work, ProposeOpeningList, data)))
        throw unknownId('member or supplier', `lines.${index}.party`);
      return work.send(ProposeOpeningList, data);
    },
  }),
  mutation(ReverseBatch, inBookOfBatch(ReverseBatch)),
  mutation(CorrectBatch, inBookOfBatch(CorrectBatch)),
  mutation(EditBatchTitle, inBookOfBatch(EditBatchTitle)),
];
