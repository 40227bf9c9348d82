// Builds the reference with which a row of a bank's list is entered in the book.
import { isSubset, uniq } from 'es-toolkit';
import { findPaymentReferences } from '@jointly/kernel';
import type { BankRow } from './list';
import { longestReference } from './matching/fits';

const mostAddedReferences = 8;

/**
 * Returns the bank's text, followed by the bank's number of the booking. That number distinguishes equal payments.
 * An entry settles bills by the payment references in it. So they are added if the text lacks one, or is cut before it.
 * @param paymentReferences those of the row that belong to a member or a bill
 */
export function referenceOf(
  { text, reference }: Pick<BankRow, 'text' | 'reference'>,
  paymentReferences: readonly string[] = [],
): string {
  const words = uniq([text, reference]).filter(Boolean).join(' ').slice(0, longestReference);
  if (isSubset(findPaymentReferences(words), paymentReferences)) return words;
  const ending = ` (${paymentReferences.slice(0, mostAddedReferences).join(', ')})`;
  return `${words.slice(0, longestReference - ending.length)}${ending}`.trim();
}
