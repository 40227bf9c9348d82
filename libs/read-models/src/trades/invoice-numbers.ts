// Compares invoice numbers as people type them. "INV-0042", "inv 42" and "No. 42" are one number.

/** Words that only say that a number follows. */
const labels = /^(inv|invoice|bill|receipt|ref|n|no|nr|num|number|numero|fac|fact|facture|factura|fra)$/;

/** What people type if there is no number. */
const placeholders = /^(0*|na|sn|no|nil|none|unknown|cash|invoice|receipt|sans|aucune?|sin|ningun[ao])$/;

/** Splits a number into its runs of letters and of digits, without a label in front. */
function splitNumber(number: string): string[] {
  // This removes accents, and the dots of initials.
  const plainNumber = number
    .normalize('NFKD')
    .toLowerCase()
    .replaceAll(/\p{M}|(?<=\b\p{L})\./gu, '');
  const runs = plainNumber.match(/\p{L}+|\p{N}+/gu) ?? [];
  if (placeholders.test(runs.join(''))) return [];
  return runs.slice(runs.findIndex((run) => !labels.test(run)));
}

/** All spellings of a number have the same key, and so do a few other numbers. Null if the text is no number. */
export const toNumberKey = (number = ''): string | null => splitNumber(number).join('').replaceAll('0', '') || null;

const listDigitGroups = (number: string): number[] =>
  splitNumber(number)
    .filter((run) => /\d/.test(run))
    .map(Number);

/** "2026/0042" equals "2026-42" and "20260042". But "1/23" is not "12/3". */
export function isSameInvoiceNumber(first = '', second = ''): boolean {
  const key = toNumberKey(first);
  if (key === null || key !== toNumberKey(second)) return false;
  const firstGroups = listDigitGroups(first);
  const secondGroups = listDigitGroups(second);
  return firstGroups.length === secondGroups.length
    ? firstGroups.join() === secondGroups.join()
    : splitNumber(first).join('') === splitNumber(second).join('');
}
