// Finds the sections of a price list. A row with one text and no price is the heading of a section. Several such rows
// below each other are its levels: "Dairy" above "Cheese" gives the section "Dairy · Cheese". The person can turn
// headings off by answering the question `CATEGORIES`, and can keep only the lowest level by answering `LEVELS`.
// The list is read again after each answer. `report.given` looks an answer up. `report.ask` also lists the question,
// and falls back on the proposed answer. With `isPreview`, a person sees the result before the import.
import { partition, uniq } from 'es-toolkit';
import { textIn, type Cell } from '../cell';
import { cut } from './codes';
import { estimateFigure, isStated } from './figures';
import { listPrices, findUnusedColumns, nameAt, type PriceLine, type PriceTable } from './meanings';
import { means, mentions } from './words';

export const longestSection = 60;
const mostLevels = 3;
const longestNote = 600;

/**
 * Returns the different texts in these cells, since merged cells may repeat a text. It leaves out zeros and negative
 * figures, which a spreadsheet's formulas may give.
 */
const listDistinctTexts = (cells: readonly (Cell | undefined)[]): string[] =>
  uniq(cells.map(textIn)).filter((text) => isStated(text) && !/^[-−][\d.,]+$/.test(text));

/** A row that is prepared for a later article has no name and a price of 0. It may have a number, a unit and a rate. */
const isPrepared = (line: PriceLine): boolean =>
  hasPriceOrZero(line) &&
  !isStated(line.text(nameAt(line))) &&
  listDistinctTexts(line.cells).every((text) => !/\p{L}{2}/u.test(text) || text === line.text('unit'));

/** Returns the text of a row that has no price and only one text, "" if it has no text either, and else undefined. */
export function findLoneText(line: PriceLine): string | undefined {
  const isPriced = listPrices.some(
    (listPrice) => estimateFigure(line.cell(listPrice)) > 0 && !/^[-−]/.test(line.text(listPrice)),
  );
  if (isPriced) return undefined;
  if (isPrepared(line)) return '';
  const articleColumns = Object.entries(line.table.columns).flatMap(([meaning, indexes = []]) =>
    ['other', 'section', 'number'].includes(meaning) ? [] : indexes,
  );
  const [text, secondText] = listDistinctTexts(articleColumns.map((index) => line.cells[index]));
  if (secondText) return undefined;
  if (text) return text;
  // A heading may also stand in any other column.
  const hasWordsAndNoLink = (cellText: string) => /\p{L}/u.test(cellText) && !cellText.includes('://');
  const texts = listDistinctTexts(line.cells).filter(hasWordsAndNoLink);
  // A single letter beside it is a mark.
  return texts.find((cellText) => !/^[a-z]$/i.test(cellText)) ?? texts[0] ?? '';
}

/** Finds the unused cells that set a row without a price apart from all articles, such as "h" where they have "a". */
function findMarks(table: PriceTable) {
  const articles = table.lines.filter((line) => !line.isTotal && findLoneText(line) === undefined);
  const columns = findUnusedColumns(table).map((index) => ({
    index,
    ofArticles: new Set(articles.map((line) => line.text(index))),
  }));
  const isMark = (text: string) => text !== '' && !means(text, 'no') && !mentions(text, 'soldOut');
  const columnsMarking = (line: PriceLine) =>
    columns.filter(({ index, ofArticles }) => isMark(line.text(index)) && !ofArticles.has(line.text(index)));
  // If all articles have one mark before their name, and the list begins with another, that is the mark of headings.
  const [first] = table.lines;
  const [nameColumn = 0] = table.columns.name ?? table.columns.article ?? [];
  const markColumn = (first ? columnsMarking(first) : []).find(
    ({ index, ofArticles }) => index < nameColumn && ofArticles.size === 1 && !ofArticles.has(''),
  )?.index;
  return {
    of: (line: PriceLine) => columnsMarking(line).map(({ index }) => line.text(index)),
    isOfHeading: (line: PriceLine) => markColumn !== undefined && line.text(markColumn) === first?.text(markColumn),
  };
}

/**
 * Whether a row with one text and no price is a heading. A name with a price of 0, a number, a mark or a subtotal
 * beside it may be an article too, so the person is asked.
 */
