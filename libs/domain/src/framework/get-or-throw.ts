// Reads and changes values that must exist, because an earlier event put them there.
import { ImpossibleHistory } from './existing';

/**
 * Declares only the part of a map's type that is needed here, since comparing the whole types takes the compiler
 * seconds.
 */
interface MapLike {
  get(key: never): unknown;
  set(key: never, value: never): unknown;
}
type KeyOf<AnyMap extends MapLike> = Parameters<AnyMap['get']>[0];
type ValueOf<AnyMap extends MapLike> = NonNullable<ReturnType<AnyMap['get']>>;

/** A value that a map must have, since an earlier event put it there. @throws ImpossibleHistory */
export function getOrThrow<AnyMap extends MapLike>(map: AnyMap, key: KeyOf<AnyMap>): ValueOf<AnyMap> {
  const value = map.get(key);
  if (value === undefined) throw new ImpossibleHistory();
  return value as ValueOf<AnyMap>;
}

/** The map with a change to a value that it must have. @throws ImpossibleHistory */
export const updateOrThrow = <AnyMap extends MapLike>(
  map: AnyMap,
  key: KeyOf<AnyMap>,
  change: Partial<ValueOf<AnyMap>>,
): AnyMap => map.set(key, { ...getOrThrow(map, key), ...change } as never) as AnyMap;
