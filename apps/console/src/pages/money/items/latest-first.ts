// The items of a book for a file: the latest date first, and those of one moment in the order of their recording.
import { chunk } from 'es-toolkit';
import { batchesOf, type LongList } from '../../../api/all';
import type { Batches } from '../../../downloads/sheet';
import type { MemberVisit } from '../../../visit';
import type { Book } from '../book';
import { beginItems, type Item, type Selection } from './items.query';

const rowsInBatch = 100;

/** The API has the items of one moment in the opposite order. They can reach over several of its pages. */
async function* reverseEachMoment(batches: Batches<Item>): AsyncGenerator<Item[], void> {
  const ofMoment: Item[] = [];
  for await (const items of batches) {
    const ordered: Item[][] = [];
    for (const item of items) {
      if (item.datedAt !== ofMoment[0]?.datedAt) ordered.push(ofMoment.splice(0).reverse());
      ofMoment.push(item);
    }
    yield* chunk(ordered.flat(), rowsInBatch);
  }
  yield* chunk(ofMoment.reverse(), rowsInBatch);
}

export async function beginLatestFirst(visit: MemberVisit, book: Book, filter: Selection): Promise<LongList<Item>> {
  const list = await beginItems(visit, book, { ...filter, orderBy: 'DATE', descending: true });
  const later = reverseEachMoment(batchesOf(list));
  return { ...list, nodes: (await later.next()).value ?? [], later };
}
