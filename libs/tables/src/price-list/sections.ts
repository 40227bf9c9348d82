// A row with one text and no price is the heading of a section. Several such rows in a row are its levels.
import { uniq } from 'es-toolkit';
import { textIn, type Cell } from '../cell';
import { cut } from './codes';
import { roughly } from './figures';
import { listPrices, unusedIn, type PriceLine, type PriceTable } from './meanings';

export const longestSection = 60;
const mostLevels = 3;
const longestNote = 600;

/** Merged cells may repeat a text, and a spreadsheet's formulas may give 0 or -1. */
const textsIn = (cells: readonly (Cell | undefined)[]): string[] =>
  uniq(cells.map(textIn)).filter((text) => /[\p{L}1-9]/u.test(text) && !/^[-−][\d.,]+$/.test(text));

/** The text of a row that has no price and only one text. */
export function loneTextIn(line: PriceLine): string | undefined {
  if (listPrices.some((listPrice) => roughly(line.cell(listPrice)) > 0 && !/^[-−]/.test(line.text(listPrice))))
    return undefined;
  const used = Object.entries(line.table.columns).flatMap(([meaning, indexes = []]) =>
    /^(?:other|section|number)$/.test(meaning) ? [] : indexes,
  );
  const [text, other] = textsIn(used.map((index) => line.cells[index]));
  if (other) return undefined;
  return text ?? textsIn(line.cells).find((one) => /\p{L}/u.test(one) && !one.includes('://')) ?? '';
}

/** A name with a price of 0, a number or a subtotal beside it may be an article too, so the person is asked. */
function isHeading(line: PriceLine, text: string, isPreview: boolean): boolean {
  if (line.table.report.given('CATEGORIES') === 'NONE') return false;
  const isName = text === (line.text('name') || line.text('article'));
  const beside = textsIn(line.cells).filter((one) => isName && one !== text);
  if (beside.some((one) => /\p{L}/u.test(one)) || /\d[.,]\d\d\b/.test(text)) return false;
  if (!hasFigure(line) && beside.every((one) => one === line.text('section'))) return true;
  if (line.isTotal) return false;
  const values = { row: line.place, name: cut(text, 60) };
  const proposed = isPreview ? undefined : 'ARTICLE';
  return line.table.report.ask('NAME_ONLY', ['HEADING', 'ARTICLE'], values, proposed) === 'HEADING';
}

const hasFigure = (line: PriceLine): boolean => listPrices.some((listPrice) => roughly(line.cell(listPrice)) >= 0);

interface Heading {
  readonly row: number;
  readonly text: string;
  readonly column: number;
  /** Its column, and whether it is in capitals. */
  readonly style: string;
}

/** New headings replace the last one in their style. In a list with one level, a text above a heading is an article. */
function nextLevels(levels: readonly Heading[], waiting: readonly Heading[], isFirst: boolean): Heading[] {
  const styles = uniq(waiting.map(({ style }) => style));
  const found = waiting.slice(-Math.min(mostLevels, isFirst ? mostLevels : Math.max(levels.length, styles.length)));
  const room = Math.max(0, levels.length - found.length);
  const same = levels.slice(0, room + 1).findLastIndex(({ style }) => style === found[0]?.style);
  return [...levels.slice(0, same < 0 ? room : same), ...found];
}

/** A text that is too long for a section is a note, unless it stands directly above the articles. */
const withoutNotes = (headings: readonly Heading[]): Heading[] =>
  headings.filter((heading) => heading.text.length <= longestSection || heading === headings.at(-1));

/** The headings above each article, by its row. */
function findLevels({ lines, report }: PriceTable, isPreview: boolean): Map<number, Heading[]> {
  const found = new Map<number, Heading[]>();
  let waiting: Heading[] = [];
  let levels: Heading[] = [];
  for (const line of lines) {
    const text = loneTextIn(line);
    if (text === '') continue;
    if (text && isHeading(line, text, isPreview)) {
      const column = line.cells.findIndex((cell) => textIn(cell) === text);
      waiting.push({ row: line.row, text, column, style: `${column} ${text === text.toUpperCase()}` });
      continue;
    }
    if (waiting.length > 0) levels = nextLevels(levels, withoutNotes(waiting), levels.length + found.size === 0);
    if (!text) found.set(line.row, report.given('LEVELS') === 'ONE' ? levels.slice(-1) : levels);
    waiting = [];
  }
  return found;
}

