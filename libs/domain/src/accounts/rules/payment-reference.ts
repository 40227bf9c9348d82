// Makes the references by which payments are found on a bank's list.
import { partId, writePaymentReference } from '@jointly/kernel';

/**
 * References begin with 4 to 9, since spreadsheets drop a leading zero, and dates such as 20270118 begin with 0 to 3.
 */
const lowestNumber = 4_000_000;
const numberCount = 10_000_000 - lowestNumber;

/**
 * The reference that a payer enters for this bill, such as "4512 3397". It has digits only, which are easy to type on a
 * simple phone and to read aloud in any language. It is derived from the bill’s id and never changes.
 */
export function makePaymentReference(itemId: string): string {
  // `partId` hashes the id. The reference is for the whole bill, so no part is named. The hash becomes 7 digits.
  const hash = Number.parseInt(partId('reference', itemId, '').slice(-12), 16);
  return writePaymentReference(String(lowestNumber + (hash % numberCount)));
}
