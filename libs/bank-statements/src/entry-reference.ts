// When a row of a bank statement is entered as a payment, the entry gets a text as its `reference`. This file builds
// it. A "payment reference" is something else: eight digits that identify a member or a bill, which the payer quotes.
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