function isHeading(line: PriceLine, text: string, marks: ReturnType<typeof findMarks>, isPreview: boolean): boolean {
  if (line.table.report.given('CATEGORIES') === 'NONE') return false;
  if (marks.isOfHeading(line) && !line.isTotal) return true;
  const ownMarks = isPreview || line.table.report.given('NAME_ONLY') ? marks.of(line) : [];
  const isName = text === (line.text('name') || line.text('article'));
  const textsBesideName = isName ? listDistinctTexts(line.cells).filter((cellText) => cellText !== text) : [];
  const hasWordsBesideName = textsBesideName.some(
    (cellText) => /\p{L}/u.test(cellText) && !ownMarks.includes(cellText),
  );
  const containsPrice = /\d[.,]\d\d\b/.test(text);
  if (hasWordsBesideName || containsPrice) return false;
  const standsAlone = !hasPriceOrZero(line) && textsBesideName.every((cellText) => cellText === line.text('section'));
  if (standsAlone) return true;
  if (line.isTotal) return false;
  const values = { row: line.place, name: cut(text, 60) };
  const proposedAnswer = isPreview ? undefined : 'ARTICLE';
  return line.table.report.ask('NAME_ONLY', ['HEADING', 'ARTICLE'], values, proposedAnswer) === 'HEADING';
}

const hasPriceOrZero = (line: PriceLine): boolean =>
  listPrices.some((listPrice) => estimateFigure(line.cell(listPrice)) >= 0);

interface Heading {
  readonly row: number;
  readonly text: string;
  readonly column: number;
  /** The heading's column, and whether it is in capitals. Headings with the same style are taken to be on one level. */
  readonly style: string;
}

/**
 * Returns the levels that apply below new headings. The new headings replace the last heading with the same style, or
 * else the lowest levels. Below "Dairy · Cheese", the new heading "Milk" gives "Dairy · Milk".
 * @param newHeadings the headings since the last article
 * @param isFirst whether they are the first in the list
 */
function nextLevels(levels: readonly Heading[], newHeadings: readonly Heading[], isFirst: boolean): Heading[] {
  // In a list with one level, a text above a heading is an article without a price, so only the last text counts.
  const styles = uniq(newHeadings.map(({ style }) => style));
  const depth = isFirst ? mostLevels : Math.min(mostLevels, Math.max(levels.length, styles.length));
  const addedLevels = newHeadings.slice(-depth);
  const maxKeptCount = Math.max(0, levels.length - addedLevels.length);
  const levelInSameStyle = levels
    .slice(0, maxKeptCount + 1)
    .findLastIndex(({ style }) => style === addedLevels[0]?.style);
  const keptCount = levelInSameStyle < 0 ? maxKeptCount : levelInSameStyle;
  return [...levels.slice(0, keptCount), ...addedLevels];
}

/** Leaves out the notes: texts that are too long for a section's name and do not stand directly above the articles. */
const withoutNotes = (headings: readonly Heading[]): Heading[] =>
  headings.filter((heading) => heading.text.length <= longestSection || heading === headings.at(-1));

/** The headings above each article, by its row. */
function findLevels(table: PriceTable, isPreview: boolean): Map<number, Heading[]> {
  const { lines, report } = table;
  const marks = findMarks(table);
  const levelsByRow = new Map<number, Heading[]>();
  let newHeadings: Heading[] = [];
  let levels: Heading[] = [];
  for (const line of lines) {
    const text = findLoneText(line);
    const isEmptyRow = text === '';
    const isArticleRow = text === undefined;
    if (isEmptyRow) continue;
    if (text && isHeading(line, text, marks, isPreview)) {
      const column = line.cells.findIndex((cell) => textIn(cell) === text);
      const isInCapitals = text === text.toUpperCase();
      newHeadings.push({ row: line.row, text, column, style: `${column} ${isInCapitals}` });
      continue;
    }
    const isFirst = levels.length === 0 && levelsByRow.size === 0;
    if (newHeadings.length > 0) levels = nextLevels(levels, withoutNotes(newHeadings), isFirst);
    const keepsOnlyLowestLevel = report.given('LEVELS') === 'ONE';
    if (isArticleRow) levelsByRow.set(line.row, keepsOnlyLowestLevel ? levels.slice(-1) : levels);
    newHeadings = [];
  }
  return levelsByRow;
}

const shortened = (text: string, length: number): string => (text.length > length ? `${cut(text, length - 1)}…` : text);

/** How long each of these levels may be, so that they fit a section's name together. */
function roomFor(levels: readonly Heading[]): number {
  let length = longestSection;
  while (levels.map(({ text }) => shortened(text, length)).join(' · ').length > longestSection) length--;
  return length;
}

