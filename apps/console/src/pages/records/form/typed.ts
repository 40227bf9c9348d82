// Reads and writes the texts in the form that records a past joint action. The form keeps the fields of all kinds, so
// that a change of the kind loses nothing. The kind CAMPAIGN is a fair.
import { mapValues, range } from 'es-toolkit';
import { readText } from '../../../forms/form-text';
import { withoutFields } from '../../../forms/requests';
import type { Names } from '../../../parts/pickers/names';

export const kinds = ['PURCHASE', 'SALE', 'CAMPAIGN', 'MACHINE'] as const;
export type Kind = (typeof kinds)[number];

/** The API's limit for one record. */
export const mostRows = 300;
/** Empty rows count here too. */
export const mostRowsInForm = 1_000;

export const readKind = (form: FormData): Kind => kinds.find((kind) => kind === form.get('kind')) ?? 'PURCHASE';

const rateFields = ['purchaseFee.percent', 'salesTax.percent'];

const unusedFields: Readonly<Record<Kind, readonly string[]>> = {
  PURCHASE: ['grant.amount', 'commission.amount', 'machineId', 'isTurnover'],
  SALE: [...rateFields, 'grant.amount', 'machineId', 'isTurnover'],
  CAMPAIGN: [...rateFields, 'commission.amount', 'machineId', 'unit'],
  MACHINE: ['purchaseFee.percent', 'commission.amount', 'grant.amount', 'unit'],
};

/**
 * The fields that the form neither shows nor sends. A sale has a field for tax only if the association has a rate of
 * sales tax, or if the sale that is corrected had tax.
 */
export function listUnusedFields(form: FormData): readonly string[] {
  const kind = readKind(form);
  const isTaxed = readText(form, 'salesTax.percent') || (form.has('corrects') && readText(form, 'tax.amount'));
  return kind === 'SALE' && !isTaxed ? [...unusedFields.SALE, 'tax.amount'] : unusedFields[kind];
}

/** Under OUTSIDE and REPAID the association bills nobody, so the terms of billing are not sent either. */
export const listUnsentFields = (form: FormData): string[] => [
  ...listUnusedFields(form),
  ...(['OUTSIDE', 'REPAID'].includes(readText(form, 'settlement')) ? [...rateFields, 'isTurnover'] : []),
];

/** A fair counts stands and a machine hours, unless the record that is corrected or copied has another unit. */
export function readUnit(form: FormData): string {
  const kind = readKind(form);
  const hasEarlierUnit = form.has('corrects') || form.get('copiedKind') === kind;
  if (hasEarlierUnit || !unusedFields[kind].includes('unit')) return readText(form, 'unit').trim();
  return kind === 'MACHINE' ? 'h' : '';
}

/** The names of a row's fields, after `rows.<index>.`. A row has a typed `name` until its member is known. */
const rowFields = {
  enterpriseId: 'enterpriseId',
  name: 'name',
  day: 'usedAt.start',
  quantity: 'quantity',
  amount: 'amount.amount',
  alone: 'alone.amount',
  taxRate: 'taxRate.percent',
};
export type TypedRow = Readonly<typeof rowFields>;

export const blankRow: TypedRow = mapValues(rowFields, () => '');

export const isBlank = (row: TypedRow): boolean => Object.values(row).every((text) => text === '');

/** Spreadsheets have a zero or a dash for a member that did not take part. */
export const hasFigures = ({ quantity, amount, alone }: TypedRow): boolean =>
  /[^0.,\s\p{Pd}]/u.test(quantity + amount + alone);

/** Each row keeps its index, by which refusals name it. */
export function readRows(form: FormData): TypedRow[] {
  const texts = new Map([...form].map(([name, value]) => [name, typeof value === 'string' ? value.trim() : '']));
  const count = Math.min(Number.parseInt(readText(form, 'rowCount')) || 0, mostRowsInForm);
  return range(count).map((index) => mapValues(rowFields, (field) => texts.get(`rows.${index}.${field}`) ?? ''));
}

/** Returns a copy of the form with these rows in place of its own. */
export function withRows(form: FormData, rows: readonly TypedRow[]): FormData {
  const copy = withoutFields(form, /^rows\./);
  copy.set('rowCount', String(rows.length));
  for (const [index, row] of rows.entries()) {
    for (const key of Object.keys(rowFields) as (keyof TypedRow)[])
      if (row[key]) copy.append(`rows.${index}.${rowFields[key]}`, row[key]);
  }
  return copy;
}

export const withMemberIds = (rows: readonly TypedRow[], members: Names): TypedRow[] =>
  rows.map((row) => ({ ...row, enterpriseId: row.enterpriseId || (members.findId(row.name) ?? '') }));

/** The rows as the API gets them. Those of members who did not take part are blank. */
export function toSentRows(rows: readonly TypedRow[], kind: Kind): TypedRow[] {
  const countsStands = kind === 'CAMPAIGN' && rows.some((row) => hasFigures(row) && row.quantity);
  return rows.map((row) => {
    if (!hasFigures(row)) return blankRow;
    return {
      ...row,
      day: kind === 'MACHINE' ? row.day : '',
      taxRate: kind === 'PURCHASE' ? row.taxRate : '',
      quantity: row.quantity || (countsStands ? '0' : ''),
    };
  });
}
