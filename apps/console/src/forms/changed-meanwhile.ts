// Some forms save a record as a whole, and would overwrite what somebody else has changed since they were opened. To
// prevent that, the page is rendered again before saving. The same form on it has the record's present values, and
// these are merged into the form that was sent.
import { minBy, xor } from 'es-toolkit';
import type { Refusal } from '@jointly/console-contract';
import { unclear } from '../texts/typed';
import type { MemberVisit, Visit } from '../visit';
import { firstValuesField, readFirstValues, type FirstValue } from './first-values';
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

/** One mutation can enter, correct and withdraw. These forms differ in their fixed values, or in having fields at all. */
const hasSamePurpose = (first: readonly FirstValue[], values: readonly FirstValue[]): boolean =>
  xor(listFixedNames(first), listFixedNames(values)).length === 0 && hasFields(first) === hasFields(values);

/** A page can have several forms for parts of one record. The one with the same fields is the same form. */
function findSameForm(
  form: FormData,
  shownForms: readonly (readonly FirstValue[])[],
): readonly FirstValue[] | undefined {
  const first = readFirstValues(form);
  const names = listTypedNames(first);
  const candidates = shownForms.filter((values) => isForSameRecord(form, values) && hasSamePurpose(first, values));
  return minBy(candidates, (values) => xor(names, listTypedNames(values)).length);
}

async function loadPresentValues(form: FormData, visit: MemberVisit, render: RenderPage, address?: string) {
  const shownForms: (readonly FirstValue[])[] = [];
  await render({ ...visit, form, onForm: (values) => void shownForms.push(values) }, address);
  return findSameForm(form, shownForms);
}

function describeClash({ t }: Visit, { field, typed }: Clash): Refusal {
  const write = (value = '') => field.options?.[value] ?? (value || t('frame.emptyField'));
  const values = { label: field.label ?? t('frame.oneField'), present: write(field.value), typed: write(typed) };
  return { ...unclear('CHANGED_MEANWHILE', values), path: field.name };
}

export interface Compared {
  /** The form with what others have changed since it was opened. */
  readonly form: FormData;
  readonly reasons: readonly Refusal[];
  /** The page on which the form stands now, if it has left its own. */
  readonly movedTo?: string | undefined;
}

/**
 * Gives the form with what others have changed since it was opened, and the reasons not to save it yet. The form then
 * knows the present values, so the person can save it as it is.
 */
export async function keepOthersChanges(sent: FormData, visit: MemberVisit, render: RenderPage): Promise<Compared> {
  if (!sent.has(firstValuesField)) return { form: sent, reasons: [] };
  const onOwnPage = await loadPresentValues(sent, visit, render);
  const movedTo = onOwnPage ? undefined : readText(sent, 'correctionPage');
  const present = movedTo ? await loadPresentValues(sent, visit, render, movedTo) : onOwnPage;
  if (!present) return { form: sent, reasons: [unclear('FORM_GONE', {})] };
  const { form, clashes, hasLostRow } = mergeChanges(sent, present);
  const reasons = clashes.filter(({ field }) => field.kind !== 'hidden').map((clash) => describeClash(visit, clash));
  return { form, movedTo, reasons: hasLostRow ? [...reasons, unclear('ROW_GONE', {})] : reasons };
}
