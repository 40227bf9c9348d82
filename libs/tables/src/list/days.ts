// Reads the days of a list. The whole column is examined first, since one cell alone can be ambiguous.
import type { Cell } from '../cell';
import { withDayForNumber, withoutWeekday, writtenDay } from '../day';
import type { Report } from './report';

/**
 * Finds out whether the day or the month comes first, and returns a function that reads a cell.
 * @param title the text above the table, whose dates help to decide
 */
export function dayReader(cells: readonly Cell[], title: string, report: Report) {
  const datesInText = [...cells.map(String), ...(title.match(/\b\d{1,2}[-/]\d{1,2}[-/]\d{2,4}\b/g) ?? [])];
  const orders = new Set(datesInText.map((text) => writtenDay(text)?.order).filter(Boolean));
  const answeredOrder = ['DAY_FIRST', 'MONTH_FIRST', 'YEAR_FIRST'].find(
    (option) => option === report.answerTo('DAY_ORDER'),
  );
  const provenOrder = orders.size === 1 ? [...orders][0] : undefined;
  const order = answeredOrder ?? provenOrder;
  const yearPlaceByAnswer = answeredOrder === 'YEAR_FIRST' ? 'FIRST' : 'LAST';
  const yearPlace = answeredOrder ? yearPlaceByAnswer : placeOfYear(cells.map(String));
  return (cell: Cell): string | undefined => {
    const text = String(withDayForNumber(cell));
    // The possible readings of the text. `day` has the day first, or is the only one.
    const { day, monthFirst, yearFirst } = writtenDay(yearPlace === 'FIRST' ? withCentury(text) : text) ?? {};
    const readings = { DAY_FIRST: day, MONTH_FIRST: monthFirst, YEAR_FIRST: yearFirst };
    const options = (Object.keys(readings) as (keyof typeof readings)[]).filter((option) => readings[option]);
    const isYearUnclear = yearFirst !== undefined && yearPlace === 'UNCLEAR';
    const isOrderUnclear = day !== undefined && monthFirst !== undefined && order === undefined;
    // The person who imports the list is asked. Without an answer, `require` throws and the row waits.
    if (isYearUnclear || isOrderUnclear) return readings[report.require('DAY_ORDER', options, { text })];
    if (order === 'MONTH_FIRST') return monthFirst ?? day;
    return day ?? monthFirst;
  };
}

const withCentury = (text: string): string => `20${withoutWeekday(text).trim()}`;

/**
 * Finds out whether the two-digit years of a column are first or last, since "26-01-18" can be read both ways. The
 * reading wins by which the list covers fewer months. "26-01-18" and "26-01-25" lie within one month if the year is
 * first, and seven years apart if the year is last.
 */
function placeOfYear(cells: readonly string[]): 'FIRST' | 'LAST' | 'UNCLEAR' {
  const days = cells.filter((text) => writtenDay(text)).map(withoutWeekday);
  const shortDates = days.flatMap((text) => {
    const [, first, mark, month, last] = /^\s*(\d\d)([-/.])(\d\d)\2(\d\d)(?!\d)/.exec(text) ?? [];
    const isPossible = mark && writtenDay(withCentury(text));
    return isPossible ? [{ first: Number(first), month: Number(month), last: Number(last) }] : [];
  });
  if (shortDates.length === 0 || shortDates.length < days.length) return 'LAST';
  const countMonthsSpanned = (year: 'first' | 'last'): number => {
    const months = new Set(shortDates.map((day) => day[year] * 12 + day.month));
    return Math.max(...months) - Math.min(...months);
  };
  const extraMonthsIfLast = countMonthsSpanned('last') - countMonthsSpanned('first');
  if (extraMonthsIfLast > 0) return 'FIRST';
  // The year counts as last only if the list then covers at least a year less.
  return extraMonthsIfLast > -12 ? 'UNCLEAR' : 'LAST';
}
