import type { Refusal } from '@jointly/kernel';

/** The first refusal among the items. Later items are not checked. */
export function firstRefusalIn<Item>(
  items: readonly Item[],
  refusalOf: (item: Item, place: number) => Refusal | undefined,
): Refusal | undefined {
  for (const [place, item] of items.entries()) {
    const refusal = refusalOf(item, place);
    if (refusal) return refusal;
  }
  return undefined;
}
