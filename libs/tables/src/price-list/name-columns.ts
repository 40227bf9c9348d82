// Decides which columns of a price list have the articles' names and codes.
// A column `article` may have either. A column `number`, such as "No.", may have codes or only count the rows.
// `meanings.of` lists the columns with a meaning, and `meanings.drop` takes it from those that pass a test. `earlier`
// has the articles of the supplier's last list. `isPreview` is set if a person imports the list, and not a program.
import { uniq } from 'es-toolkit';
import { wordsOf } from '../headings';
import { countsRows } from './codes';
import type { Meanings } from './column-meanings';
import { holdsMostly } from './figures';
import type { Meaning, PriceListKnown, PriceTable } from './meanings';
import { measureOf } from './packs';
import { mentions } from './words';

/** "OAT500", "OAT 500" and "OAT-F" are codes. */
const isName = (text: string): boolean =>
  /\p{L}{3}|\p{Lo}{2}/u.test(text) && !/^(?:\S*\d\S*|[A-Z]{3} [\d ]+|[A-Z]+[-_./][-_./A-Z]+)$/.test(text);

/** Whether a column has short forms of the names, as "OAT" is beside "Rolled oats". */
const abbreviatesNames = (table: PriceTable, index: number) =>
  holdsMostly(table, (line) => {
    const text = line.text(index);
    if (!text) return undefined;
    return (
      /^[A-Z]+$/.test(text) &&
      (!/[AEIOUY]/.test(text) || wordsOf(line.text('name')).includes(wordsOf(text).slice(0, 3)))
    );
  });

/** Drops the columns with additional texts, such as "Name 2" and "Description", if another column has the names. */
export function decideNames(table: PriceTable, meanings: Meanings, { isPreview, earlier = [] }: PriceListKnown): void {
  const isSideText = (index: number) =>
    mentions(table.headingOf(index), 'description') || /\D[2-9]$/.test(table.headingOf(index));
  if (!meanings.of('name').some(isSideText)) return;
  // A program may refer to its articles by the short forms, so they stay their codes.
  const earlierCodes = new Set(earlier.map(({ code }) => code));
  const hasCodes = (index: number) =>
    abbreviatesNames(table, index) || table.hasMostly(index, (text) => !/\p{Ll}/u.test(text) && earlierCodes.has(text));
  const staysCode = (index: number) =>
    !isPreview && meanings.get(index) === 'article' && !table.has('code') && hasCodes(index);
  const withNames = meanings
    .of('name', 'article')
    .filter((index) => !isSideText(index) && table.hasMostly(index, isName) && !staysCode(index));
  if (withNames.length > 0) meanings.drop(['name'], isSideText);
  if (isPreview && meanings.of('name').length === 0) meanings.setAll(withNames, 'name');
}

/** Finds a column such as "Catalogue no." whose cells all differ. It must not replace the codes of the last list. */
function findProposedNumbers(table: PriceTable, meanings: Meanings, { earlier = [] }: PriceListKnown): number[] {
  return (table.proposed.number ?? []).filter((index) => {
    const texts = new Set(table.cells(index).map(String));
    const areCodes =
      texts.size === table.cells(index).length && [...texts].every((text) => /^(?!\d\d?$)\S{2,30}$/.test(text));
    const keepsCodes = earlier.length === 0 || earlier.some(({ code }) => texts.has(code));
    return !meanings.has(index) && !table.chosen.has(index) && areCodes && keepsCodes;
  });
}

/** Chooses the column with the articles' codes. */
export function decideCode(table: PriceTable, meanings: Meanings, known: PriceListKnown): void {
  if (!known.isPreview && !table.has('number')) meanings.setAll(findProposedNumbers(table, meanings, known), 'number');
  // "Number" sounds like a code. But 5 or 750 before "kg" or "ml" may be the content, so the person is to be asked.
  if (known.isPreview)
    meanings.drop(
      ['number', 'article', 'name'],
      (index) =>
        table.hasMostly(index, (text) => /^\d\d?(?:[.,]\d+|0+)?$/.test(text)) && table.hasMostly(index + 1, measureOf),
    );
  // A code that many rows share is that of a group or a tariff.
  const isShared = (index: number) => uniq(table.cells(index)).length * 3 < table.cells(index).length;
  meanings.drop(['code', 'number'], (index, heading) => isShared(index) || mentions(heading, 'tax'));
  // A column that only counts the rows 1, 2, 3 has numbers, and no codes.
  const countingColumns = meanings
    .of('code', 'article')
    .filter((index) => !table.chosen.has(index) && countsRows(table, index));
  if (countingColumns.length > 0) meanings.drop(['code', 'article', 'number'], (index) => countsRows(table, index));
  if (meanings.of('number').length === 0) meanings.setAll(countingColumns.slice(0, 1), 'number');
  // One column has the code: "Code", or else "Article" beside a name, or else "No."
  const has = (meaning: Meaning) => meanings.of(meaning).length > 0;
  meanings.drop(['number'], () => has('code') || (has('name') && has('article')));
  meanings.drop(['article'], () => has('code') && has('name'));
}
