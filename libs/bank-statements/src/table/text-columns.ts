// Finds the columns that say who paid and what for, and the one with the bank's own number.
import { difference, uniq } from 'es-toolkit';
import { wordsOf } from '@jointly/tables';
import type { Sample } from './sample';

/** Banks number their bookings with digits and codes. Words come from the payer. */
const hasWords = (text: string): boolean =>
  /(?:^|\s)\p{L}{3,}(?:\s|$)/u.test(text) && !/^(NONREF|NOTPROVIDED)$/.test(text);

/** Such a heading names a reference. Others name the number of a customer, a card or an item. */
const namesReference = (heading: string): boolean => /r[ei]f(?:er|\b)/.test(wordsOf(heading));

/** @param free the columns that have no other meaning */
export function findTextColumns(sample: Sample, amounts: readonly number[], free: readonly number[]) {
  const { table, lines } = sample;
  const referenceCandidates = uniq([...sample.headed('reference'), ...(table.proposed.reference ?? [])]);
  const filled = sample.columnsWith(
    () => true,
    referenceCandidates.filter((column) => free.includes(column)),
  );
  // Below "Transaction ID", "TRF 12345" is the bank's number.
  const isNumbered = (column: number) =>
    !namesReference(table.headingOf(column)) && lines.every((line) => /\d|^$/.test(line.text(column)));
  const withWords = filled.filter((column) => !isNumbered(column) && lines.some((line) => hasWords(line.text(column))));
  const chosen = sample.headed('reference').filter((column) => table.chosen.has(column));
  const reference = [...chosen, ...difference(filled, withWords)].slice(0, 1);
  const payersReferences = filled.filter(
    (column) => withWords.includes(column) || namesReference(table.headingOf(column)),
  );
  // Words below an unknown heading may name the payer.
  const headed = sample.headed('text');
  const possibleTextColumns = headed.length > 0 ? sample.unknown : difference(sample.columns, sample.headed('other'));
  const unknown = sample.columnsWith(
    (cell) => /\p{L}/u.test(`${cell}`),
    difference(possibleTextColumns, [...amounts, ...referenceCandidates]),
  );
  const text = uniq([...headed, ...payersReferences, ...unknown]).filter((column) => free.includes(column));
  return { reference, text: difference(text, reference) };
}
