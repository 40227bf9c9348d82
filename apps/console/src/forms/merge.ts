// Some forms save a record as a whole. This file keeps such a form from undoing what others changed while it was open.
// It is a three-way merge of three values of each field:
// - the first value, which the field had when the person opened the form
// - the typed value, which the person sent
// - the present value, which the field would have if the form were opened again
// A field that the person did not change gets its present value.
import { difference, isEqual, union, uniq } from 'es-toolkit';
import { groupBy, orThrow } from '@jointly/kernel';
import { firstValuesField, readFirstValues, writeFirstValues, type FirstValue } from './first-values';
import { findRowPrefix, followRows, listRows } from './rows';

/** A field that both the person and somebody else have changed, each to another value. */
export interface Clash {
  readonly field: FirstValue;
  readonly typed: string;
}

export interface Merged {
  readonly form: FormData;
  readonly clashes: readonly Clash[];
  /** The prefixes of the rows that the person changed and somebody else has removed. */
  readonly lostRows: readonly string[];
}

/** The values of one field: when the person opened the form, as they sent it, and now. */
interface Versions {
  readonly field: FirstValue;
  readonly first: readonly string[];
  readonly typed: readonly string[];
  readonly present: readonly string[];
}

/** Makes values comparable. It trims texts, turns the browser's CR LF into LF, and drops files and empty texts. */
const tidy = (values: readonly (FormDataEntryValue | undefined)[]): string[] =>
  values
    .filter((value) => typeof value === 'string')
    .map((text) => text.replaceAll('\r\n', '\n').trim())
    .filter((text) => text !== '');

const groupByName = (values: readonly FirstValue[]) => groupBy(values, ({ name }) => name);
const listValues = (fields: readonly FirstValue[] = []): string[] => tidy(fields.map(({ value }) => value));

const isOwnChange = ({ first, typed }: Versions): boolean => !isEqual(typed, first);
const isOthersChange = ({ first, present }: Versions): boolean => !isEqual(present, first);
const typedDiffersFromPresent = ({ typed, present }: Versions): boolean => !isEqual(typed, present);

/**
 * Returns a copy of the sent form with other people's changes merged in, and the fields that could not be merged.
 * @param present the values with which the same form begins now
 */
export function mergeChanges(sentForm: FormData, present: readonly FirstValue[]): Merged {
  const first = readFirstValues(sentForm);
  // Others may have added or removed rows, so the field `lines.3.price` may have become `lines.2.price`.
  const findPresentName = followRows(first, present);
  const form = renameFields(sentForm, findPresentName);
  const nameInLostRow = '';
  const renamedFirstValues = first.map((field) => ({ ...field, name: findPresentName(field.name) ?? nameInLostRow }));
  const versions = listVersions(renamedFirstValues, form, present);
  const clashes: Clash[] = [];
  for (const group of groupForMerging(versions, present)) clashes.push(...mergeGroup(form, group));
  form.set(firstValuesField, writeFirstValues(present));
  const fieldsOfLostRows = first.filter(({ name }) => !findPresentName(name));
  const lostRows = uniq(listChangedNames(sentForm, fieldsOfLostRows).flatMap((name) => findRowPrefix(name) ?? []));
  return { form, clashes, lostRows };
}

/** Copies the form with the present numbers of its rows. The fields of removed rows are left out. */
function renameFields(sentForm: FormData, findPresentName: (name: string) => string | undefined): FormData {
  const form = new FormData();
  for (const [name, value] of sentForm) {
    const presentName = findPresentName(name);
    if (presentName !== undefined) form.append(presentName, value);
  }
  return form;
}

/** Lists the three versions of each field that the form has now. */
function listVersions(first: readonly FirstValue[], form: FormData, present: readonly FirstValue[]): Versions[] {
  const firstByName = groupByName(first);
  return [...groupByName(present)].map(([name, fields]) => ({
    field: orThrow(fields[0], 'the first field of a name'),
    first: listValues(firstByName.get(name)),
    typed: tidy(form.getAll(name)),
    present: listValues(fields),
  }));
}

/**
 * Lists which of these fields the person changed. The form is grouped by name once, because a search for each field
 * would be slow in a form with very many fields.
 */
function listChangedNames(sentForm: FormData, first: readonly FirstValue[]): string[] {
  const sentByName = groupBy([...sentForm], ([name]) => name);
  const listSent = (name: string) => tidy((sentByName.get(name) ?? []).map(([, value]) => value));
  return [...groupByName(first)]
    .filter(([name, fields]) => !isEqual(listSent(name), listValues(fields)))
    .map(([name]) => name);
}

/**
 * Groups the fields that are merged as one. Most fields are merged by themselves. But a row that is identified only by
 * its position may be another row by now, so its fields stay together.
 */
function groupForMerging(versions: readonly Versions[], present: readonly FirstValue[]): (readonly Versions[])[] {
  const rows = listRows(present);
  const findGroupName = ({ field: { name } }: Versions): string => {
    const rowPrefix = findRowPrefix(name);
    const isOutsideRows = rowPrefix === undefined;
    if (isOutsideRows) return name;
    const isRowKnownByContent = rows.get(rowPrefix)?.isNamed;
    return isRowKnownByContent ? name : rowPrefix;
  };
  return [...groupBy(versions, findGroupName).values()];
}

/** Applies the ticks that the person set and removed to the present ones. Tick boxes therefore never clash. */
function mergeTicks({ first, typed, present }: Versions): string[] {
  const removedTicks = difference(first, typed);
  const addedTicks = difference(typed, first);
  return union(difference(present, removedTicks), addedTicks);
}

/** Writes what others changed into the form. If the person changed the group too, it returns the clashes instead. */
function mergeGroup(form: FormData, group: readonly Versions[]): Clash[] {
  if (!group.some(isOthersChange)) return [];
  const onlyField = group.length === 1 ? group[0] : undefined;
  if (onlyField?.field.kind === 'tick') {
    setValues(form, onlyField.field.name, mergeTicks(onlyField), 'tick');
    return [];
  }
  if (group.some(isOwnChange))
    return group
      .filter(typedDiffersFromPresent)
      .map((versions) => ({ field: versions.field, typed: versions.typed.join(', ') }));
  for (const versions of group) setValues(form, versions.field.name, versions.present, versions.field.kind);
  return [];
}

/**
 * Replaces the values of a field. A typed field without a value stays in the form as an empty text. If it were missing,
 * a page that shows the form again would fill it in.
 */
function setValues(form: FormData, name: string, values: readonly string[], kind: FirstValue['kind']): void {
  form.delete(name);
  for (const value of values) form.append(name, value);
  if (kind === 'typed' && values.length === 0) form.set(name, '');
}
