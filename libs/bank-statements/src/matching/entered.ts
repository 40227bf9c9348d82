// Finds out which rows of a bank's list were entered before.
import { uniq } from 'es-toolkit';
import type { BankRow } from '../list';
import type { Payment } from './known-data';
import { significantWords } from './parties-named';

/** The reference with which a row is entered: the bank's text with its own number, which distinguishes equal payments. */
export const referenceOf = ({ text, reference }: Pick<BankRow, 'text' | 'reference'>): string =>
  uniq([text, reference]).filter(Boolean).join(' ').slice(0, 200);

/** Returns a function that says for each row in turn whether it was entered before. Two equal rows are two payments. */
export function enteredAmong(payments: readonly Payment[]): (row: BankRow) => boolean {
  const numbers = new Set(payments.flatMap(transactionKeys));
  // The words of the entered payments that no row has matched yet. Each payment matches one row only.
  const unmatched = new Map<string, string[][]>();
  for (const payment of payments) {
    const key = paymentKey(payment);
    (unmatched.get(key) ?? unmatched.set(key, []).get(key)!).push([...significantWords(payment.reference)]);
  }
  return (row) => {
    const candidates = unmatched.get(paymentKey(row)) ?? [];
    const at = indexOfSame(significantWords(referenceOf(row)), candidates);
    if (at >= 0) candidates.splice(at, 1);
    return at >= 0 || transactionKeys({ ...row, reference: row.reference ?? '' }).some((one) => numbers.has(one));
  };
}

const paymentKey = ({ day, amount, direction }: Omit<Payment, 'partyId' | 'reference'>): string =>
  `${day} ${Number(amount)} ${direction}`;

/** A row has more words than its payment if more of its columns are read than when it was entered. */
function indexOfSame(words: readonly string[], entered: readonly (readonly string[])[]): number {
  const text = words.join('');
  const exact = entered.findIndex((one) => one.join('') === text);
  return exact >= 0 ? exact : entered.findIndex((one) => one.length > 0 && one.every((word) => words.includes(word)));
}

/**
 * Transaction numbers have letters and digits. The same number is in the message of a mobile money service and in its
 * monthly list.
 */
const transactionKeys = ({ day, amount, direction, reference }: Omit<Payment, 'partyId'>): string[] =>
  (reference.toUpperCase().match(/[\p{L}\p{N}]+(?:\.[\p{L}\p{N}]+)*/gu) ?? [])
    .filter((word) => word.length >= 8 && /\d/.test(word) && /\p{L}/u.test(word))
    .map((number) => `${number} ${day} ${Number(amount)} ${direction}`);
