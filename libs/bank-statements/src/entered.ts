// Finds out which rows of a bank's list were entered before.
import type { BankRow } from './list';
import type { Payment } from './known-data';
import { wordsIn } from './parties-named';

/** The reference with which a row is entered: the bank's text with its own number, which distinguishes equal payments. */
export const referenceOf = ({ text, reference }: Pick<BankRow, 'text' | 'reference'>): string =>
  [...new Set([text, reference])].filter(Boolean).join(' ').slice(0, 200);

/** Returns a function that says for each row in turn whether it was entered before. Two equal rows are two payments. */
export function enteredAmong(payments: readonly Payment[]): (row: BankRow) => boolean {
  const numbers = new Set(payments.flatMap(numbersOf));
  // The number of entered payments by key that no row has matched yet. Each payment matches one row only.
  const unmatchedCounts = new Map<string, number>();
  for (const key of payments.map(keyOf)) unmatchedCounts.set(key, (unmatchedCounts.get(key) ?? 0) + 1);
  return (row) => {
    const key = keyOf({ ...row, reference: referenceOf(row) });
    const unmatchedCount = unmatchedCounts.get(key) ?? 0;
    unmatchedCounts.set(key, unmatchedCount - 1);
    return unmatchedCount > 0 || numbersOf({ ...row, reference: row.reference ?? '' }).some((one) => numbers.has(one));
  };
}

const keyOf = ({ day, amount, direction, reference }: Omit<Payment, 'partyId'>): string =>
  `${day} ${Number(amount)} ${direction} ${wordsIn(reference).join(' ')}`;

/**
 * Transaction numbers have letters and digits. The same number is in the message of a mobile money service and in its
 * monthly list.
 */
const numbersOf = ({ day, amount, direction, reference }: Omit<Payment, 'partyId'>): string[] =>
  (reference.toUpperCase().match(/[\p{L}\p{N}]+(?:\.[\p{L}\p{N}]+)*/gu) ?? [])
    .filter((word) => word.length >= 8 && /\d/.test(word) && /\p{L}/u.test(word))
    .map((number) => `${number} ${day} ${Number(amount)} ${direction}`);
