// Lists the items of a book for a download. The latest date comes first. Items with the same date are in the order in
// which they were recorded.
import { chunk } from 'es-toolkit';
import { readBatches, type LongList } from '../../../api/all';
import type { Batches } from '../../../downloads/sheet';
import type { MemberVisit } from '../../../visit';
import type { Book } from '../book';
import { beginItems, type Item, type Selection } from './items.query';

const rowsInBatch = 100;

/**
 * Reverses each group of items with the same `datedAt`, because the API lists the last recorded item of a group first.
 * A group can reach over several batches, so it is held back until it is complete.
 */
async function* reverseEachMoment(batches: Batches<Item>): AsyncGenerator<Item[], void> {
  let group: Item[] = [];
  for await (const items of batches) {
    const completeGroups: Item[][] = [];
    for (const item of items) {
      if (item.datedAt !== group[0]?.datedAt) {
        completeGroups.push(group.toReversed());
        group = [];
      }
      group.push(item);
    }
    yield* chunk(completeGroups.flat(), rowsInBatch);
  }
  yield* chunk(group.toReversed(), rowsInBatch);
}

/** Loads the first batch of items as `nodes`. The other batches are loaded while the caller reads `later`. */
export async function beginLatestFirst(visit: MemberVisit, book: Book, filter: Selection): Promise<LongList<Item>> {
  const list = await beginItems(visit, book, { ...filter, orderBy: 'DATE', descending: true });
  const sortedBatches = reverseEachMoment(readBatches(list));
  const firstBatch = await sortedBatches.next();
  return { ...list, nodes: firstBatch.value ?? [], later: sortedBatches };
}
