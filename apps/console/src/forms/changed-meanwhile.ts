// Compares a form that replaces a record with the same form on the page as it is now.
import { minBy, xor } from 'es-toolkit';
import type { Refusal } from '@jointly/console-contract';
import { unclear } from '../texts/typed';
import type { MemberVisit, Visit } from '../visit';
import { firstValuesField, readFirstValues, type FirstValue } from './first-values';
import { readText } from './form-text';
import { mergeChanges, type Clash } from './merge';

/** Renders the page at an address, and drops the result. Without an address, it is the page that got the form. */
export type RenderPage = (visit: MemberVisit, address?: string) => Promise<unknown>;

const namesRecord = ({ kind, name }: FirstValue): boolean =>
  kind === 'fixed' || (kind === 'hidden' && /^\w+Id$/.test(name));

const isForSameRecord = (form: FormData, values: readonly FirstValue[]): boolean =>
  values.filter(namesRecord).every(({ name, value = '' }) => form.getAll(name).includes(value));

const listTypedNames = (values: readonly FirstValue[]): string[] =>
  values.flatMap(({ kind, name }) => (kind === 'typed' || kind === 'tick' ? name.replaceAll(/\d+/g, '') : []));

const hasFields = (values: readonly FirstValue[]): boolean => listTypedNames(values).length > 0;

const listFixedNames = (values: readonly FirstValue[]): string[] =>
  values.flatMap(({ kind, name }) => (kind === 'fixed' ? name : []));

/** One mutation can enter, correct and withdraw. These forms differ in their fixed values, or in having fields at all. */
const hasSamePurpose = (first: readonly FirstValue[], values: readonly FirstValue[]): boolean =>
  xor(listFixedNames(first), listFixedNames(values)).length === 0 && hasFields(first) === hasFields(values);

/** A page can have several forms for parts of one record. The one with the same fields is the same form. */
function findSameForm(form: FormData, shown: readonly (readonly FirstValue[])[]): readonly FirstValue[] | undefined {
  const first = readFirstValues(form);
  const names = listTypedNames(first);
  const candidates = shown.filter((values) => isForSameRecord(form, values) && hasSamePurpose(first, values));
  return minBy(candidates, (values) => xor(names, listTypedNames(values)).length);
}

async function findPresentValues(form: FormData, visit: MemberVisit, render: RenderPage, address?: string) {
  const shown: (readonly FirstValue[])[] = [];
  await render({ ...visit, form, onForm: (values) => void shown.push(values) }, address);
  return findSameForm(form, shown);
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
  const onOwnPage = await findPresentValues(sent, visit, render);
  const movedTo = onOwnPage ? undefined : readText(sent, 'correctionPage');
  const present = movedTo ? await findPresentValues(sent, visit, render, movedTo) : onOwnPage;
  if (!present) return { form: sent, reasons: [unclear('FORM_GONE', {})] };
  const { form, clashes, hasLostRow } = mergeChanges(sent, present);
  const reasons = clashes.filter(({ field }) => field.kind !== 'hidden').map((clash) => describeClash(visit, clash));
  return { form, movedTo, reasons: hasLostRow ? [...reasons, unclear('ROW_GONE', {})] : reasons };
}
