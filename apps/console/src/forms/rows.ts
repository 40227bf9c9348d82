// The fields in the rows of a form have numbered names, such as `lines.3.price`. The numbers shift if somebody else
// adds or removes a row while the form is open. This file matches the rows of the form as it was opened (`first`) with
// the rows of the form as it is now (`present`).
import { groupBy } from '@jointly/kernel';
import type { FirstValue } from './first-values';

/** The beginning of the names in a row, such as `lines.3.`. Undefined for a field outside of rows. */
export const findRowPrefix = (name: string): string | undefined => /^.*?\.\d+\./.exec(name)?.[0];

/** Stands for the prefix of a field that is in no row. */
const outsideRows = '';

/** Hidden fields identify a row, except for a currency or a unit, which is the same in many rows. */
const tellsRowsApart = ({ kind, name }: FirstValue): boolean => kind === 'hidden' && !/\.(currency|unit)$/.test(name);

export interface Row {
  /** Identifies the row. It stays the same when the row's number changes. */
  readonly key: string;
  /** Whether hidden fields, such as an article's code, say what the row is about. Otherwise only its position does. */
  readonly isNamed: boolean;
}

/** Returns the rows of a form by their prefixes, such as `lines.3.`. */
export function listRows(values: readonly FirstValue[]): Map<string, Row> {
  const rows = new Map<string, Row>();
  const countsByIdentity = new Map<string, number>();
  const fieldsByPrefix = groupBy(values, ({ name }) => findRowPrefix(name) ?? outsideRows);
  for (const [prefix, fields] of fieldsByPrefix) {
    if (prefix === outsideRows) continue;
    const identifyingValues = fields
      .filter(tellsRowsApart)
      .map(({ name, value }) => [name.slice(prefix.length), value]);
    const listName = prefix.replace(/\d+\.$/, '');
    const identity = JSON.stringify([listName, identifyingValues]);
    // Rows with the same identity are told apart by their order.
    const occurrence = countsByIdentity.get(identity) ?? 0;
    countsByIdentity.set(identity, occurrence + 1);
    rows.set(prefix, { key: `${identity} ${occurrence}`, isNamed: identifyingValues.length > 0 });
  }
  return rows;
}

/**
 * Returns a function that gives a field's present name, or undefined if its row is gone. If an earlier row was removed,
 * `lines.3.price` becomes `lines.2.price`.
 */
export function followRows(
  first: readonly FirstValue[],
  present: readonly FirstValue[],
): (name: string) => string | undefined {
  const firstRows = listRows(first);
  const presentPrefixesByKey = new Map([...listRows(present)].map(([prefix, { key }]) => [key, prefix]));
  return (name) => {
    const prefix = findRowPrefix(name) ?? outsideRows;
    const key = firstRows.get(prefix)?.key;
    const wasInNoRow = key === undefined;
    if (wasInNoRow) return name;
    const presentPrefix = presentPrefixesByKey.get(key);
    return presentPrefix && `${presentPrefix}${name.slice(prefix.length)}`;
  };
}
