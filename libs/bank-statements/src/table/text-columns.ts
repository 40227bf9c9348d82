// Finds the columns that say who paid and what for, and the one with the bank's own number (`reference`). Columns
// are given by their indexes. `sample.headed(meaning)` lists the columns whose headings propose a meaning.
import { difference, uniq } from 'es-toolkit';
import { wordsOf } from '@jointly/tables';
import { findFurtherNames } from './party-columns';
import type { Sample } from './sample';

/** Whether a text has a real word. Then the payer wrote it, since banks number their bookings with digits and codes. */
const hasWords = (text: string): boolean =>
  /(?:^|\s)\p{L}{3,}(?:\s|$)/u.test(text) && !/^(NONREF|NOTPROVIDED)$/.test(text);

/** Whether a heading has a word for "reference". Other headings can name the number of a customer, card or item. */
const namesReference = (heading: string): boolean => /r[ei]f(?:er|\b)/.test(wordsOf(heading));

/**
 * Finds the column with the bank's number, and the columns of text. A column headed as a reference can be either.
 * @param amountColumns the columns whose cells are amounts
 * @param freeColumns the columns that have no other meaning
 */
export function findTextColumns(sample: Sample, amountColumns: readonly number[], freeColumns: readonly number[]) {
  const { table, lines } = sample;
  const referenceCandidates = uniq([...sample.headed('reference'), ...(table.proposed.reference ?? [])]);
  const freeCandidates = referenceCandidates.filter((column) => freeColumns.includes(column));
  const anyContent = () => true;
  const filledReferences = sample.columnsWith(anyContent, freeCandidates);

  // Below "Transaction ID", "TRF 12345" is the bank's number.
  const isNumbered = (column: number) =>
    !namesReference(table.headingOf(column)) && lines.every((line) => /\d|^$/.test(line.text(column)));
  const referencesWithWords = filledReferences.filter(
    (column) => !isNumbered(column) && lines.some((line) => hasWords(line.text(column))),
  );
  const chosenReferences = sample.headed('reference').filter((column) => table.chosen.has(column));
  const banksReferences = difference(filledReferences, referencesWithWords);
  // Only one column can have the bank's number. The person's choice comes first.
  const reference = [...chosenReferences, ...banksReferences].slice(0, 1);

  const payersReferences = filledReferences.filter(
    (column) => referencesWithWords.includes(column) || namesReference(table.headingOf(column)),
  );
  // Words below an unknown heading may name the payer.
  const headedTextColumns = sample.headed('text');
  const possibleTextColumns =
    headedTextColumns.length > 0 ? sample.unknown : difference(sample.columns, sample.headed('other'));
  const otherColumnsWithWords = sample.columnsWith(
    (cell) => /\p{L}/u.test(`${cell}`),
    difference(possibleTextColumns, [...amountColumns, ...referenceCandidates]),
  );
  const text = uniq([...headedTextColumns, ...payersReferences, ...otherColumnsWithWords]).filter((column) =>
    freeColumns.includes(column),
  );
  const names = findFurtherNames(sample, difference(freeColumns, [...text, ...amountColumns]), text);
  return { reference, text: difference([...text, ...names], reference) };
}
