// Reads rows that were copied from a spreadsheet. A cell that is unclear stays as it was written, and its field asks.
import { maxBy, range, sumBy } from 'es-toolkit';
import type { Unclear } from '@jointly/console-contract';
import { currencyDigits, isCurrency } from '@jointly/kernel';
import { translatorFor } from '@jointly/languages';
import {
  dayReader,
  figureReader,
  looksLikeTotal,
  Report,
  rowsOfText,
  textIn,
  unlessUnanswered,
  UnreadableTable,
  usualDecimals,
  wordsOf,
  writtenDay,
  writtenFigure,
} from '@jointly/tables';
import { unclear } from '../../../texts/typed';
import type { Visit } from '../../../visit';
import type { Names } from '../../../parts/pickers/names';
import { blankRow, mostRows, mostRowsInForm, type TypedRow } from './typed';

interface Known extends Pick<Visit, 't' | 'format'> {
  readonly members: Names;
  readonly unit: string;
  readonly currency: string;
}

type Cells = readonly string[];
type Column = { readonly heading: string; readonly cells: Cells };

/** Columns without headings have this order, as in the form. */
const meanings = ['quantity', 'amount', 'alone'] as const;
type Meaning = (typeof meanings)[number];

const isDay = (cell: string): boolean => writtenDay(cell) !== undefined;
/** An unreadable figure, such as 1.3E+03, counts too. Its field then refuses it, and it is not lost unseen. */
const isFigure = (cell: string): boolean => !isDay(cell) && (/^\d/.test(cell) || writtenFigure(cell) !== undefined);

export function readPastedRows(text: string, known: Known): TypedRow[] | Unclear {
  const lines = splitIntoLines(text);
  if (lines.length > mostRowsInForm) return unclear('RECORD_TOO_MANY_ROWS', { most: String(mostRows) });
  const { names, columns } = findTable(lines, known.members);
  if (!names.some((name) => /\p{L}/u.test(name))) return unclear('PASTE_WITHOUT_NAMES', {});
  const dayColumn = columns.find(({ cells }) => cells.filter(isDay).length > cells.filter(isFigure).length);
  const days = readDays(dayColumn?.cells ?? []);
  const figureColumns = columns.filter((column) => column !== dayColumn && column.cells.some(isFigure));
  const figures: Partial<Record<Meaning, Cells>> = {};
  for (const [index, { heading, cells }] of figureColumns.entries()) {
    const goesByOrder = figureColumns.length === 1 || figureColumns.every((column) => !column.heading);
    const meaning = findMeaning(heading, known) ?? (goesByOrder ? meanings[index] : undefined);
    if (!meaning || figures[meaning]) return unclear('PASTE_COLUMN_UNCLEAR', { column: heading || textIn(cells[0]) });
    figures[meaning] = readFigures(cells, meaning, known);
  }
  return names.map((name, index) => {
    const cells = Object.entries({ ...figures, day: days }).map(([key, column]) => [key, column[index] ?? ''] as const);
    return { ...blankRow, name, ...Object.fromEntries(cells) };
  });
}

function splitIntoLines(text: string): Cells[] {
  try {
    const lines = rowsOfText(text).map((cells) => cells.map(textIn));
    return lines.filter((cells) => cells.some(Boolean));
  } catch (error) {
    if (error instanceof UnreadableTable) return [];
    throw error;
  }
}

/** Finds the names and the other columns, without titles, notes, totals and the numbers of the rows. */
function findTable(lines: readonly Cells[], members: Names): { names: Cells; columns: Column[] } {
  const places = range(Math.max(0, ...lines.map((cells) => cells.length)));
  // A quantity or a row's number can equal a member's number.
  const namesMember = (cell: string) => /\p{L}/u.test(cell) && members.findId(cell);
  const rateAsName = (cell = '') => (namesMember(cell) ? lines.length : Number(/^\p{L}/u.test(cell)));
  const namePlace = maxBy(places, (place) => sumBy(lines, (cells) => rateAsName(cells[place]))) ?? 0;
  const hasFigure = (cells: Cells) => cells.some((cell, place) => place !== namePlace && isFigure(cell));
  const lastWithFigure = lines.findLast(hasFigure);
  const entries = lines.filter((cells) => {
    const name = cells[namePlace] ?? '';
    if (members.findId(name) || !lastWithFigure) return true;
    const isTotal = looksLikeTotal([name]) && (cells === lastWithFigure || !name.includes(' '));
    return hasFigure(cells) && !isTotal;
  });
  const headings = lines[lines.findIndex((cells) => cells === entries[0]) - 1];
  const cellsAt = (place: number) => entries.map((cells) => cells[place] ?? '');
  const numbersRows = (place: number) =>
    place < namePlace && cellsAt(place).every((cell, index) => Number(cell) === index + 1);
  const columns = places
    .filter((place) => place !== namePlace && !numbersRows(place))
    .map((place) => ({ heading: headings?.[place] ?? '', cells: cellsAt(place) }));
  return { names: cellsAt(namePlace), columns };
}

/** "Amount alone" is no amount, and "Price per kg" is no quantity: all words of a heading must fit. */
function findMeaning(heading: string, { t, unit, currency }: Known): Meaning | undefined {
  if (!wordsOf(heading)) return undefined;
  const wordsFor = (meaning: Meaning) =>
    [t, translatorFor('en')].map((say) => say(`recorded.form.headings.${meaning}`));
  const amount = [...wordsFor('amount'), currency];
  const words = { quantity: [...wordsFor('quantity'), unit], amount, alone: [...amount, ...wordsFor('alone')] };
  const split = (text: string) => wordsOf(text).split(' ');
  return meanings.find((meaning) => split(heading).every((word) => words[meaning].flatMap(split).includes(word)));
}

/** The whole column shows whether "1.250" has decimals. */
function readFigures(cells: Cells, meaning: Meaning, { t, format, unit, currency }: Known): Cells {
  const decimals = meaning !== 'quantity' && isCurrency(currency) ? currencyDigits(currency) : usualDecimals(unit);
  const read = figureReader(cells, decimals, t.locale, new Report());
  return cells.map((cell) => {
    const figure = unlessUnanswered(() => read(cell));
    return figure && !figure.isNegative ? `${format.typed(figure.value)} ${figure.words}`.trim() : cell;
  });
}

function readDays(cells: Cells): Cells {
  const read = dayReader(cells, '', new Report());
  return cells.map((cell) => unlessUnanswered(() => read(cell)) ?? cell);
}
