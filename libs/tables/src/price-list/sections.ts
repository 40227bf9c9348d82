// A row with one text and no price is the heading of a section. Two such rows in a row are two levels.
import { uniq } from 'es-toolkit';
import { textIn, type Cell } from '../cell';
import { listPrices } from './columns';
import { roughly } from './figures';
import { unusedIn, type PriceLine, type PriceTable } from './meanings';

/** The text of a row that has no figure for a price and only one text. */
export function loneTextIn(line: PriceLine): string | undefined {
  const used = Object.entries(line.table.columns).flatMap(([meaning, indexes = []]) =>
    /^(?:other|section|number)$/.test(meaning) ? [] : indexes,
  );
  // Merged cells may repeat the text, and a spreadsheet's formulas may give 0.
  const textsIn = (cells: readonly (Cell | undefined)[]) =>
    uniq(cells.map(textIn)).filter((text) => /[\p{L}1-9]/u.test(text));
  const texts = textsIn(used.map((index) => line.cells[index]));
  if (texts.length > 1 || listPrices.some((one) => roughly(line.cell(one)) >= 0)) return undefined;
  return texts[0] ?? textsIn(line.cells).find((text) => /\p{L}/u.test(text) && !text.includes('://')) ?? '';
}

/** A name with a row's number or a category beside it is an article. A text with an amount in it may be several cells. */
function standsAlone(line: PriceLine, text: string): boolean {
  const { name, article, section } = line.table.columns;
  const prices = listPrices.flatMap((meaning) => line.table.columns[meaning] ?? []);
  const saysMore = (index: number) =>
    !prices.includes(index) &&
    line.text(index) !== text &&
    (section?.includes(index) ? /\p{L}/u : /[\p{L}1-9]/u).test(line.text(index));
  return (
    !/\d[.,]\d\d\b/.test(text) && !(line.text((name ?? article)?.[0]) === text && [...line.cells.keys()].some(saysMore))
  );
}

interface Heading {
  readonly row: number;
  readonly text: string;
  readonly column: number;
  /** Its column, and whether it is in capitals. */
  readonly style: string;
}

/**
 * The section of each article, and the rows that are headings. Of two texts in a row, the upper one may be an article
 * without a price. It is a heading if the list begins with two levels, or if it is written in another style.
 */
export function findSections({ lines, report }: PriceTable, loneTexts: ReadonlyMap<number, string | undefined>) {
  const [sections, headingRows] = [new Map<number, Heading[]>(), new Set<number>()];
  const hasOneLevel = report.given('LEVELS') === 'ONE';
  let waiting: Heading[] = [];
  let levels: Heading[] = [];
  for (const line of lines) {
    const text = loneTexts.get(line.row);
    const column = line.cells.findIndex((cell) => textIn(cell) === text);
    const style = `${column} ${text === text?.toUpperCase()}`;
    if (text)
      waiting = standsAlone(line, text) ? [...waiting.slice(-1), { row: line.row, text, column, style }] : waiting;
    if (text !== undefined) continue;
    if (waiting.length > 0) levels = hasOneLevel ? waiting.slice(-1) : nextLevels(levels, waiting, sections.size === 0);
    for (const { row } of levels) headingRows.add(row);
    sections.set(line.row, levels);
    waiting = [];
  }
  return { sections, headingRows };
}

/** Gives the function that doubts an article with words in an unused column in which its section's heading stands alone. */
export function sectionChecker(table: PriceTable) {
  const unused = unusedIn(table);
  const standingAlone = new Set<Heading>();
  return (line: PriceLine, levels: readonly Heading[]): void => {
    for (const heading of levels.filter(({ column }) => unused.includes(column) && !line.text('section'))) {
      const text = line.text(heading.column);
      if (!text) standingAlone.add(heading);
      else if (standingAlone.has(heading) && /\p{L}{3}/u.test(text) && text !== heading.text)
        line.doubt('OTHER_SECTION', heading.column, { section: heading.text.slice(0, 60) });
    }
  };
}

/** What stands below the last article may concern all of them, so it is repeated before the list is imported. */
export function noteFootnotes({ lines, report }: PriceTable, loneTexts: ReadonlyMap<number, string | undefined>): void {
  const below = lines.slice(lines.findLastIndex(({ row }) => loneTexts.get(row) === undefined) + 1);
  const texts = below.flatMap((line) => (line.isTotal ? [] : loneTexts.get(line.row) || []));
  if (texts.length > 0) report.note('FOOTNOTES', { text: texts.join(' · ').slice(0, 1_000) });
}

function nextLevels([upper, lower]: readonly Heading[], found: readonly Heading[], isFirst: boolean): Heading[] {
  const [one, other] = found;
  if (other) return isFirst || lower || one?.style !== other.style ? [...found] : [other];
  const isUpper = one?.style === upper?.style && upper?.style !== lower?.style;
  return upper && lower && !isUpper ? [upper, ...found] : [...found];
}
