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
 * Returns what a party will owe once its waiting payments and reversals are approved, but at least zero. If a party
 * owes 100 and a payment of 60 waits for approval, the result is 40.
 */
export function owedAfterWaiting(partyId: string, owed: string, waitingEntries: readonly Entry[]): string {
  let remainingDebt = owed;
  for (const { kind, party, amount, undoes } of waitingEntries) {
    if (party?.id !== partyId) continue;
    if (kind === 'PAYMENT_IN') remainingDebt = less(remainingDebt, amount.amount);
    if (undoes?.kind === 'PAYMENT_IN') remainingDebt = plus(remainingDebt, amount.amount);
  }
  // `less(owed, owed)` is zero with the decimals of the currency.
  return Number(remainingDebt) > 0 ? remainingDebt : less(owed, owed);
}

/** The name and the debt of each party. The form's hidden field `owed` has this as JSON. */
type OwedByPartyId = Record<string, [name: string, amount: string]>;

/** Asks whether the amount is right, if it is more than the member owes. */
export function askAboutAmount(form: FormData, { format }: Pick<Visit, 'format'>): Question[] {
  const read = (name: string) => readText(form, `payments.0.${name}`);
  if (!form.has('owed')) return [];
  const owedByPartyId = parsedField(form.get('owed')) as OwedByPartyId;
  const owed = owedByPartyId[read('party.id')];
  if (!owed) return [];
  const [partyName, owedAmount] = owed;
  const currency = read('amount.currency');
  const amount = format.read(read('amount.amount'), { currency });
  // An unreadable amount needs no question, since the API refuses it.
  if (typeof amount !== 'string' || !(Number(amount) > Number(owedAmount))) return [];
  const excess = format.money({ amount: less(amount, owedAmount), currency });
  return [
    question(
      'MORE_THAN_OWED',
      `${read('party.id')} ${amount}`,
      { more: excess, who: partyName },
      'payments.0.amount.amount',
    ),
  ];
}
