// These functions complete the form of a correction before it is sent. A correction replaces a recorded entry as a
// whole. The form carries values of that entry in hidden fields `recorded…`, so that what the person did not change is
// kept.
import type { Check } from '../../../forms/define-form';
import { readText } from '../../../forms/form-text';

/** Keeps the recorded time of day if the person did not change the day. The form itself asks only for the day. */
export const keepRecordedMoment: Check = (form, { format }) => {
  // The hidden field has the name of the day's field and the recorded moment, such as "paidAt 2026-03-02T09:30:00Z".
  const [name, moment = ''] = readText(form, 'recordedDay').split(' ');
  if (!name || Number.isNaN(Date.parse(moment))) return form;
  const isSameDay = readText(form, `${name}.start`) === format.field(moment);
  if (!isSameDay) return form;
  return withFields(form, { [`${name}.start`]: undefined, [name]: moment });
};

/** Writes the hash and the URI of an entry's attachment into one text, for the hidden field `recordedPaper`. */
export const writePaper = (paper: { readonly uri: string | null; readonly sha256: string } | null | undefined) =>
  paper?.uri ? `${paper.sha256} ${paper.uri}` : undefined;

/** Keeps the attachment of the recorded entry, unless the person attached a new file. */
export const keepRecordedPaper: Check = (form) => {
  const [sha256, ...uriParts] = readText(form, 'recordedPaper').split(' ');
  // The form that corrects a payment has its fields below `payments.0`.
  const name = form.has('payments.0.replaces') ? 'payments.0.evidence' : 'evidence';
  const hasNewPaper = form.getAll(name).some((file) => typeof file !== 'string' && file.size > 0);
  if (!sha256 || hasNewPaper) return form;
  return withFields(form, { [name]: undefined, [`${name}.sha256`]: sha256, [`${name}.uri`]: uriParts.join(' ') });
};

/** The id of a party says what kind it is. */
function getPartyKind(id: string) {
  if (id.startsWith('enterprise_')) return 'MEMBER';
  return id.startsWith('supplier_') ? 'SUPPLIER' : 'BOOK';
}

/**
 * If the correction moves a payment to another party, this sets the kind of the new party. It also removes the bills
 * and the payer, which belong to the recorded party.
 */
export const fitPaymentToParty: Check = (form) => {
  const recordedId = readText(form, 'recordedPartyId');
  const id = readText(form, 'payments.0.party.id');
  if (!recordedId || id === recordedId) return form;
  const fieldsOfRecordedParty = [...form.keys()].filter((name) => /obligationId|\.payer\./i.test(name));
  return withFields(form, {
    ...Object.fromEntries(fieldsOfRecordedParty.map((name) => [name, undefined])),
    'payments.0.party.kind': getPartyKind(id),
  });
};

/** Sets fields in a copy of the form, since a refused form is shown as it was sent. Undefined removes a field. */
export function withFields(form: FormData, fields: Readonly<Record<string, string | undefined>>): FormData {
  const copy = new FormData();
  for (const [name, value] of form) if (!Object.hasOwn(fields, name)) copy.append(name, value);
  for (const [name, value] of Object.entries(fields)) if (value !== undefined) copy.set(name, value);
  return copy;
}
