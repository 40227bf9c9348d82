// Lists the state of any aggregate as rows, and compares two states.
import { uniq } from 'es-toolkit';
import { isCollection, isKeyed } from 'immutable';
import { listChanges, type FieldChange, type TypedValue } from '@jointly/domain';
import { groupBy, isSealed } from '@jointly/kernel';

/** A field of a state, or one entry of a field that is a list or a map. */
interface Row {
  readonly field: string;
  /** Its key or place among the entries. Undefined for a single value. */
  readonly key?: string;
  readonly value: unknown;
}

/** How members voted is never shown. The others are of use only to the program. */
const leftOut: ReadonlySet<string> = new Set([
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

/** Whether it is an amount, a unit price or a quantity. These are shown as one value. */
const isFigure = (value: object): boolean =>
  ['currency,minor', 'amount,currency', 'unit,value'].includes(Object.keys(value).sort().join());

const isComposed = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !isSealed(value) && (isCollection(value) || !isFigure(value));

const asEntries = (value: object): [string, unknown][] | undefined =>
  isKeyed(value) || value instanceof Map ? ([...(value as Iterable<unknown>)] as [string, unknown][]) : undefined;

const asItems = (value: object): unknown[] | undefined =>
  Array.isArray(value) || isCollection(value) || value instanceof Set ? [...(value as Iterable<unknown>)] : undefined;

const shownEntries = (value: object) => Object.entries(value).filter(([name]) => !leftOut.has(name));

function toRows(state: object, path = ''): Row[] {
  return shownEntries(state).flatMap(([name, value]: [string, unknown]): Row[] => {
    const field = `${path}${name}`;
    if (!isComposed(value)) return [{ field, value }];
    const entries = asEntries(value);
    if (entries) return entries.map(([key, value]) => ({ field, key, value }));
    const items = asItems(value);
    if (!items) return toRows(value, `${field}.`);
    return items.map((value, index) => ({ field, key: typeof value === 'string' ? value : `#${index}`, value }));
  });
}

const mostValues = 40;

/** Converts collections to plain objects and arrays. Each entry of a map becomes `{ name, value }`. */
function toPlain(value: unknown): unknown {
  if (!isComposed(value)) return value;
  const entries = asEntries(value)?.map(([name, value]) => ({ name, value }));
  const items = (entries ?? asItems(value))?.slice(0, mostValues).map(toPlain);
  return items ?? Object.fromEntries(shownEntries(value).map(([name, one]) => [name, toPlain(one)]));
}

const toTypedValues = (field: string, value: unknown): TypedValue[] =>
  listChanges({}, { [field]: [toPlain(value)] }, {}).flatMap(({ after }) => after);

/** A row begins with the party that it is listed under. */
function toValues({ field, key, value }: Row): TypedValue[] {
  const [, party] = /^(enterprise|person|supplier)_/.exec(key ?? '') ?? [];
  const name = party && key !== value ? toTypedValues(`${party}Id`, key) : [];
  // The party's id is in `name` already, so it is left out here.
  const values = toTypedValues(key === undefined || isComposed(value) ? field : 'value', value).filter(
    (one) => !party || one.value !== key || key === value,
  );
  return [...name, ...values].slice(0, mostValues);
}

export const mostRows = 200;

/** The fields of a state. `cut` has the lists that were too long, with their whole lengths. */
export function listState(state: object) {
  const fields = [...groupBy(toRows(state), ({ field }) => field)];
  return {
    fields: fields.flatMap(([field, rows]) =>
      rows.slice(-mostRows).map((row): FieldChange => ({ field, before: [], after: toValues(row) })),
    ),
    cut: fields.flatMap(([field, { length }]) => (length > mostRows ? [{ field, count: length }] : [])),
  };
}

const isSame = (one: unknown, other: unknown): boolean =>
  one === other || JSON.stringify(one) === JSON.stringify(other);

/** The rows that differ. Of a row that changed, only its name and the values that differ are listed. */
export function compareStates(earlier: object, later: object): FieldChange[] {
  const byKey = (state: object) => new Map(toRows(state).map((row) => [`${row.field} ${row.key}`, row]));
  const old = byKey(earlier);
  const present = byKey(later);
  return uniq([...present.keys(), ...old.keys()])
    .map((key) => [old.get(key), present.get(key)])
    .filter(([was, is]) => !isSame(was?.value, is?.value))
    .slice(0, mostRows)
    .flatMap(([was, is]) => {
      const [before = [], after = []] = [was, is].map((row) => row && toValues(row));
      if (isSame(before, after)) return [];
      // A first value that names the row is kept, even if it is unchanged.
      const differs = (others: TypedValue[]) => (value: TypedValue, index: number) =>
        (index === 0 && ['REFERENCE', 'TEXT', 'CODE'].includes(value.type)) ||
        !others.some((one) => isSame(one, value));
      return [
        { field: (is ?? was)!.field, before: before.filter(differs(after)), after: after.filter(differs(before)) },
      ];
    });
}
