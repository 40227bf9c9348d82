// Some lists grow with new features, such as a person's tasks. Each released entry must still be somewhere in them.
import { isPlainObject, mapValues } from 'es-toolkit';
import { promisedType } from '../release';

/** Whether a value has everything that the released one had. */
function contains(current: unknown, released: unknown): boolean {
  if (promisedType(released)) return typeof current === promisedType(released);
  if (Array.isArray(released))
    return Array.isArray(current) && released.every((entry) => current.some((now) => contains(now, entry)));
  if (!isPlainObject(released)) return current === released;
  return isPlainObject(current) && Object.entries(released).every(([key, value]) => contains(current[key], value));
}

/** An entry that has changed is known by its first field, such as the name of an account. */
function findEntry(list: readonly unknown[], released: unknown): unknown {
  const name = isPlainObject(released) ? Object.fromEntries(Object.entries(released).slice(0, 1)) : released;
  return list.find((entry) => contains(entry, released)) ?? list.find((entry) => contains(entry, name));
}

/** Leaves the new entries out of an answer's lists, and puts the others in their released order. */
export function alignLists(released: unknown, current: unknown): unknown {
  if (Array.isArray(released) && Array.isArray(current))
    return released.map((entry) => alignLists(entry, findEntry(current, entry)));
  if (!isPlainObject(released) || !isPlainObject(current)) return current;
  return mapValues(current, (value, key) => alignLists(released[key], value));
}
