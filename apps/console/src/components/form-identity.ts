// A page can have several forms for one mutation. Their fixed values tell which of them a request is meant for.
import { createHash } from 'node:crypto';
import { isUndefined, omitBy, sumBy } from 'es-toolkit';
import { firstValuesField, readFirstValues } from '../forms/first-values';
import { useVisit, type Visit } from '../visit';
import { draftFor, type FormIdentity } from './draft';
import { isOpened } from './menu/address';
import { usePageState } from './page-state';

/** Stands for a form's fixed values in an address. */
export const fingerprint = ({ values = {} }: FormIdentity): string =>
  createHash('sha256').update(JSON.stringify(values)).digest('hex').slice(0, 10);

/** Whether this form was sent. A correction has more fixed values than the form that adds an entry, and is not that form. */
export function isSameForm(sentForm: FormData, { mutation, values }: FormIdentity): boolean {
  const fixedValues = omitBy({ do: mutation, ...values }, isUndefined);
  return (
    Object.entries(fixedValues).every(([name, value]) => sentForm.get(name) === String(value)) &&
    readFirstValues(sentForm).every(({ kind, name }) => kind !== 'fixed' || !values || name in fixedValues)
  );
}

export const isRefused = ({ refused }: Visit, form: FormIdentity): boolean =>
  refused !== undefined && isSameForm(refused.form, form);

/**
 * Says how well the refused form or the draft fits this form: the more of its fixed values they have, the better.
 * Returns undefined if neither is meant for it.
 */
export function measureFit(visit: Visit, form: FormIdentity): number | undefined {
  const { refused, address } = visit;
  const fixedValues = Object.entries(omitBy(form.values ?? {}, isUndefined));
  if (refused) {
    // Without first values, only the address tells which form was sent.
    const isNamedByAddress = address.searchParams.has('row') && !refused.form.has(firstValuesField);
    return isRefused(visit, form) && !isNamedByAddress ? fixedValues.length : undefined;
  }
  const draft = draftFor(visit, form);
  return draft && sumBy(fixedValues, ([name, value]) => (draft.values.get(name) === value ? 1 : -1));
}

/** Notes that the request may be meant for this form on the page, and not for a menu's form with the same mutation. */
export function useAsCandidate(form: FormIdentity): void {
  const visit = useVisit();
  const { candidates } = usePageState();
  const row = visit.address.searchParams.get('row');
  const isOpen = isOpened(visit, form.mutation);
  // A step leaves the menu once it is the next one. An entry that still has its address comes first.
  const hasLeftMenu = isOpen && row === fingerprint(form);
  const fit = isOpen && row === null ? Infinity : measureFit(visit, form);
  if (fit !== undefined || hasLeftMenu) candidates.unshift({ fit: fit ?? 0 });
}
