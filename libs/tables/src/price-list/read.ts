// Reads a supplier's price list from a workbook or from text. What is wrong or unclear is named, and never guessed.
import { sortBy } from 'es-toolkit';
import type { Cell, Line } from '../cell';
import { corrected, describeColumns, type ListChoices, type ListColumn } from '../choices';
import { writtenFigure } from '../figure';
import { chosenTable, findTable, type Table } from '../headings';
import { limits, readTable, requireSize } from '../read-table';
import { namesMeasure } from '../units';
import { UnreadableTable } from '../unreadable';
import { isWorkbook, sheetsOf, type Hidden } from '../workbook';
import { headings, layoutOf, type Column, type Layout } from './columns';
import { Row, textIn, WrongCell, type CellReason, type ListedArticle, type PriceListOptions } from './row';

export type { ListedArticle, PriceListOptions };

export interface PriceListProblem {
  readonly reason: CellReason | 'OTHER_PRICES' | Extract<ReturnType<typeof layoutOf>, string>;
  /** The row as a spreadsheet numbers it, with the sheet if there are several: "14" or "14 (Seed)". */
  readonly row: string;
  /** The heading of the column, and the content of the cell. */
  readonly column: string;
  readonly text: string;
}

export interface ReadPriceList {
  /** The sheets and rows that were left out. Absent if the file hides none. */
  readonly hidden?: Hidden;
  readonly articles: readonly { readonly row: string; readonly article: ListedArticle }[];
  readonly problems: readonly PriceListProblem[];
}

/** The tables of all sheets that have prices. The person's choices apply to the first of them, or else the first sheet. */
async function tablesIn(content: Uint8Array | string, choices: ListChoices) {
  requireSize(content);
  const { sheets, hidden } = isWorkbook(content)
    ? await sheetsOf(content)
    : { sheets: [{ name: '', rows: (await readTable(content)).rows }], hidden: [] };
  if (sheets.flatMap(({ rows }) => rows).length > limits.rows) throw new UnreadableTable('TOO_MANY_ROWS');
  const hasPrices = (table: Table<Column> | undefined) => table !== undefined && layoutOf(table) !== 'NO_PRICES';
  const main =
    sheets.find(({ rows }) => hasPrices(findTable(rows, headings))) ??
    sheets.find(({ rows }) => rows.length > 2) ??
    sheets[0];
  const shown = chosenTable(corrected(main?.rows ?? [], choices), headings, choices.columns);
  const tables = sheets.flatMap((sheet) => {
    // The person's choices of columns also apply to other sheets with the same headings.
    const isAlike = chosenTable(sheet.rows, headings).heading.cells.join() === shown.heading.cells.join();
    const table = sheet === main ? shown : chosenTable(sheet.rows, headings, isAlike ? choices.columns : []);
    return hasPrices(table) ? { name: sheet.name, table } : [];
  });
  return { shown, tables, hidden };
}

/** What a column of a price list can be taken for. */
export const priceListMeanings = Object.keys(headings) as Column[];

export interface PriceListColumns {
  readonly columns: readonly ListColumn[];
  readonly hidden: Hidden;
}

/** The columns of a price list with what they are taken for. @throws UnreadableTable */
export async function priceListColumns(
  content: Uint8Array | string,
  choices: ListChoices = {},
): Promise<PriceListColumns> {
  const { shown, hidden } = await tablesIn(content, choices);
  const columns = describeColumns(shown, (index) =>
    priceListMeanings.find((one) => shown.columns[one]?.includes(index)),
  );
  return { columns, hidden };
}

/** Reads every sheet that has a table of articles. @throws UnreadableTable */
export async function readPriceList(
  content: Uint8Array | string,
  options: PriceListOptions,
  choices: ListChoices = {},
): Promise<ReadPriceList> {
  const { tables, hidden } = await tablesIn(content, choices);
  const lists = tables.map(({ name, table }) => readArticles(table, options, tables.length > 1 ? name : undefined));
  const [articles, problems] = [lists.flatMap((list) => list.articles), lists.flatMap((list) => list.problems)];
  if (articles.length + problems.length > 0) return { articles, problems, ...(hidden.length > 0 && { hidden }) };
  return { articles, problems: [{ reason: 'NO_PRICES', row: '1', column: '', text: '' }] };
}