/**
 * Returns the function that names a section. A heading is shortened to the same length in all of its sections.
 * Otherwise it would appear as several different headings.
 */
function sectionNamer(sections: readonly Heading[][]): (levels: readonly Heading[]) => string {
  const lengths = new Map<number, number>();
  for (const levels of sections.filter(({ length }) => length > 1)) {
    const room = roomFor(levels);
    for (const { row } of levels) lengths.set(row, Math.min(room, lengths.get(row) ?? room));
  }
  const nameOfLevel = ({ row, text }: Heading) => {
    const length = lengths.get(row);
    return length === undefined ? cut(text, longestSection) : shortened(text, length);
  };
  return (levels) => levels.map(nameOfLevel).join(' · ');
}

/**
 * Shows the person the sections that were found, and asks whether to use them and all of their levels. If the sections
 * are too many to be shown in full, the question about levels has no proposed answer.
 */
function showLevels({ report }: PriceTable, sections: readonly Heading[][], unusedTexts: readonly string[]): void {
  const text = uniq(sections.map(sectionNamer(sections)))
    .filter(Boolean)
    .join('; ');
  const shortenNote = (whole: string) => shortened(whole, longestNote);
  const noValues = {};
  // If the first articles have no heading, a later text may just be an article without a price.
  const proposedUse = sections[0]?.length ? 'HEADINGS' : undefined;
  if (text || report.given('CATEGORIES')) report.ask('CATEGORIES', ['HEADINGS', 'NONE'], noValues, proposedUse);
  if (!text) return;
  report.note('SECTIONS', { text: shortenNote(text) });
  if (!report.given('LEVELS') && sections.every(({ length }) => length < 2)) return;
  const isShownInFull = text === shortenNote(text);
  const proposedLevels = isShownInFull ? 'ALL' : undefined;
  report.ask('LEVELS', ['ALL', 'ONE'], noValues, proposedLevels);
  if (unusedTexts.length > 0) report.note('UNUSED_HEADINGS', { text: shortenNote(uniq(unusedTexts).join('; ')) });
}

const listLoneTexts = (lines: readonly PriceLine[]): string[] => lines.flatMap((line) => findLoneText(line) || []);

/**
 * Warns if an article has another text in the column of its section's heading, since that text may be the next heading.
 * It looks only at `sparseColumns`, which are unused and mostly empty.
 */
function doubtOtherSection(line: PriceLine, levels: readonly Heading[], sparseColumns: readonly number[]): void {
  for (const { column, text } of levels) {
    if (!sparseColumns.includes(column)) continue;
    const cellText = line.text(column);
    if (/\p{L}{3}/u.test(cellText) && cellText !== text)
      line.doubt('OTHER_SECTION', column, { section: cut(text, longestSection) });
  }
}

/**
 * Returns the function that gives the section of an article's row. That function returns undefined for a heading and
 * for a row without text. It throws to skip any other row that has one text and no price.
 */
export function sectionReader(table: PriceTable, isPreview = false) {
  const levelsByRow = findLevels(table, isPreview);
  const sections = uniq([...levelsByRow.values()]);
  const nameSection = sectionNamer(sections);
  const headingRows = new Set(sections.flat().map(({ row }) => row));
  const otherLines = table.lines.filter((line) => !headingRows.has(line.row) && !line.isTotal && !hasPriceOrZero(line));
  const lastArticleRow = [...levelsByRow.keys()].at(-1) ?? 0;
  const [linesBelow, linesAbove] = partition(otherLines, ({ row }) => row > lastArticleRow);
  // What stands below the last article may concern all of them.
  const footnotes = listLoneTexts(linesBelow);
  if (footnotes.length > 0) table.report.note('FOOTNOTES', { text: footnotes.join(' · ').slice(0, 1_000) });
  if (isPreview && !table.columns.section) showLevels(table, sections, listLoneTexts(linesAbove));

  const sparseColumns = findUnusedColumns(table).filter((index) => table.cells(index).length * 2 <= table.lines.length);
  return (line: PriceLine): string | undefined => {
    const levels = levelsByRow.get(line.row);
    // Only the rows of articles have levels.
    if (!levels) {
      if (findLoneText(line) && !headingRows.has(line.row)) throw line.skip('NO_PRICE');
      return undefined;
    }
    if (!line.text('section')) doubtOtherSection(line, levels, sparseColumns);
    return nameSection(levels);
  };
}
