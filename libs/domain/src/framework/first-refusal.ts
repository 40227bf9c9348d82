import type { Refusal } from '@jointly/kernel';

/** The first refusal among the items. Later items are not checked. */
export function findFirstRefusal<Item>(
  items: readonly Item[],
  check: (item: Item, index: number) => Refusal | undefined,
): Refusal | undefined {
  for (const [index, item] of items.entries()) {
    const refusal = check(item, index);
    if (refusal) return refusal;
  }
  return undefined;
}
