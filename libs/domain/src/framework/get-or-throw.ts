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
type KeyOf<All extends MapLike> = Parameters<All['get']>[0];
type ValueOf<All extends MapLike> = NonNullable<ReturnType<All['get']>>;

/** A value that a map must have, since an earlier event put it there. @throws ImpossibleHistory */
export function getOrThrow<All extends MapLike>(map: All, key: KeyOf<All>): ValueOf<All> {
  const value = map.get(key);
  if (value === undefined) throw new ImpossibleHistory();
  return value as ValueOf<All>;
}

/** The map with a change to a value that it must have. @throws ImpossibleHistory */
export const updateOrThrow = <All extends MapLike>(map: All, key: KeyOf<All>, change: Partial<ValueOf<All>>): All =>
  map.set(key, { ...getOrThrow(map, key), ...change } as never) as All;
