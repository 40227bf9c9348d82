// Lists the state of any aggregate as rows, and compares two states. A single value is one row, and so is each entry of
// a list or a map. For example, `{ title, lots: [a, b] }` has three rows: one for `title` and two for `lots`.
// An auditor's replay shows these rows. States contain both native collections and those of Immutable.js.
import { isCollection, isKeyed } from 'immutable';
import { listChanges, type FieldChange, type TypedValue } from '@jointly/domain';
import { groupBy, isSealed } from '@jointly/kernel';

/** A field of a state, or one entry of a field that is a list or a map. */
interface Row {
  readonly field: string;
  /** Its key or place among the entries. A map's keys need not be texts. Undefined for a single value. */
  readonly key?: unknown;
  readonly value: unknown;
}

/** `ballots` would show how members voted. The other fields are of use only to the program. */
const hiddenFields: ReadonlySet<string> = new Set([
  'ballots',
  'sharing',
  'sharedBy',
  'sharedBefore',
  'movedAt',
  'told',
  'progress',
  'delegates',
  'unitDecimals',
]);

/** Whether an object is an amount, a unit price or a quantity. Each of these is shown as one value. */
function isFigure(value: object): boolean {
  const fieldNames = Object.keys(value).sort().join();
  return ['currency,minor', 'amount,currency', 'unit,value'].includes(fieldNames);
}

/** Whether the value has parts that are shown one by one. */
function isComposed(value: unknown): value is object {
  if (typeof value !== 'object' || value === null || isSealed(value)) return false;
  return isCollection(value) || !isFigure(value);
}

/** The entries of a map of any kind. Undefined for other values. */
function asEntries(value: object): [unknown, unknown][] | undefined {
  const isMap = isKeyed(value) || value instanceof Map;
  return isMap ? ([...(value as Iterable<unknown>)] as [unknown, unknown][]) : undefined;
}

/** The items of a list or a set of any kind. Undefined for other values. */
function asItems(value: object): unknown[] | undefined {
  const hasItems = Array.isArray(value) || isCollection(value) || value instanceof Set;
  return hasItems ? [...(value as Iterable<unknown>)] : undefined;
}

const shownEntries = (value: object) => Object.entries(value).filter(([name]) => !hiddenFields.has(name));

function toRows(state: object, path = ''): Row[] {
  return shownEntries(state).flatMap(([name, value]: [string, unknown]): Row[] => {
    const field = `${path}${name}`;
    if (!isComposed(value)) return [{ field, value }];
    const entries = asEntries(value);
    if (entries) return entries.map(([key, value]) => ({ field, key, value }));
    const items = asItems(value);
    if (!items) return toRows(value, `${field}.`);
    return items.map((item, index) => {
      // A text, such as an id, is its own key. Other items are known by their place.
      const key = typeof item === 'string' ? item : `#${index}`;
      return { field, key, value: item };
    });
  });
}

const maxValues = 40;

/** Converts collections to plain objects and arrays. Each entry of a map becomes `{ name, value }`. */
function toPlain(value: unknown): unknown {
  if (!isComposed(value)) return value;
  const entries = asEntries(value)?.map(([name, value]) => ({ name, value }));
  const items = entries ?? asItems(value);
  if (items) return items.slice(0, maxValues).map(toPlain);
  return Object.fromEntries(shownEntries(value).map(([name, fieldValue]) => [name, toPlain(fieldValue)]));
}

/** Gives each value its type, such as MONEY. `listChanges` does that when it compares the field with nothing. */
const toTypedValues = (field: string, value: unknown): TypedValue[] =>
  listChanges({}, { [field]: [toPlain(value)] }, {}).flatMap(({ after }) => after);

/** Matches the id of a party, and captures its kind. */
const partyIdPattern = /^(enterprise|person|supplier)_/;

/** Lists the values of a row. If the row's key is the id of a party, they begin with that party. */
function toValues({ field, key, value }: Row): TypedValue[] {
  const isPlainEntry = key !== undefined && !isComposed(value);
  const values = toTypedValues(isPlainEntry ? 'value' : field, value);
  const partyKind = typeof key === 'string' ? partyIdPattern.exec(key)?.[1] : undefined;
  if (!partyKind || key === value) return values.slice(0, maxValues);

  const party = toTypedValues(`${partyKind}Id`, key);
  const otherValues = values.filter((typed) => typed.value !== key);
  return [...party, ...otherValues].slice(0, maxValues);
}

export const maxShownRows = 200;

/** Lists the rows of a state. Of a long list, only the last rows are kept, and `cut` gives its whole length. */
export function listState(state: object) {
  const fields: FieldChange[] = [];
  const cut: { field: string; count: number }[] = [];
  for (const [field, rows] of groupBy(toRows(state), (row) => row.field)) {
    for (const row of rows.slice(-maxShownRows)) fields.push({ field, before: [], after: toValues(row) });
    if (rows.length > maxShownRows) cut.push({ field, count: rows.length });
  }
  return { fields, cut };
}

const isSame = (first: unknown, second: unknown): boolean =>
  first === second || JSON.stringify(first) === JSON.stringify(second);

/** If the first value of a row has one of these types, it names the row. */
const namingTypes = ['REFERENCE', 'TEXT', 'CODE'];

/** Keeps the values that the row's other version lacks. The value that names the row is kept in any case. */
function keepDiffering(values: readonly TypedValue[], otherVersion: readonly TypedValue[]): TypedValue[] {
  return values.filter((value, index) => {
    const namesRow = index === 0 && namingTypes.includes(value.type);
    return namesRow || !otherVersion.some((otherValue) => isSame(otherValue, value));
  });
}

const indexRows = (state: object) => new Map(toRows(state).map((row) => [`${row.field} ${String(row.key)}`, row]));

/** Lists the rows that differ between two states. A changed row has only its name and the values that differ. */
export function compareStates(earlier: object, later: object): FieldChange[] {
  const oldRows = indexRows(earlier);
  const newRows = indexRows(later);
  const removedRows = [...oldRows].filter(([key]) => !newRows.has(key));
  const changedRows = [...newRows, ...removedRows]
    .map(([key, { field }]) => ({ field, oldRow: oldRows.get(key), newRow: newRows.get(key) }))
    .filter(({ oldRow, newRow }) => !isSame(oldRow?.value, newRow?.value));

  return changedRows.slice(0, maxShownRows).flatMap(({ field, oldRow, newRow }) => {
    const before = oldRow ? toValues(oldRow) : [];
    const after = newRow ? toValues(newRow) : [];
    if (isSame(before, after)) return [];
    return { field, before: keepDiffering(before, after), after: keepDiffering(after, before) };
  });
}
