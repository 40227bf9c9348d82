// Makes the references by which payments are found on a bank's list.
import { uniq } from 'es-toolkit';
import { partId } from '@jointly/kernel';

/**
 * References begin with 4 to 9, since spreadsheets drop a leading zero, and dates such as 20270118 begin with 0 to 3.
 */
const first = 4_000_000;

/**
 * The reference that a payer enters for this bill, such as "4512 3397". It has digits only, which are easy to type on a
 * simple phone and to read aloud in any language. It is derived from the bill’s id and never changes.
 */
export function makePaymentReference(itemId: string): string {
  // `partId` hashes the id. The reference is for the whole bill, so no part is named. The hash becomes 7 digits.
  const digits = `${first + (Number.parseInt(partId('reference', itemId, '').slice(-12), 16) % (10_000_000 - first))}`;
  return `${digits.slice(0, 4)} ${digits.slice(4)}${checkDigit(digits)}`;
}

/** The check digit of ISO 7064, MOD 11,10. It reveals every wrong digit, and nearly always two swapped ones. */
function checkDigit(digits: string): number {
  const product = [...digits].reduce((before, digit) => (((before + Number(digit)) % 10 || 10) * 2) % 11, 10);
  return (11 - product) % 10;
}

/** All payment references that a text may name, as `makePaymentReference` writes them, however the text divides them. */
export function findPaymentReferences(text: string): string[] {
  // Some people type the letter O for a zero, or full-width digits.
  const plain = text
    .normalize('NFKC')
    .replace(/(?<=\d)o+(?!\p{L})|(?<!\p{L})o+(?=\d)/giu, (letters) => '0'.repeat(letters.length));
  const groups = plain.match(/\d+|\p{L}+/gu) ?? [];
  const found = groups.flatMap((_, start) => {
    let digits = '';
    for (const group of groups.slice(start, start + 8)) {
      if (!/\d/.test(group) || digits.length + group.length > 8) break;
      digits += group;
    }
    const isReference = digits.length === 8 && Number(digits[7]) === checkDigit(digits.slice(0, 7));
    return isReference ? [`${digits.slice(0, 4)} ${digits.slice(4)}`] : [];
  });
  return uniq(found);
}
