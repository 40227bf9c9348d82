/** Larger objects are mostly tables by id. Copying those takes longer than it saves. */
const maxKeys = 32;

/**
 * Copies a value with the keys of its objects in order, so that `JSON.stringify` writes it as canonical JSON. Returns
 * undefined if any part needs more care or has to be refused. It does not look into texts.
 */
export function sortedCopy(value: unknown): unknown {
  if (typeof value === 'string' || typeof value === 'boolean' || value === null) return value;
  if (typeof value !== 'object') return Number.isSafeInteger(value) ? value : undefined;
  if (!Array.isArray(value)) return copyObject(value as Record<string, unknown>);
  const items = value.map(sortedCopy);
  // `includes` also finds the holes of a list.
  return items.includes(undefined) ? undefined : items;
}

function copyObject(record: Record<string, unknown>): object | undefined {
  if (Object.getPrototypeOf(record) !== Object.prototype) return undefined;
  const keys = Object.keys(record);
  if (keys.length > maxKeys) return undefined;
  const copy: Record<string, unknown> = {};
  for (const key of sortFew(keys)) {
    const part = sortedCopy(record[key]);
    if (part === undefined || isSpecialKey(key)) return undefined;
    copy[key] = part;
  }
  return copy;
}

/** JavaScript puts keys that are numbers first, and stores nothing under `__proto__`. Digits sort before "A". */
const isSpecialKey = (key: string): boolean => key < 'A' || key === '__proto__';

/** Sorts in place, by insertion. For a few keys, `Array.sort` spends most of its time on getting ready. */
function sortFew(keys: string[]): string[] {
  for (let next = 1; next < keys.length; next++) {
    const key = keys[next] as string;
    let place = next;
    for (; place > 0 && (keys[place - 1] as string) > key; place--) keys[place] = keys[place - 1] as string;
    keys[place] = key;
  }
  return keys;
}
