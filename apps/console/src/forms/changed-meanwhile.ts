// Some forms save a record as a whole, and would overwrite what somebody else has changed since they were opened. To
// prevent that, the page is rendered again before saving. The same form on it has the record's present values, and
// these are merged into the form that was sent.
//
// A `FirstValue` is one field of a form with the value that it has before anybody types. The sent form carries the
// first values from the time when it was opened. Those of the newly rendered form are called the present values.
import { minBy, uniq, xor } from 'es-toolkit';
import type { Refusal } from '@jointly/console-contract';
import { unclear } from '../texts/typed';
import type { MemberVisit, Visit } from '../visit';
import { entersNewRecord, firstValuesField, readFirstValues, subjectField, type FirstValue } from './first-values';
import { readText } from './form-text';
import { mergeChanges, type Clash } from './merge';

/** Renders the page at an address, and drops the result. Without an address, it is the page that got the form. */
export type RenderPage = (visit: MemberVisit, address?: string) => Promise<unknown>;

/** Whether a value says which record the form is for: a fixed value, or a hidden id such as `enterpriseId`. */
const namesRecord = ({ kind, name }: FirstValue): boolean =>
  kind === 'fixed' || (kind === 'hidden' && /^\w+Id$/.test(name));

const isForSameRecord = (form: FormData, values: readonly FirstValue[]): boolean =>
  values.filter(namesRecord).every(({ name, value = '' }) => form.getAll(name).includes(value));

/** Lists the names of the fields that people fill in, without the numbers of rows. */
const listTypedNames = (values: readonly FirstValue[]): string[] =>
  values.filter(({ kind }) => kind === 'typed' || kind === 'tick').map(({ name }) => name.replaceAll(/\d+/g, ''));

const hasFields = (values: readonly FirstValue[]): boolean => listTypedNames(values).length > 0;

const listFixedNames = (values: readonly FirstValue[]): string[] =>
  values.filter(({ kind }) => kind === 'fixed').map(({ name }) => name);

/**
 * Whether two forms do the same thing. One mutation can have separate forms to enter, correct and withdraw a record.
 * Such forms differ in the names of their fixed values, or in whether they have fields to fill in.
 */
function hasSamePurpose(firstValues: readonly FirstValue[], values: readonly FirstValue[]): boolean {
  const hasSameFixedNames = countDifferences(listFixedNames(firstValues), listFixedNames(values)) === 0;
  return hasSameFixedNames && hasFields(firstValues) === hasFields(values);
}

/** Counts the names that are in only one of the two lists. */
const countDifferences = (names: readonly string[], otherNames: readonly string[]): number =>
  xor(names, otherNames).length;

/**
 * Finds the sent form among the forms of the newly rendered page, and returns its present values. A page can have
 * several forms for parts of one record. The form whose field names differ least from the sent form's is chosen.
 */
function findSameForm(
  form: FormData,
  shownForms: readonly (readonly FirstValue[])[],
): readonly FirstValue[] | undefined {
  const firstValues = readFirstValues(form);
  const names = listTypedNames(firstValues);
  const candidates = shownForms.filter((values) => !entersNewRecord(values) && hasSamePurpose(firstValues, values));
  return minBy(candidates, (values) => countDifferences(names, listTypedNames(values)));
}

/** Renders the page again. Each guarded form on it reports its values by calling `onForm`. */
async function loadFormsOfRecord(form: FormData, visit: MemberVisit, render: RenderPage, address?: string) {
  const shownForms: (readonly FirstValue[])[] = [];
  await render({ ...visit, form, onForm: (values) => void shownForms.push(values) }, address);
  return shownForms.filter((values) => isForSameRecord(form, values));
}

const loadPresentValues = async (form: FormData, visit: MemberVisit, render: RenderPage, address?: string) =>
  findSameForm(form, await loadFormsOfRecord(form, visit, render, address));

