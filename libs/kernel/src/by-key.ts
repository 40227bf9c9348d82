// Maps of items by a key. Unlike es-toolkit's objects, they keep the order of keys that look like numbers.

/** The items with each key, in their order. */
export function groupBy<Item, Key extends string = string>(
  items: Iterable<Item>,
  keyOf: (item: Item) => Key,
): ReadonlyMap<Key, readonly Item[]> {
  return Map.groupBy(items, (item) => keyOf(item));
}

/** Finds each item by one of its fields. Of several items with the same value, the last one counts. */
export function indexBy<Item, Field extends keyof Item>(items: Iterable<Item>, field: Field): Map<Item[Field], Item> {
  const index = new Map<Item[Field], Item>();
  for (const item of items) index.set(item[field], item);
  return index;
}

export const idsOf = <Id>(items: readonly { readonly id: Id }[]): Id[] => items.map(({ id }) => id);

/** What `Map`, `WeakMap` and caches have in common. */
interface Keyed<Key, Value> {
  get(key: Key): Value | undefined;
  set(key: Key, value: NoInfer<Value>): unknown;
}

/** The value under a key. If there is none, `create` makes it, and it is kept. */
export function getOrAdd<Key, Value>(map: Keyed<Key, Value>, key: Key, create: () => NoInfer<Value>): Value {
  const existingValue = map.get(key);
  if (existingValue !== undefined) return existingValue;
  const newValue = create();
  map.set(key, newValue);
  return newValue;
}

/** Adds an amount to the sum under a key, which begins at zero. */
export function addTo<Key>(sums: Map<Key, number>, key: Key, amount: number): void {
  sums.set(key, (sums.get(key) ?? 0) + amount);
}

/**
 * Wraps `compute` with a cache. The cache's key is the identity of the first argument, which is a state or any other
 * object that does not change. The result is kept for as long as that object lives, and all callers share it. Further
 * arguments are not part of the key, so they must be the same whenever the first argument is.
 */
export function oncePerState<State extends object, Rest extends unknown[], Result>(
  compute: (state: State, ...rest: Rest) => Result,
): typeof compute {
  // Each result is wrapped in an object, since it may be undefined.
  const cache = new WeakMap<State, { readonly result: Result }>();
  return (state, ...rest) => {
    const cached = cache.get(state);
    if (cached) return cached.result;
    const result = compute(state, ...rest);
    cache.set(state, { result });
    return result;
  };
}

/**
 * Returns the options for an LRUCache that holds at most `count` entries. The cache's own option `max` is avoided,
 * since it allocates the memory for all entries at once.
 */
export const upToEntries = (count: number) => ({ maxSize: count, sizeCalculation: () => 1 });
