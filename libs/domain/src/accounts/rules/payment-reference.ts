// Makes the references by which payments are found on a bank's list.
import { partId, writePaymentReference } from '@jointly/kernel';

/**
 * Hashes ids to seven digits from `lowest` to below `end`. No reference begins with 00 to 31, since spreadsheets drop
 * a leading zero, and dates such as 20270118 or 31012027 begin so.
 */
function makeReference(id: string, part: string, lowest: number, end: number): string {
  const hash = Number.parseInt(partId('reference', id, part).slice(-12), 16);
  return writePaymentReference(String(lowest + (hash % (end - lowest))));
}

/**
 * The reference that a payer enters for this bill, such as "4512 3397". It has digits only, which are easy to type on a
 * simple phone and to read aloud in any language. It is derived from the bill’s id and never changes.
 */
export const makePaymentReference = (itemId: string): string => makeReference(itemId, '', 4_000_000, 10_000_000);

/** The reference for all that a member owes to a consortium or else the association. No bill has the same. */
export const makeMemberReference = (memberId: string, consortiumId?: string | null): string =>
  makeReference(memberId, consortiumId ?? '', 3_200_000, 4_000_000);
