// The queries for batches, for people who keep the book. A batch posts many items at once: it is a run of dues or of
// other charges, or an opening list with the balances at which a book begins.
import { addTo, money, moneySchema, orThrow } from '@jointly/kernel';
import {
  accounts,
  batches,
  batchLineShape,
  batchShape,
  itemShape,
  wholeList,
  type BatchDocument,
} from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { defineField } from '../../core/fields/define-field';
import { filterAsync } from '../../core/queries/filter-async';
import { defineQuery } from '../../core/queries/query';
import type { Viewer } from '../../core/rights/viewer';
import { BookArgs, toStoredBook } from '../accounts/book.args';
import { keepsBook, requireBookkeeper } from '../accounts/book-rights';

export const batchesShownTo = async (viewer: Viewer, ids: readonly string[], models: ReadModels) =>
  filterAsync(await models.batches.byIds(ids), ({ bookId }) => keepsBook(viewer, bookId));

const batchesOfKind = (...kinds: BatchDocument['kind'][]) =>
  defineQuery({
    waitsFor: [batches],
    async answer(viewer, { book }: BookArgs, models): Promise<BatchDocument[]> {
      await requireBookkeeper(viewer, book);
      return models.batches.inBook(toStoredBook(book), ...kinds);
    },
  });

export const linesOfBatch = defineField(batchShape, 'lines', {
  description: 'Its lines as they were entered, 3,000 at most.',
  type: [batchLineShape],
  cost: 500,
  waitsFor: [batches, accounts],
  answer: (_viewer, { id }, models) => models.batches.lines(id),
});

export const lineOfItem = defineField(itemShape, 'batchLine', {
  description: 'The line of a batch that it is. Null for other items, and for people who do not keep the book.',
  type: batchLineShape,
  nullable: true,
  cost: 100,
  waitsFor: [batches, accounts],
  async answer(viewer, { id }, models) {
    const [item] = await models.accounts.itemsById([id]);
    if (!item?.batchId || !(await keepsBook(viewer, item.bookId))) return null;
    return (await models.batches.lines(item.batchId)).find(({ itemId }) => itemId === id) ?? null;
  },
});

/** Adds up what is still owed of each batch of a book, in minor units. */
async function sumOwedByBatch(book: string | null, models: ReadModels) {
  const filter = {
    book,
    open: true,
    inFavourOf: 'ASSOCIATION',
    kinds: ['DUES', 'JOINING_FEE', 'CHARGE', 'OPENING'],
  } as const;
  const owedByBatch = new Map<string | undefined, number>();
  const { entries: items } = await models.accounts.items(wholeList, filter);
  for (const { batchId, open: openAmount } of items) addTo(owedByBatch, batchId, openAmount.minor);
  return owedByBatch;
}

export const openOfBatch = defineField(batchShape, 'open', {
  description: 'What members and suppliers still owe of its lines.',
  type: moneySchema,
  waitsFor: [batches, accounts],
  async answer(viewer, { id }, models) {
    const [batch] = await models.batches.byIds([id]);
    const { bookId, total } = orThrow(batch, 'the batch');
    // A list of batches reads the book's open items only once.
    const owedByBatch = await viewer.once(batches, `${bookId}`, () => sumOwedByBatch(bookId, models));
    return money(owedByBatch.get(id) ?? 0, total.currency);
  },
});

export const duesRuns = defineField('Query', 'duesRuns', {
  description: 'The runs of dues, other charges and credits in a book, the latest first.',
  type: [batchShape],
  args: BookArgs,
  ...batchesOfKind('DUES', 'CHARGES'),
});

export const openingLists = defineField('Query', 'openingLists', {
  description: 'The opening lists of a book, the latest first.',
  type: [batchShape],
  args: BookArgs,
  ...batchesOfKind('OPENING_LIST'),
});
