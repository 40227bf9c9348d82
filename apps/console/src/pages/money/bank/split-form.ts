// One row of a bank statement can pay for several members, such as 70.00 that are 30.00 for Birch and 40.00 for Cedar.
// When the import form is sent, this file replaces such a row with one row for each part. The parts of row 3 come from:
// - `each.payments.3.`, the row's choice, if the treasurer has picked the suggested split, or
// - `split.3.name` and `split.3.amount`, which the treasurer types once for each part. The hidden fields
//   `split.3.suggested` add the bills that the row names for a party.
//
// `each.payments.3.with` has the day, the amount and the reference of the row, as a query string.
import { uniq } from 'es-toolkit';
import type { Unclear } from '@jointly/console-contract';
import type { Check } from '../../../forms/define-form';
import { parsedField, readText } from '../../../forms/form-text';
import { withoutFields } from '../../../forms/requests';
import { isAboveZero, isZero, less, plus } from '../../../parts/money/amounts';
import { unclear } from '../../../texts/typed';
import type { MemberVisit } from '../../../visit';

interface Part {
  /** The party and its bills, as a query string. Empty if no party has the typed name. */
  readonly choice: string;
  /** As it was typed. */
  readonly amount: string;
}

export const encodeParts = (parts: readonly Part[]): string =>
  new URLSearchParams({ parts: JSON.stringify(parts.map(({ choice, amount }) => ({ choice, amount }))) }).toString();

const readAll = (form: FormData, name: string): string[] =>
  form.getAll(name).filter((value) => typeof value === 'string');

/** Reads the parts from the row's choice. If the form has several choices for the row, the last one counts. */
function readChosenParts(form: FormData, row: string): Part[] {
  const choice = readAll(form, `each.payments.${row}.`).findLast(Boolean);
  return Object.values(parsedField(new URLSearchParams(choice).get('parts') ?? '[]')) as Part[];
}

function readTypedParts(form: FormData, row: string, parties: Readonly<Record<string, unknown>>): Part[] {
  const amounts = readAll(form, `split.${row}.amount`);
  const suggested = readAll(form, `split.${row}.suggested`);
  return readAll(form, `split.${row}.name`).flatMap((name, line) => {
    const amount = amounts[line]?.trim() ?? '';
    if (!name.trim() && !amount) return [];
    const party = parties[name.trim()];
    if (typeof party !== 'string') return { choice: '', amount };
    return { choice: suggested.find((choice) => choice.startsWith(`${party}&`)) ?? party, amount };
  });
}

/** Refuses the parts unless each has a party and an amount, and the amounts add up to the payment's. */
function checkParts(parts: readonly Part[], payment: URLSearchParams, { format }: MemberVisit): Unclear | undefined {
  const currency = payment.get('amount.currency') ?? '';
  const text = payment.get('reference') ?? '';
  const read = (typed: string | null) => format.read(typed ?? '', { currency });
  const amounts = parts.map(({ choice, amount }) => choice && read(amount));
  const whole = read(payment.get('amount.amount'));
  const isAmount = (amount: unknown): amount is string => typeof amount === 'string' && isAboveZero({ amount });
  if (!isAmount(whole) || !amounts.every(isAmount)) return unclear('SPLIT_INCOMPLETE', { text });
  const sum = amounts.reduce((total, amount) => plus(total, amount), '0');
  if (isZero({ amount: less(whole, sum) })) return undefined;
  const show = (amount: string) => format.money({ amount, currency });
  return unclear('SPLIT_DIFFERS', { text, sum: show(sum), amount: show(whole) });
}

/** The number of a part's new row. It is above a million, so that it can't be that of a row of the statement. */
const numberPart = (row: string, index: number): number => (index + 1) * 1_000_000 + Number(row);

function replaceByParts(form: FormData, row: string, parts: readonly Part[]): FormData {
  const splitForm = withoutFields(form, new RegExp(`^(same\\.)?each\\.payments\\.${row}\\.`));
  for (const [index, { choice, amount }] of parts.entries()) {
    const name = `each.payments.${numberPart(row, index)}.`;
    const payment = new URLSearchParams(readText(form, `each.payments.${row}.with`));
    payment.set('amount.amount', amount);
    if (parts.length > 1) payment.set('isPartOfRow', 'true');
    splitForm.set(`${name}with`, payment.toString());
    splitForm.set(`same.${name}through`, 'through');
    splitForm.set(name, choice);
  }
  return splitForm;
}

export const splitRows: Check = (form, visit) => {
  if (!form.has('parties')) return form;
  // The field `parties` maps each name that can be typed to the query string of that party.
  const parties = parsedField(readText(form, 'parties')) as Readonly<Record<string, unknown>>;
  const rows = uniq([...form.keys()].flatMap((name) => /^each\.payments\.(\d+)\.with$/.exec(name)?.[1] ?? []));
  let splitForm = withoutFields(form, /^split\./);
  for (const row of rows) {
    const parts = [...readChosenParts(form, row), ...readTypedParts(form, row, parties)];
    if (parts.length === 0) continue;
    const payment = new URLSearchParams(readText(form, `each.payments.${row}.with`));
    const refusal = checkParts(parts, payment, visit);
    if (refusal) return refusal;
    splitForm = replaceByParts(splitForm, row, parts);
  }
  return splitForm;
};
