import { isList, isMap, isOrdered, isSet, List, Map, OrderedMap, Set } from 'immutable';
import type { JsonValue, SnapshotForm } from '@jointly/kernel';

/**
 * Converts a state to plain JSON and back. Collections are marked with their type; everything else is plain already.
 * So a new field needs only a new version. The state must contain no personal data that is not sealed.
 */
export const plainSnapshot = <State>(version: number): SnapshotForm<State> => ({
  version,
  toJson: plain,
  fromJson: (json) => restored(json) as State,
});

function plain(value: unknown): JsonValue {
  if (typeof value !== 'object' || value === null) return value as JsonValue;
  if (isMap(value)) {
    const $map = [...value].map(([key, item]) => [plain(key), plain(item)]);
    return isOrdered(value) ? { $map, $ordered: true } : { $map };
  }
  if (isList(value)) return { $list: [...value].map(plain) };
  if (isSet(value)) return { $set: [...value].map(plain) };
  return mapFields(value, plain) as JsonValue;
}

function restored(json: unknown): unknown {
  if (typeof json !== 'object' || json === null) return json;
  const { $map, $ordered, $list, $set } = json as { readonly [mark: string]: readonly unknown[] | undefined };
  if ($map) {
    const entries = ($map as [unknown, unknown][]).map(([key, item]): [unknown, unknown] => [
      restored(key),
      restored(item),
    ]);
    return $ordered ? OrderedMap(entries) : Map(entries);
  }
  if ($list) return List($list.map(restored));
  if ($set) return Set($set.map(restored));
  return mapFields(json, restored);
}

/** Returns the same object if nothing in it changes, which avoids copying hundreds of bookings. */
function mapFields(value: object, change: (item: unknown) => unknown): unknown {
  if (Array.isArray(value)) return value.map(change);
  let changed: Record<string, unknown> | undefined;
  for (const [name, item] of Object.entries(value)) {
    const other = change(item);
    if (other !== item) (changed ??= { ...value })[name] = other;
  }
  return changed ?? value;
}
