// A bank's list or a cash sheet shows what many members paid, so it is for the people who keep that book.
import { account, associationBook } from '@jointly/domain';
import { parseStreamId, type SealPlace } from '@jointly/kernel';
import { defineQuery } from '../../core/queries/query';
import { isFull } from '../../core/rights/inspect';
import { isPaperOfOthers } from './first-citation.queries';

/** Whether the event that cites a paper is in the stream of an account. */
export const isOnAccount = ({ stream }: SealPlace): boolean => parseStreamId(stream).category === account.category;

/** The officers of a consortium see the lists of its book, unless somebody else cited the same list first. */
export const seesListOfPayments = defineQuery({
  waitsFor: isPaperOfOthers.waitsFor,
  latest: true,
  async answer(viewer, { sha256, stream, eventId }: SealPlace & { readonly sha256: string }, models) {
    if (viewer.isCoordinatorOrTreasurer || (viewer.permit && isFull(viewer.permit.scope))) return true;
    // The id of an account begins with its book.
    const [book = associationBook] = parseStreamId(stream).id.split('-');
    if (!(await viewer.withRightsIn(book)).seesMembers) return false;
    return !(await isPaperOfOthers.answer(viewer, { sha256, eventId }, models));
  },
});
