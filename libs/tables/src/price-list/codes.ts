// Gives each article of a price list a code that is unique in the list, and that is the same as in the supplier's
// previous list. If the list has no codes, they are made from the names and units of the articles.
import { groupBy, isEqual, omit, sortBy, uniq } from 'es-toolkit';
import type { TakenLine } from '../list/kind';
import type { Report } from '../list/report';
import { isBlank } from './figures';
import { isNumber, keepIdentities, type NumberedRow } from './identities';
import { findDifference } from './look-alikes';
import {
  findUnusedColumns,
  readListedUnit,
  type ListedArticle,
  type Meaning,
  type PriceLine,
  type PriceListKnown,
  type PriceTable,
} from './meanings';
import { shortHash } from './short-hash';

type ArticleLine = TakenLine<Meaning, ListedArticle>;

export const longestCode = 40;
export const longestName = 120;

/** Cuts a text to a length, without leaving half of a character such as an emoji. */
export const cut = (text: string, length: number): string =>
  text
    .slice(0, length)
    .replace(/[\ud800-\udbff]$/, '')
    .trim();

/** Shortens a text to fit a code. A shortened text ends with its hash, so that texts with one beginning stay apart. */
const toCode = (text: string): string => (text.length <= longestCode ? text : `${cut(text, 33)} ${shortHash(text)}`);

/** Makes the code of an article that has none, such as "Oats 500 g". It is the same in next month's list. */
export function codeFromName(line: PriceLine, name: string): string {
  return toCode(`${name} ${readListedUnit(line) || line.text('content')}`.trim());
}

/** Whether a column counts 1, 2, 3, perhaps anew in each section. Next month, such a number may be another article. */
export function countsRows({ lines, leftOut }: PriceTable, column: number | undefined): boolean {
  const texts = sortBy([...lines, ...leftOut], ['row']).map((line) => line.text(column));
  const numbers = texts.filter((text) => /^[1-9]\d*\.?$/.test(text)).map(Number);
  if (numbers[0] !== 1 || !numbers.includes(2)) return false;
  const laterNumbers = numbers.slice(1);
  const inSequence = laterNumbers.filter((number, previousIndex) => {
    const startsAnew = number === 1;
    return startsAnew || numbers[previousIndex] === number - 1;
  });
  return inSequence.length >= laterNumbers.length * 0.75;
}

/**
 * Finds the column that identifies the articles (`numberColumn`), and whether it only counts the rows (`isCounted`).
 * `codeColumn` is the same column, but is undefined if the column counts the rows and does not have the meaning "code".
 */
export function findCodeColumns(table: PriceTable) {
  const { code, name, article, number } = table.columns;
  const articleBesideName = name ? article : undefined;
  const numberColumn = (code ?? articleBesideName ?? number)?.[0];
  const isCounted = countsRows(table, numberColumn);
  const hasCodes = !isCounted || code !== undefined;
  return { codeColumn: hasCodes ? numberColumn : undefined, numberColumn, isCounted };
}

/** Changes the codes of the lines, and skips or refuses lines, until each code is unique and stable. */
export function settleCodes(lines: readonly ArticleLine[], known: PriceListKnown, report: Report): void {
  const tables = uniq(lines.map(({ table }) => table));
  const columnsByTable = new Map(tables.map((table) => [table, findCodeColumns(table)]));
  const hasCode = (line: ArticleLine) => !isBlank(line.text(columnsByTable.get(line.table)?.codeColumn));
  distinguishBySection(lines.filter((line) => !hasCode(line)));
  refuseRepeated(lines, hasCode);
  keepProductCodes(
    lines.filter(({ status }) => status === 'TAKEN'),
    known,
    hasCode,
  );
  const numberedRows: NumberedRow[] = [];
  for (const line of lines) {
    const { numberColumn, isCounted = false } = columnsByTable.get(line.table) ?? {};
    const number = line.text(numberColumn);
    if (line.status !== 'TAKEN' || !isNumber(number)) continue;
    const nameCode = hasCode(line) ? codeFromName(line, line.value.name) : line.value.code;
    numberedRows.push({ line, number, isCounted, nameCode });
  }
  keepIdentities(numberedRows, known, report);
}

