// An immutable map that saves memory by keeping rarely used entries in compressed batches, called "packs".
// Reading a packed entry decompresses its pack, so callers use the map like any other.
import { deflateSync, inflateSync, strFromU8, strToU8 } from 'fflate';
import { hash, type Map as PlainMap } from 'immutable';
import { uniq } from 'es-toolkit';
import { getOrThrow } from './get-or-throw';

/** A map is a plain one until some of its entries are packed. */
export type PackableMap<Value> = PlainMap<string, Value> | PackedMap<Value>;

/** Returns a second search key for a value, such as an invoice number. `valuesBy` finds values by this text. */
export type Index<Value> = (value: Value) => string | undefined;

/** Entries as compressed JSON. A field that is `undefined` comes back absent. */
class Pack<Value> {
  /** The compressed bytes, as a string with one character for each byte. */
  private readonly compressed: string;
  /** The hashes of all keys, and of the texts by which the values can be found. */
  private readonly hashes: readonly number[];
  /** Caches the decompressed entries until garbage collection, since other entries of the pack are often read next. */
  #opened: WeakRef<ReadonlyMap<string, Value>> | undefined;

  constructor(entries: readonly (readonly [string, Value])[], indexes: readonly Index<Value>[]) {
    const texts = entries.flatMap(([key, value]) => [key, ...indexes.flatMap((index) => index(value) ?? [])]);
    this.hashes = uniq(texts.map(hash));
    this.compressed = strFromU8(deflateSync(strToU8(JSON.stringify(entries)), { level: 1 }), true);
  }

  /** Whether the pack has a key or a search text with this hash. Hashes can collide, so only "no" is certain. */
  mayHave(textHash: number): boolean {
    return this.hashes.includes(textHash);
  }

  open(): ReadonlyMap<string, Value> {
    const cached = this.#opened?.deref();
    if (cached) return cached;
    const json = strFromU8(inflateSync(strToU8(this.compressed, true)));
    const entries = new Map(JSON.parse(json) as [string, Value][]);
    this.#opened = new WeakRef(entries);
    return entries;
  }
}

/** A pack never changes. An entry that is set again is unpacked, and hides what the packs have under its key. */
export class PackedMap<Value> {
  /** @param packs the newest first */
  constructor(
    readonly unpacked: PlainMap<string, Value>,
    readonly packs: readonly Pack<Value>[],
    readonly size: number,
  ) {}

  get(key: string): Value | undefined {
    const value = this.unpacked.get(key);
    if (value !== undefined) return value;
    const textHash = hash(key);
    const pack = this.packs.find((candidate) => candidate.mayHave(textHash) && candidate.open().has(key));
    return pack?.open().get(key);
  }

  has(key: string): boolean {
    return this.get(key) !== undefined;
  }

  set(key: string, value: Value): PackedMap<Value> {
    return new PackedMap(this.unpacked.set(key, value), this.packs, this.has(key) ? this.size : this.size + 1);
  }
}

export const unpackedOf = <Value>(map: PackableMap<Value>): PlainMap<string, Value> =>
  map instanceof PackedMap ? map.unpacked : map;

const packsOf = <Value>(map: PackableMap<Value>): readonly Pack<Value>[] => (map instanceof PackedMap ? map.packs : []);

/** Moves the entries with these keys into a new pack, unless they are packed already. */
export function withPacked<Value>(
  map: PackableMap<Value>,
  keys: readonly string[],
  indexes: readonly Index<Value>[] = [],
): PackableMap<Value> {
  const unpacked = unpackedOf(map);
  const entries = uniq(keys)
    .filter((key) => unpacked.has(key))
    .map((key): [string, Value] => [key, getOrThrow(unpacked, key)]);
  if (entries.length === 0) return map;
  return new PackedMap(unpacked.deleteAll(keys), [new Pack(entries, indexes), ...packsOf(map)], map.size);
}

/** All values, in no particular order. This opens every pack. */
export function allValues<Value>(map: PackableMap<Value>): Value[] {
  const values = new Map<string, Value>();
  for (const pack of packsOf(map).toReversed()) pack.open().forEach((value, key) => values.set(key, value));
  for (const [key, value] of unpackedOf(map)) values.set(key, value);
  return [...values.values()];
}

/**
 * The values for which the index gives this text, in no particular order. Only packs with such a value are opened.
 * @param index one of the indexes that were passed to `withPacked`
 */
export function valuesBy<Value>(map: PackableMap<Value>, index: Index<Value>, text: string): Value[] {
  const textHash = hash(text);
  const openedPacks = packsOf(map)
    .filter((pack) => pack.mayHave(textHash))
    .map((pack) => pack.open());
  const keys = new Set<string>();
  const noteKey = (value: Value, key: string): void => {
    if (index(value) === text) keys.add(key);
  };
  unpackedOf(map).forEach(noteKey);
  for (const entries of openedPacks) entries.forEach(noteKey);
  // A pack may hold an outdated value for a key. So the current value of each key is read and checked again.
  return [...keys].map((key): Value => getOrThrow(map, key)).filter((value) => index(value) === text);
}
