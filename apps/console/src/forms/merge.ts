// Makes a form that replaces a record change only what the person changed. Everything else gets its present value.
import { difference, isEqual, union } from 'es-toolkit';
import { groupBy } from '@jointly/kernel';
import { firstValuesField, readFirstValues, writeFirstValues, type FirstValue } from './first-values';
import { toForm } from './requests';
import { findRow, followRows, listRows } from './rows';

/** A field that both the person and somebody else have changed, each to another value. */
export interface Clash {
  readonly field: FirstValue;
  readonly typed: string;
}

export interface Merged {
  readonly form: FormData;
  readonly clashes: readonly Clash[];
  /** Whether the person changed a row that somebody else has removed. */
  readonly hasLostRow: boolean;
}

/** The values of one field: when the person opened the form, as they sent it, and now. */
interface Versions {
  readonly field: FirstValue;
  readonly first: readonly string[];
  readonly typed: readonly string[];
  readonly present: readonly string[];
}

/** Browsers send line breaks as CR LF. An empty field says as much as one that is not there. */
const tidy = (values: readonly (FormDataEntryValue | undefined)[]): string[] =>
  values.flatMap((value) => (typeof value === 'string' && value.replaceAll('\r\n', '\n').trim()) || []);

const groupByName = (values: readonly FirstValue[]) => groupBy(values, ({ name }) => name);
const listValues = (fields: readonly FirstValue[] = []): string[] => tidy(fields.map(({ value }) => value));

const isOwnChange = ({ first, typed }: Versions): boolean => !isEqual(typed, first);
const isOthersChange = ({ first, present }: Versions): boolean => !isEqual(present, first);
const differs = ({ typed, present }: Versions): boolean => !isEqual(typed, present);

/** @param present the values with which the same form begins now */
export function mergeChanges(sent: FormData, present: readonly FirstValue[]): Merged {
  const first = readFirstValues(sent);
  const rename = followRows(first, present);
  const form = toForm([...sent].flatMap(([name, value]) => [rename(name) ?? []].flat().map((to) => [to, value])));
  const firstByName = groupByName(first.map((field) => ({ ...field, name: rename(field.name) ?? '' })));
  const versions = [...groupByName(present)].flatMap(([name, fields]) =>
    fields.slice(0, 1).map((field) => ({
      field,
      first: listValues(firstByName.get(name)),
      typed: tidy(form.getAll(name)),
      present: listValues(fields),
    })),
  );
  const clashes = groupByThing(versions, present).flatMap((thing) => mergeThing(form, thing));
  form.set(firstValuesField, writeFirstValues(present));
  const inLostRows = first.filter(({ name }) => !rename(name));
  return { form, clashes, hasLostRow: hasChangedAny(sent, inLostRows) };
}

/** The form is read once, since its sender decides how many fields there are. */
function hasChangedAny(sent: FormData, first: readonly FirstValue[]): boolean {
  const sentByName = groupBy([...sent], ([name]) => name);
  const listSent = (name: string) => tidy((sentByName.get(name) ?? []).map(([, value]) => value));
  return [...groupByName(first)].some(([name, fields]) => !isEqual(listSent(name), listValues(fields)));
}

/** Each field is merged by itself. A row that only has its place may be another row by now, so it is merged as one. */
function groupByThing(versions: readonly Versions[], present: readonly FirstValue[]): (readonly Versions[])[] {
  const rows = listRows(present);
  const findThing = ({ field: { name } }: Versions): string => {
    const row = findRow(name) ?? name;
    return rows.get(row)?.isNamed ? name : row;
  };
  return [...groupBy(versions, findThing).values()];
}

/** Writes what others changed into the form, unless the person changed it too. */
function mergeThing(form: FormData, thing: readonly Versions[]): Clash[] {
  const [{ field, first, typed, present }, ...more] = thing as [Versions, ...Versions[]];
  if (!thing.some(isOthersChange)) return [];
  if (field.kind === 'tick' && more.length === 0) {
    setValues(form, field.name, union(difference(present, difference(first, typed)), difference(typed, first)));
    return [];
  }
  if (thing.some(isOwnChange))
    return thing.filter(differs).map((versions) => ({ field: versions.field, typed: versions.typed.join(', ') }));
  for (const versions of thing) setValues(form, versions.field.name, versions.present, versions.field.kind);
  return [];
}

/** An emptied field stays in the form. Otherwise a page that shows the form again would fill it in. */
function setValues(form: FormData, name: string, values: readonly string[], kind = 'tick'): void {
  form.delete(name);
  for (const value of values) form.append(name, value);
  if (kind === 'typed' && values.length === 0) form.set(name, '');
}
