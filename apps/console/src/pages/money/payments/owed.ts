// Compares a payment with what its party owes, so that nobody enters it twice or with a mistyped amount.
import { parsedField, readText } from '../../../forms/form-text';
import { question, type Question } from '../../../forms/questions';
import type { Visit } from '../../../visit';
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

/** The hidden field `owed` has this as JSON. */
type OwedByPartyId = Record<string, [name: string, amount: string]>;

/** Asks whether the amount is right, if it is more than the member owes. */
export function askAboutAmount(form: FormData, { format }: Pick<Visit, 'format'>): Question[] {
  const read = (name: string) => readText(form, `payments.0.${name}`);
  if (!form.has('owed')) return [];
  const owedByPartyId = parsedField(form.get('owed')) as OwedByPartyId;
  const owed = owedByPartyId[read('party.id')];
  if (!owed) return [];
  const [partyName, open] = owed;
  const currency = read('amount.currency');
  const amount = format.read(read('amount.amount'), { currency });
  // The API says what is wrong with an unclear amount.
  if (typeof amount !== 'string' || !(Number(amount) > Number(open))) return [];
  const excess = format.money({ amount: less(amount, open), currency });
  return [
    question(
      'MORE_THAN_OWED',
      `${read('party.id')} ${amount}`,
      { more: excess, who: partyName },
      'payments.0.amount.amount',
    ),
  ];
}