/** Whether the form has chosen a member, a lot or another thing that this list no longer offers. */
function isChoiceGone(form: FormData, { name, options }: FirstValue): boolean {
  if (!options || !name.endsWith('Id')) return false;
  const chosen = readText(form, name);
  return chosen !== '' && !Object.hasOwn(options, chosen);
}

const refuseChoice = (path: string): Refusal => ({ ...unclear('CHOICE_GONE', {}), path });

/**
 * Refuses a new record whose subject has left its list. Usually somebody else has entered that record meanwhile, and
 * this form would replace it. Returns undefined if the whole form is gone.
 */
async function checkSubject(form: FormData, visit: MemberVisit, render: RenderPage): Promise<Refusal[] | undefined> {
  const listName = readText(form, subjectField);
  const shownForms = await loadFormsOfRecord(form, visit, render);
  const lists = shownForms.flat().filter(({ name, options }) => name === listName && options);
  if (lists.length === 0) return undefined;
  return lists.every((list) => isChoiceGone(form, list)) ? [refuseChoice(listName)] : [];
}

/** Builds the refusal for a field that both the person and somebody else have changed. */
function describeClash({ t }: Visit, { field, typed }: Clash): Refusal {
  const write = (value = '') => {
    const optionLabel = field.options?.[value];
    return optionLabel ?? (value || t('frame.emptyField'));
  };
  const values = { label: field.label ?? t('frame.oneField'), present: write(field.value), typed: write(typed) };
  return { ...unclear('CHANGED_MEANWHILE', values), path: field.name };
}

/** Builds the refusals for changed rows that are gone. A row can give its name in the hidden field `about`. */
function describeLostRows(sentForm: FormData, rowPrefixes: readonly string[]): Refusal[] {
  const fields = new Map(sentForm);
  const names = uniq(rowPrefixes.map((prefix) => fields.get(`${prefix}about`) as string | undefined));
  return names.map((about) => ({ ...unclear('ROW_GONE', {}), about }));
}

export interface Compared {
  /** The form with what others have changed since it was opened. */
  readonly form: FormData;
  readonly reasons: readonly Refusal[];
  /** The page on which the form stands now, if it has left its own. */
  readonly movedTo?: string | undefined;
}

/**
 * Merges other people's changes into the sent form. Returns the merged form, and any reasons not to save it yet. The
 * merged form has the present values as its first values, so the same clash does not stop it a second time.
 */
export async function keepOthersChanges(
  sentForm: FormData,
  visit: MemberVisit,
  render: RenderPage,
  isOfferedWhileAllowed = false,
): Promise<Compared> {
  const reasonsIfGone = isOfferedWhileAllowed ? [] : [unclear('FORM_GONE', {})];
  if (sentForm.has(subjectField))
    return { form: sentForm, reasons: (await checkSubject(sentForm, visit, render)) ?? reasonsIfGone };
  if (!sentForm.has(firstValuesField)) return { form: sentForm, reasons: [] };
  const valuesOnOwnPage = await loadPresentValues(sentForm, visit, render);
  // Some forms leave their page once the record is saved. `correctionPage` names the page that has the form afterwards.
  const movedTo = valuesOnOwnPage ? undefined : readText(sentForm, 'correctionPage');
  const presentValues = movedTo ? await loadPresentValues(sentForm, visit, render, movedTo) : valuesOnOwnPage;
  if (!presentValues) return { form: sentForm, reasons: reasonsIfGone };
  const { form, clashes, lostRows } = mergeChanges(sentForm, presentValues);
  const visibleClashes = clashes.filter(({ field }) => field.kind !== 'hidden');
  const reasons = visibleClashes.map((clash) => describeClash(visit, clash));
  const goneChoices = presentValues.filter((field) => isChoiceGone(form, field)).map(({ name }) => refuseChoice(name));
  return { form, movedTo, reasons: [...reasons, ...goneChoices, ...describeLostRows(sentForm, lostRows)] };
}
