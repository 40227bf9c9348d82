import type { Refusal } from '@jointly/console-contract';
import { parsedField, readText } from '../../../forms/form-text';
import type { Formatter } from '../../../texts/formatter';
import { plus, less } from '../../../parts/money/amounts';

interface Entry {
  readonly kind: string;
  readonly party: { readonly id: string } | null;
  readonly amount: { readonly amount: string };
  readonly undoes: { readonly kind: string } | null;
}

/**
 * What a party will owe once a second person has approved the payments and reversals that wait. So nobody enters a
 * payment twice without a question.
 */
export function owedAfterWaiting(partyId: string, owed: string, waiting: readonly Entry[]): string {
  let after = owed;
  for (const { kind, party, amount, undoes } of waiting) {
    if (party?.id !== partyId) continue;
    if (kind === 'PAYMENT_IN') after = less(after, amount.amount);
    if (undoes?.kind === 'PAYMENT_IN') after = plus(after, amount.amount);
  }
  // `less(owed, owed)` is zero with the decimals of the currency.
  return Number(after) > 0 ? after : less(owed, owed);
}

/** The code of the refusal that asks whether somebody really paid more than they owe. */
export const moreThanOwed = 'MORE_THAN_OWED';

const payment = 'payments.0';

/** What the person agreed to: this amount from this member. If one of them is changed, the question comes again. */
export const agreedPayment = (form: FormData): string =>
  `${form.get(`${payment}.party.id`) as string} ${form.get(`${payment}.amount.amount`) as string}`;

/**
 * The question whether an amount is right that is more than the member owes. The form has what members owe in the field
 * `owed`, with their names, and the answer in the field `agreed`.
 */
export function questionAboutAmount(form: FormData, format: Formatter): Refusal | undefined {
  const owed = form.get('owed');
  if (typeof owed !== 'string' || form.get('agreed') === agreedPayment(form)) return undefined;
  // A party that is not listed gets no question: no amount is above `Infinity`.
  const [who, open] = (parsedField(owed) as Record<string, [string, string]>)[
    form.get(`${payment}.party.id`) as string
  ] ?? ['', 'Infinity'];
  const currency = readText(form, `${payment}.amount.currency`);
  const amount = format.read(readText(form, `${payment}.amount.amount`), { currency });
  // The API says what is wrong with an unclear amount.
  if (typeof amount !== 'string' || !(Number(amount) > Number(open))) return undefined;
  const more = format.money({ amount: less(amount, open), currency });
  const values = Object.entries({ more, who }).map(([name, text]) => ({ name, text }));
  return { code: moreThanOwed, message: '', path: `${payment}.amount`, values };
}
