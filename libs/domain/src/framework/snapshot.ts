import { isList, isMap, isOrdered, isSet, List, Map, OrderedMap, Set } from 'immutable';
import type { JsonValue, SnapshotForm } from '@jointly/kernel';

/**
 * Converts a state to plain JSON and back, so that it can be stored as a snapshot. An immutable collection becomes an
 * object that names its type, such as `{ $set: [1, 2] }`. Everything else is plain JSON already. When the state gets a
 * new field, only `version` has to be raised. All personal data in the state must be sealed (encrypted).
 */
export const plainSnapshot = <State>(version: number): SnapshotForm<State> => ({
  version,
  toJson: toPlainJson,
  fromJson: (json) => fromPlainJson(json) as State,
});

function toPlainJson(value: unknown): JsonValue {
  if (typeof value !== 'object' || value === null) return value as JsonValue;
  if (Array.isArray(value) || value.constructor === Object) return mapFields(value, toPlainJson) as JsonValue;
  if (isMap(value)) {
    const $map = [...value].map(([key, item]) => [toPlainJson(key), toPlainJson(item)]);
    return isOrdered(value) ? { $map, $ordered: true } : { $map };
  }
  if (isList(value)) return { $list: [...value].map(toPlainJson) };
  if (isSet(value)) return { $set: [...value].map(toPlainJson) };
  return mapFields(value, toPlainJson) as JsonValue;
}

function fromPlainJson(json: unknown): unknown {
  if (typeof json !== 'object' || json === null) return json;
  const { $map, $ordered, $list, $set } = json as { readonly [mark: string]: readonly unknown[] | undefined };
  if ($map) {
    const entries = ($map as [unknown, unknown][]).map(([key, item]): [unknown, unknown] => [
      fromPlainJson(key),
      fromPlainJson(item),
    ]);
    return $ordered ? OrderedMap(entries) : Map(entries);
  }
  if ($list) return List($list.map(fromPlainJson));
  if ($set) return Set($set.map(fromPlainJson));
  return mapFields(json, fromPlainJson);
}

/** Converts each field. It returns the same object if no field changes, which avoids copying hundreds of bookings. */
function mapFields(value: object, convert: (item: unknown) => unknown): unknown {
  if (Array.isArray(value)) return value.map(convert);
  let copy: Record<string, unknown> | undefined;
  for (const name in value) {
    const item = (value as Record<string, unknown>)[name];
    const convertedItem = convert(item);
    if (convertedItem === item) continue;
    copy ??= { ...value };
    copy[name] = convertedItem;
  }
  return copy ?? value;
}