function readArticles(table: Table<Column>, given: PriceListOptions, sheet: string | undefined): ReadPriceList {
  const placeOf = ({ row }: Line): string => (sheet === undefined ? `${row}` : `${row} (${sheet})`);
  const layout = layoutOf(table);
  if (typeof layout === 'string')
    return { articles: [], problems: [{ reason: layout, row: placeOf(table.heading), column: '', text: '' }] };
  if (isOtherPrice(layout.priceHeading, given.currency)) {
    const text = layout.priceHeading;
    return { articles: [], problems: [{ reason: 'OTHER_PRICES', row: placeOf(table.heading), column: text, text }] };
  }
  const options = { ...given, decimalMark: given.decimalMark ?? decimalMarkIn(table, layout) };
  const [articles, problems]: [ReadPriceList['articles'][number][], PriceListProblem[]] = [[], []];
  let section = sheet;
  for (const line of linesIn(table, layout)) {
    const [row, { cells }] = [placeOf(line), line];
    try {
      const title = findTitle(cells, layout);
      if (title === undefined) articles.push({ row, article: new Row(cells, layout, options).article(section) });
      else if (/[\p{L}\p{N}]/u.test(title)) section = title;
    } catch (error) {
      if (!(error instanceof WrongCell)) throw error;
      const [column, text] = [table.heading.cells, cells].map((of) => textIn(of[error.column ?? -1]).slice(0, 60));
      problems.push({ reason: error.reason, row, column: column!, text: text! });
    }
  }
  return { articles, problems };
}

/** Whether the heading names another currency, or prices several units at once, as "Price per 100 g" does. */
function isOtherPrice(heading: string, currency: string): boolean {
  const codes = Intl.supportedValuesOf('currency');
  const named = (heading.match(/\p{Sc}|\b[A-Z]{3}\b/gu) ?? []).filter(
    (word) => word.length < 3 || codes.includes(word),
  );
  return /(?:\/|\b(?:per|par|pour|por)) ?\d/i.test(heading) || named.some((word) => !namesMeasure(word, { currency }));
}

/** A row that begins with "Total" is an article if it says more, such as "Total 15W-40". */
const linesIn = ({ lines, totals }: Table<Column>, { at }: Layout): Line[] =>
  sortBy([...lines, ...totals.filter(({ cells }) => /\d/.test(textIn(cells[at.name!])))], ['row']);

/** A row with one text is the heading of the rows below it, or a note. Merged cells may repeat the text. */
function findTitle(cells: readonly Cell[], { price }: Layout): string | undefined {
  const texts = new Set(cells.map(textIn).filter((text) => text !== ''));
  const [text = ''] = texts;
  const isPrice = textIn(cells[price]) !== '' && writtenFigure(text) !== undefined;
  return texts.size <= 1 && !isPrice ? text : undefined;
}

/** The decimal mark, if the figures that can be read in only one way all show the same. */
function decimalMarkIn({ lines }: Table<Column>, { at, price, tiers }: Layout): '.' | ',' | undefined {
  const columns = [price, at.priceAlone, at.tax, at.weight, at.step, at.pack, ...tiers.map((tier) => tier.price)];
  const marks = new Set<'.' | ','>();
  for (const { cells } of lines)
    for (const cell of columns.map((column) => cells[column ?? -1])) {
      const [only, other] = (typeof cell === 'string' && writtenFigure(cell)?.values) || [];
      const mark = only?.mark ?? (only?.groupedBy && (only.groupedBy === '.' ? ',' : '.'));
      if (mark && !other) marks.add(mark);
    }
  return marks.size === 1 ? [...marks][0] : undefined;
}