/** Beside "Description", the last list may have had "Product" as its codes. The articles keep those codes. */
function keepProductCodes(
  lines: readonly ArticleLine[],
  { earlier = [] }: PriceListKnown,
  hasCode: (line: ArticleLine) => boolean,
): void {
  const earlierUnits = new Map(earlier.map(({ code, unit }) => [code, unit]));
  const takenCodes = new Set(lines.map(({ value }) => value.code));
  for (const line of lines) {
    const { code, name, unit } = line.value;
    const { headed } = line.table;
    if (hasCode(line) || !headed.article || !headed.name) continue;
    if (earlierUnits.has(code) || earlierUnits.get(name) !== unit || takenCodes.has(name)) continue;
    takenCodes.add(name);
    line.value = { ...line.value, code: name };
  }
}

/**
 * Adds the section to the code and the name of articles that have no code and share a name across sections. They become
 * "Rice (Brand A)" and "Rice (Brand B)".
 */
function distinguishBySection(linesWithoutCode: readonly ArticleLine[]): void {
  for (const namesakes of Object.values(groupBy(linesWithoutCode, ({ value }) => value.code))) {
    const sections = uniq(namesakes.map(({ value }) => value.section));
    if (sections.length < 2) continue;
    for (const line of namesakes) {
      const { code, name, section } = line.value;
      if (!section) continue;
      const fullName = `${name} (${section})`;
      line.value = {
        ...line.value,
        code: toCode(`${code} ${section}`),
        name: fullName.length > longestName ? name : fullName,
      };
    }
  }
}

/** Returns what must be equal in two rows of one article. Without a code, an unused column may tell them apart. */
const toComparable = ({ value, table, cells }: ArticleLine, isCoded: boolean) => ({
  article: omit(value, ['section', 'limit']),
  unusedCells: isCoded ? [] : findUnusedColumns(table).map((index) => cells[index]),
});

/** Skips an article that is listed again, such as under "New", and refuses another article with the same code. */
function refuseRepeated(lines: readonly ArticleLine[], hasCode: (line: ArticleLine) => boolean): void {
  const firstByCode = new Map<string, ArticleLine>();
  const wholeRow = undefined;
  for (const line of lines) {
    const { code, caseSize, unit } = line.value;
    const isCoded = hasCode(line);
    // Without codes, one name can come in several cases. The second gets a code such as "Oats kg 25 x kg".
    const namesake = firstByCode.get(code)?.value;
    const isPackedDifferently = namesake !== undefined && (namesake.caseSize !== caseSize || namesake.unit !== unit);
    if (isPackedDifferently && !isCoded) line.value = { ...line.value, code: toCode(`${code} ${caseSize} x ${unit}`) };

    const first = firstByCode.get(line.value.code);
    if (!first) {
      firstByCode.set(line.value.code, line);
      continue;
    }
    const isSameArticle = isEqual(toComparable(first, isCoded), toComparable(line, isCoded));
    if (isSameArticle) line.skip('SAME_ARTICLE', wholeRow, { first: first.place });
    else if (isCoded) line.refuse('CODE_REPEATED', wholeRow, { code, first: first.place, subject: 'code' });
    else refuseNamesake(line, first, code);
  }
}

/** Names the column that tells the two rows apart, so that the person need not rename each row. */
function refuseNamesake(line: ArticleLine, first: ArticleLine, code: string): void {
  const column = line.table === first.table ? findDifference(line, first).column : undefined;
  line.refuse('CODE_REPEATED', column, { code, first: first.place, subject: column === undefined ? 'name' : 'column' });
}
