// The fields in the rows of a form have numbered names, such as `lines.3.price`. The numbers shift if somebody else
// adds or removes a row while the form is open. This file matches the rows of the form as it was opened (`first`) with
// the rows of the form as it is now (`present`).
import { groupBy } from '@jointly/kernel';
import type { FirstValue } from './first-values';

/** The beginning of the names in a row, such as `lines.3.`. Undefined for a field outside of rows. */
export const findRowPrefix = (name: string): string | undefined => /^.*?\.\d+\./.exec(name)?.[0];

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
  const counts = new Map<string, number>();
  for (const [row, fields] of groupBy(values, ({ name }) => findRowPrefix(name) ?? '')) {
    if (!row) continue;
    const identifyingValues = fields.filter(tellsRowsApart).map(({ name, value }) => [name.slice(row.length), value]);
    const listName = row.replace(/\d+\.$/, '');
    const identity = JSON.stringify([listName, identifyingValues]);
    // Rows with the same identity are told apart by their order.
    const occurrence = counts.get(identity) ?? 0;
    counts.set(identity, occurrence + 1);
    rows.set(row, { key: `${identity} ${occurrence}`, isNamed: identifyingValues.length > 0 });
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
  const presentRows = new Map([...listRows(present)].map(([row, { key }]) => [key, row]));
  return (name) => {
    const row = findRowPrefix(name) ?? '';
    const key = firstRows.get(row)?.key;
    if (key === undefined) return name;
    const presentRow = presentRows.get(key);
    return presentRow && `${presentRow}${name.slice(row.length)}`;
  };
}
