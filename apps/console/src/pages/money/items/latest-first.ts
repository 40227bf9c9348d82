// The items of a book for a file: the latest date first, and those of one moment in the order of their recording.
import { chunk } from 'es-toolkit';
import { readBatches, type LongList } from '../../../api/all';
import type { Batches } from '../../../downloads/sheet';
import type { MemberVisit } from '../../../visit';
import type { Book } from '../book';
import { beginItems, type Item, type Selection } from './items.query';

const rowsInBatch = 100;

/**
 * The API lists items with the same `datedAt` in the opposite order, so each such group is reversed. A group can reach
 * over several batches, and is held back until it is complete.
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

export async function beginLatestFirst(visit: MemberVisit, book: Book, filter: Selection): Promise<LongList<Item>> {
  const list = await beginItems(visit, book, { ...filter, orderBy: 'DATE', descending: true });
  const later = reverseEachMoment(readBatches(list));
  const firstBatch = await later.next();
  return { ...list, nodes: firstBatch.value ?? [], later };
}
