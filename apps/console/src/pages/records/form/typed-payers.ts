// The members that paid the supplier, as they were typed. A single payer needs no amount, since it paid the total.
import { range } from 'es-toolkit';
import { readText } from '../../../forms/form-text';
import { toForm, withoutFields } from '../../../forms/requests';
import { readKind } from './typed';

/** The API's limit for one record. */
export const mostPayers = 30;

export type TypedPayer = Readonly<Record<'name' | 'amount', string>>;

/** Blank rows are left out. */
export const readPayers = (form: FormData): TypedPayer[] =>
  range(mostPayers)
    .map((index) => ({
      name: readText(form, `paidBy.${index}.name`).trim(),
      amount: readText(form, `paidBy.${index}.amount.amount`).trim(),
    }))
    .filter(({ name, amount }) => name || amount);

export const readSentPayers = (form: FormData): TypedPayer[] => (readKind(form) === 'SALE' ? [] : readPayers(form));

/** Returns a copy of the form with these payers in place of its own. */
export const withPayers = (form: FormData, payers: readonly TypedPayer[]): FormData =>
  toForm([
    ...withoutFields(form, /^paidBy\./),
    ...payers.map(({ name }, index) => [`paidBy.${index}.name`, name] as const),
    ...payers.map(({ amount }, index) => [`paidBy.${index}.amount.amount`, amount] as const),
  ]);
