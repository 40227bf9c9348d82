// Runs of dues and opening lists, for people who keep the book.
import { associationBook } from '@jointly/domain';
import { money } from '@jointly/kernel';
import { accounts, batches, type BatchDocument } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { filterAsync } from '../../core/queries/filter-async';
import { defineQuery } from '../../core/queries/queries';
import type { Viewer } from '../../core/queries/viewer';
import { atBook, forbiddenBooks } from '../accounts/account.queries';

/** The book as read models name it: null for the association's own. @throws Fault FORBIDDEN */
export async function bookKeptBy(viewer: Viewer, book: string | null = null): Promise<string | null> {
  if (!(await atBook(viewer, book)).seesMembers) throw forbiddenBooks();
  return book === associationBook ? null : book;
}

export const batchesShownTo = async (viewer: Viewer, ids: readonly string[], models: ReadModels) =>
  filterAsync(await models.batches.byIds(ids), async ({ bookId }) => (await atBook(viewer, bookId)).seesMembers);

export const batchesOfKind = (kind: BatchDocument['kind']) =>
  defineQuery({
    waitsFor: [batches.name],
    answer: async (viewer, { book }: { readonly book?: string | null }, models): Promise<BatchDocument[]> =>
      models.batches.inBook(await bookKeptBy(viewer, book), kind),
  });

type OfBatch = { readonly id: string };

export const linesOfBatch = defineQuery({
  waitsFor: [batches.name, accounts.name],
  answer: (_viewer, { id }: OfBatch, models) => models.batches.lines(id),
});

/** In minor units. A list of runs reads the open items once. */
async function owedByBatch(book: string | null, models: ReadModels) {
  const only = { book, open: true, inFavourOf: 'ASSOCIATION', kinds: ['DUES', 'JOINING_FEE', 'OPENING'] } as const;
  const owed = new Map<string | undefined, number>();
  for (const { batchId, open } of (await models.accounts.items({ first: 100_000 }, only)).entries)
    owed.set(batchId, (owed.get(batchId) ?? 0) + open.minor);
  return owed;
}

export const openOfBatch = defineQuery({
  waitsFor: [batches.name, accounts.name],
  answer: async (viewer, { id }: OfBatch, models) => {
    const [batch] = await models.batches.byIds([id]);
    const { bookId, total } = batch!;
    const owed = await viewer.once(batches, `${bookId}`, () => owedByBatch(bookId, models));
    return money(owed.get(id) ?? 0, total.currency);
  },
});
