// The rows of the form that splits an expense, as they were typed. A browser sends no unticked box, so the hidden field
// `listed` names the member of each row.
import { idsOf } from '@jointly/kernel';
import { readText } from '../../forms/form-text';
import { withoutFields } from '../../forms/requests';

export interface TypedRow {
  readonly id: string;
  readonly isTicked: boolean;
  readonly quantity: string;
  readonly amount: string;
  readonly extra: string;
}

export const mostRowsInForm = 100;

export const toBlankRow = (id: string): TypedRow => ({ id, isTicked: false, quantity: '', amount: '', extra: '' });

export const hasFigure = ({ quantity, amount, extra }: TypedRow): boolean => Boolean(quantity || amount || extra);

export const readRows = (form: FormData): TypedRow[] =>
  (readText(form, 'listed').match(/\w+/g) ?? []).slice(0, mostRowsInForm).map((id, index) => ({
    id,
    isTicked: form.get(`rows.${index}.enterpriseId`) === id,
    quantity: readText(form, `rows.${index}.quantity`).trim(),
    amount: readText(form, `rows.${index}.amount.amount`).trim(),
    extra: readText(form, `rows.${index}.extra.amount`).trim(),
  }));

/** Returns a copy of the form with these rows in place of its own. */
export function withRows(form: FormData, rows: readonly TypedRow[]): FormData {
  const copy = withoutFields(form, /^rows\./);
  copy.set('listed', idsOf(rows).join(' '));
  for (const [index, { id, isTicked, quantity, amount, extra }] of rows.entries()) {
    if (isTicked) copy.set(`rows.${index}.enterpriseId`, id);
    copy.set(`rows.${index}.quantity`, quantity);
    copy.set(`rows.${index}.amount.amount`, amount);
    copy.set(`rows.${index}.extra.amount`, extra);
  }
  return copy;
}

/** Whether the amount paid has a minus or brackets. Without them, a refund would make the others owe more. */
export const isRefundAsPaid = (form: FormData): boolean => /[-−–(]\s*\D{0,4}\d/.test(readText(form, 'paid.amount'));
