// Writes the references of payments, and finds them in texts.
import { uniq } from 'es-toolkit';

/** A reference has seven digits and a check digit. */
const referenceLength = 8;

const formatReference = (digits: string): string => `${digits.slice(0, 4)} ${digits.slice(4)}`;

/** Adds the check digit to seven digits, and writes them in two groups. */
export const writePaymentReference = (digits: string): string => formatReference(`${digits}${checkDigit(digits)}`);

/** The check digit of ISO 7064, MOD 11,10. It reveals every wrong digit, and nearly always two swapped ones. */
function checkDigit(digits: string): number {
  let product = 10;
  for (const digit of digits) {
    const sum = (product + Number(digit)) % 10 || 10;
    product = (sum * 2) % 11;
  }
  return (11 - product) % 10;
}

/** Replaces letters O that touch a digit and are no part of a word. */
const replaceLettersForZero = (text: string): string =>
  text.replace(/\p{L}+/giu, (word, start: number) => {
    const neighbours = text.charAt(start - 1) + text.charAt(start + word.length);
    return /^o+$/i.test(word) && /\d/.test(neighbours) ? '0'.repeat(word.length) : word;
  });

/** Matches a run of digits, or a word. */
const digitsOrWord = /\d+|\p{L}+/gu;

/** Joins the leading groups of digits, until a word follows or the result would be longer than a reference. */
function joinLeadingDigits(groups: readonly string[]): string {
  let digits = '';
  for (const group of groups) {
    if (!/\d/.test(group) || digits.length + group.length > referenceLength) break;
    digits += group;
  }
  return digits;
}

const isReference = (digits: string): boolean =>
  digits.length === referenceLength && Number(digits.at(-1)) === checkDigit(digits.slice(0, -1));

/** Finds all payment references in a text, however it spaces them, and writes them as `writePaymentReference` does. */
export function findPaymentReferences(text: string): string[] {
  // Some people type the letter O for a zero, or full-width digits.
  const normalizedText = replaceLettersForZero(text.normalize('NFKC'));
  const groups = normalizedText.match(digitsOrWord) ?? [];
  const candidates = groups.map((_group, start) => joinLeadingDigits(groups.slice(start, start + referenceLength)));
  return uniq(candidates.filter(isReference).map(formatReference));
}
