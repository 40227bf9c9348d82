import { mapAsync } from 'es-toolkit';

/** Filters a list by an asynchronous condition, which is checked for all items at once. */
export async function filterAsync<Item>(
  items: readonly Item[],
  isIncluded: (item: Item) => Promise<unknown>,
): Promise<Item[]> {
  const included = await mapAsync(items, isIncluded);
  return items.filter((_, index) => included[index]);
}