const shortened = (text: string, length: number): string => (text.length > length ? `${cut(text, length - 1)}…` : text);

/** How long each of these levels may be, so that they fit a section's name together. */
function roomFor(levels: readonly Heading[]): number {
  let length = longestSection;
  while (levels.map(({ text }) => shortened(text, length)).join(' · ').length > longestSection) length--;
  return length;
}

/** Gives the function that names a section. A heading is shortened alike wherever it stands, or it would become several. */
function sectionNamer(all: readonly Heading[][]): (levels: readonly Heading[]) => string {
  const lengths = new Map<number, number>();
  for (const levels of all.filter(({ length }) => length > 1)) {
    const room = roomFor(levels);
    for (const { row } of levels) lengths.set(row, Math.min(room, lengths.get(row) ?? room));
  }
  const nameOfLevel = ({ row, text }: Heading) => {
    const length = lengths.get(row);
    return length === undefined ? cut(text, longestSection) : shortened(text, length);
  };
  return (levels) => levels.map(nameOfLevel).join(' · ');
}

/** Headings are a guess, so the person sees them and can refuse them. No levels are proposed if there are too many to show. */
function showLevels({ report }: PriceTable, all: readonly Heading[][], others: readonly string[]): void {
  const text = uniq(all.map(sectionNamer(all)))
    .filter(Boolean)
    .join('; ');
  const shown = (whole: string) => shortened(whole, longestNote);
  if (text || report.given('CATEGORIES')) report.ask('CATEGORIES', ['HEADINGS', 'NONE'], {}, 'HEADINGS');
  if (!text) return;
  report.note('SECTIONS', { text: shown(text) });
  if (!report.given('LEVELS') && all.every(({ length }) => length < 2)) return;
  report.ask('LEVELS', ['ALL', 'ONE'], {}, text === shown(text) ? 'ALL' : undefined);
  if (others.length > 0) report.note('UNUSED_HEADINGS', { text: shown(uniq(others).join('; ')) });
}

/** Gives the function that reads the section of an article. It skips other rows, and gives undefined for a heading. */
export function sectionReader(table: PriceTable, isPreview = false) {
  const levelsByRow = findLevels(table, isPreview);
  const all = uniq([...levelsByRow.values()]);
  const nameOf = sectionNamer(all);
  const headingRows = new Set(all.flat().map(({ row }) => row));
  const others = table.lines.filter((line) => !headingRows.has(line.row) && !line.isTotal && !hasFigure(line));
  const lastRow = [...levelsByRow.keys()].at(-1) ?? 0;
  const textsOf = (isBelow: boolean) =>
    others.flatMap((line) => (line.row > lastRow === isBelow && loneTextIn(line)) || []);
  // What stands below the last article may concern all of them.
  if (textsOf(true).length > 0) table.report.note('FOOTNOTES', { text: textsOf(true).join(' · ').slice(0, 1_000) });
  if (isPreview && !table.columns.section) showLevels(table, all, textsOf(false));
  // In an unused column that is mostly empty, the next heading may stand beside an article.
  const sparse = unusedIn(table).filter((index) => table.cells(index).length * 2 <= table.lines.length);
  return (line: PriceLine): string | undefined => {
    const levels = levelsByRow.get(line.row);
    if (!levels && loneTextIn(line) && !headingRows.has(line.row)) throw line.skip('NO_PRICE');
    for (const { column, text } of line.text('section') ? [] : (levels ?? []))
      if (sparse.includes(column) && /\p{L}{3}/u.test(line.text(column)) && line.text(column) !== text)
        line.doubt('OTHER_SECTION', column, { section: cut(text, longestSection) });
    return levels && nameOf(levels);
  };
}
