// Reads the days and figures of a list. The whole column is examined first, since one cell alone can be ambiguous.
import {
  type Cell,
  type DayOrder,
  decimalsIn,
  type Language,
  intendedValue,
  type WrittenFigure,
  writtenDay,
  writtenFigure,
} from '@jointly/tables';
import { AmbiguousList } from '../list';

/**
 * Finds out whether the day or the month comes first, and returns a function that reads a cell.
 * @param title the text above the table, whose dates help to decide
 * @param answered the order that the person chose, if they were asked
 */
export function dayReader(cells: readonly Cell[], title: string, answered: DayOrder | undefined) {
  const datesInText = [...cells.map(String), ...(title.match(/\b\d{1,2}[-/]\d{1,2}[-/]\d{2,4}\b/g) ?? [])];
  const orders = new Set(datesInText.map((text) => writtenDay(text)?.order).filter(Boolean));
  const order = answered ?? (orders.size === 1 ? [...orders][0] : undefined);
  const year = answered ? (answered === 'YEAR_FIRST' ? 'FIRST' : 'LAST') : placeOfYear(cells.map(String));
  return (cell: Cell): string | undefined => {
    const written = writtenDay(year === 'FIRST' ? withCentury(String(cell)) : String(cell));
    if (!written) return undefined;
    // The possible readings of the text. `day` has the day first, or is the only one.
    const { day, monthFirst, yearFirst } = written;
    if (yearFirst && year === 'UNCLEAR') throw new AmbiguousList('DAY_ORDER', String(cell));
    if (!day || !monthFirst) return day ?? monthFirst;
    if (!order) throw new AmbiguousList('DAY_ORDER', String(cell));
    return order === 'DAY_FIRST' ? day : monthFirst;
  };
}

const withCentury = (text: string): string => `20${text.trim()}`;

/**
 * Finds out where a year of two digits is, since it can be first or last in "26-01-18". The right reading is the one by
 * which the list covers fewer months. If they do not decide it, it is unclear.
 */
function placeOfYear(cells: readonly string[]): 'FIRST' | 'LAST' | 'UNCLEAR' {
  const days = cells.filter((text) => writtenDay(text));
  const shortDates = days.flatMap((text) => {
    const [, first, mark, month, last] = /^\s*(\d\d)([-/.])(\d\d)\2(\d\d)(?!\d)/.exec(text) ?? [];
    const isPossible = mark && writtenDay(withCentury(text));
    return isPossible ? [{ first: Number(first), month: Number(month), last: Number(last) }] : [];
  });
  if (shortDates.length === 0 || shortDates.length < days.length) return 'LAST';
  const monthsWith = (year: 'first' | 'last'): number => {
    const months = new Set(shortDates.map((day) => day[year] * 12 + day.month));
    return Math.max(...months) - Math.min(...months);
  };
  const extraMonthsIfLast = monthsWith('last') - monthsWith('first');
  if (extraMonthsIfLast > 0) return 'FIRST';
  // The year counts as last only if the list then covers at least a year less.
  return extraMonthsIfLast > -12 ? 'UNCLEAR' : 'LAST';
}

export interface Figure {
  readonly isNegative: boolean;
  readonly value: string;
  /** The text beside it, such as a currency or "CR". */
  readonly words: string;
}

/**
 * Finds out which decimal mark the list uses, and returns a function that reads a cell.
 * @param decimals the usual number of decimals in the currency
 * @param answered the mark that the person chose, if they were asked
 */
export function figureReader(
  cells: readonly Cell[],
  decimals: number,
  language: Language,
  answered: '.' | ',' | undefined,
) {
  const written = cells.flatMap((cell) => (typeof cell === 'string' ? (writtenFigure(cell) ?? []) : []));
  const mark = answered ?? findDecimalMark(written, decimals);
  return (cell: Cell): Figure | undefined => {
    if (typeof cell === 'number') return { isNegative: cell < 0, value: decimalText(Math.abs(cell)), words: '' };
    const figure = writtenFigure(cell);
    if (!figure) return undefined;
    // "1.250" has two possible values: 1250 and 1.25.
    const [first, second] = figure.values;
    const valueByMark = second?.mark === mark ? second : first;
    const value = second && decimals > 0 && mark ? valueByMark : intendedValue(figure, decimals, language);
    if (!value) throw new AmbiguousList('DECIMAL_MARK', cell);
    return { isNegative: figure.isNegative, value: value.value, words: figure.words };
  };
}

/** JavaScript writes very large and very small numbers with powers of ten. */
const decimalText = (value: number): string =>
  /e/.test(`${value}`) ? value.toFixed(6).replace(/\.?0+$/, '') : `${value}`;

/** The decimal mark, if the figures show it. */
function findDecimalMark(all: readonly WrittenFigure[], decimals: number): '.' | ',' | undefined {
  const otherMark = (mark: '.' | ',') => (mark === '.' ? ',' : '.');
  const marks = all.flatMap<'.' | ','>(({ values: [first, second] }) => {
    if (!first) return [];
    // A figure with one meaning shows the decimal mark, or else the separator of thousands, which is the other one.
    if (!second) return first.mark ? [first.mark] : first.groupedBy ? [otherMark(first.groupedBy)] : [];
    // 1.255 has more decimals than the currency, so the mark separates groups.
    return decimalsIn(second) > decimals ? [otherMark(second.mark!)] : [];
  });
  const found = new Set(marks);
  if (found.size > 0) return found.size === 1 ? [...found][0] : undefined;
  // Somebody who writes 250 without decimals does not write 1.25 as 1.250.
  const isPlain = decimals < 3 && all.some(({ values }) => values.length === 1 && Number(values[0]!.value) > 0);
  const ambiguous = all.find(({ values }) => values.length === 2)?.values[1];
  return isPlain && ambiguous ? otherMark(ambiguous.mark!) : undefined;
}
