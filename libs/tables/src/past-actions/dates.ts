// Reads the day of an action. Groups often write only the month, leave out the year, or write a date only once.
// `line.ask` returns the answer of the person who imports the list. Without an answer, it throws, and the row waits.
import { memoize, once, uniq } from 'es-toolkit';
import type { Cell } from '../cell';
import { withDayForNumber, writtenDay } from '../day';
import { wordsOf } from '../headings';
import { dayReader } from '../list/days';
import { unlessUnanswered } from '../list/report';
import { isNote } from './entries';
import { isDitto } from './figures';
import type { Line, PastActionsKnown, Table } from './meanings';

/** Any day and month fit this year. */
const leapYear = '2024';
const isYear = (text: string): boolean => /^20\d\d$/.test(text);

/** Turns "March 2025", "Mar-25", "03/2025" or "2025-03" into the month's first day. */
function findFirstOfMonth(text: string, isMonthColumn: boolean): string | undefined {
  // Elsewhere, "Mar 25" and "03/25" are days without a year.
  const shortYear = isMonthColumn ? /(?<!\d{4})[-/ '’](\d\d)$/ : /(?<=\p{L}\.?)[-'’](\d\d)$/u;
  const [, before = '', year, after = ''] = /^(.*?)\b(20\d\d)\b(.*)$/.exec(text.replace(shortYear, ' 20$1')) ?? [];
  if (!year) return undefined;
  const month = wordsOf(`${before} ${after}`);
  return writtenDay(/^\d+$/.test(month) ? `${year}-${month}-1` : `1 ${month} ${year}`)?.day;
}

function withYear(text: string, year: string): string {
  const [, dayAndMonth = text, mark = ' '] = /^(\d\d?([-/.])\d\d?)\.?$/.exec(text) ?? [];
  return `${dayAndMonth}${mark}${year}`;
}

/** Finds the year in a table's title or in its sheet's name. A season such as "2024/25" gives none. */
function findYearOfTable({ sheet, above }: Table): string | undefined {
  const text = [sheet, ...above.flatMap(({ cells }) => cells)].join(' ');
  const [year = '', secondYear] = uniq(text.match(/\b20\d\d(?:[-–/]\d+)?\b/g) ?? []);
  return isYear(year) && !secondYear ? year : undefined;
}

/** Maps each line to the last text that `find` gave for it or a line above. */
function fillDown(lines: readonly Line[], find: (line: Line) => string | undefined): Map<Line, string> {
  const texts = new Map<Line, string>();
  let text = '';
  for (const line of lines) {
    text = find(line) ?? text;
    texts.set(line, text);
  }
  return texts;
}

/** Finds a date within a text, as in "Order of 14 October 2025". */
function findDateIn(cells: readonly Cell[]): string | undefined {
  const words = cells
    .join(' ')
    .slice(0, 200)
    .split(/[\s()]+/);
  // A date has five words ("5 de abril de 2025"), three or one.
  const runs = words.flatMap((_, start) => [5, 3, 1].map((length) => words.slice(start, start + length).join(' ')));
  return runs.find((text) => /20\d\d|\d[-/.]\d+[-/.]\d/.test(text) && /\D/.test(text) && writtenDay(text));
}

/** In a list without a column of dates, a date in a note between the rows counts for the rows below it. */
const fillDates = (lines: readonly Line[]) =>
  fillDown(lines, (line) => {
    if (line.table.columns.date) return isDitto(line.text('date')) ? undefined : line.text('date');
    return isNote(line) ? findDateIn(line.cells) : undefined;
  });

/** The date that is typed for all rows is that of the first table. Each further table may be another order. */
function findTypedDate(line: Line, { isPreview }: PastActionsKnown): string {
  const { prefix, sheet, heading, above } = line.table;
  // The first table is in the main sheet, which has no `prefix`, and has only title rows above it.
  if (!prefix && heading.row <= above.length + 1) return line.text('date');
  const proposed = isPreview ? findDateIn([sheet, ...above.flatMap(({ cells }) => cells)]) : undefined;
  const code = `DATE_OF:${prefix}${heading.row}`;
  return line.ask(code, [], 'title', proposed);
}

/** The person can type one date for the empty cells in a column of dates, or else correct these rows. */
function askForMissingDate(line: Line): string | undefined {
  const { columns, report } = line.table;
  if (!columns.date || !report.mayAsk('ALL:date')) return undefined;
  return unlessUnanswered(() => line.ask<string>('ALL:date', [], 'title'));
}

const fillYears = (lines: readonly Line[]) =>
  fillDown(lines, (line) => [line.text('year'), line.cells.join('').trim()].find(isYear));

/** Returns the function that gives a line's date as it is written, with what it takes from the lines above. */
export function writtenDateFinder(lines: readonly Line[]) {
  const dates = fillDates(lines);
  const years = fillYears(lines);
  return (line: Line): string => `${dates.get(line)} ${years.get(line)}`;
}

function yearReader(table: Table, lines: readonly Line[], { isPreview }: PastActionsKnown) {
  const getYears = once(() => fillYears(lines));
  const proposed = isPreview ? findYearOfTable(table) : undefined;
  const code = `YEAR:${table.prefix}${table.heading.row}`;
  return (line: Line): string => getYears().get(line) || line.ask(code, [], 'date', proposed).trim();
}

/** Returns the function that reads a line's day. It gives an empty text if there is none. @throws Unanswered */
export function dateReader(table: Table, lines: readonly Line[], known: PastActionsKnown) {
  const { report } = table;
  const isMonthColumn = /^(?:month|mois|mes|monat|maand|mese)$/.test(wordsOf(table.headingFor('date')));
  const isFullDate = memoize((text: string) => Boolean(writtenDay(`${withDayForNumber(text)}`)));
  // All dates together show whether the day or the month is first. For that, one without a year can have any year.
  const samples = uniq(table.cells('date').map(String)).map((text) =>
    isFullDate(text) ? text : withYear(text, leapYear),
  );
  const readDay = memoize(dayReader(samples, table.title, report));
  const readYear = yearReader(table, lines, known);
  const dates = fillDates(lines);
  const isDate = (text: string) => isFullDate(text) || findFirstOfMonth(text, isMonthColumn);
  const lacksYear = (text: string) =>
    (isMonthColumn || /\D/.test(text)) && !isDate(text) && isDate(withYear(text, leapYear));
  /**
   * Without a column of dates, the first of these counts: a date that the person typed for this row, a confirmed date
   * in its title or in a note above it, and the date that was typed for all rows (`constants`).
   */
  function findWritten(line: Line): string | undefined {
    if (table.columns.date) return dates.get(line);
    if (line.text('date') !== table.constants['date']) return line.text('date');
    const text = findDateIn([line.text('title')]) ?? dates.get(line);
    const isConfirmed = text && line.ask('DATE_IN_TEXT', ['YES', 'NO'], 'title', undefined, { text }) === 'YES';
    return isConfirmed ? text : findTypedDate(line, known);
  }

  return (line: Line): string => {
    const found = findWritten(line);
    // A row with an empty cell takes the date from above only if the person agrees.
    const isUsable = found && (line.text('date') || line.ask('DATE_ABOVE', ['YES', 'NO'], 'title') === 'YES');
    const stated = isUsable ? found : askForMissingDate(line);
    if (!stated) return '';
    const written = stated.slice(0, 100);
    const text = lacksYear(written) ? withYear(written, readYear(line)) : written;
    if (isFullDate(text)) return readDay(text) ?? '';
    const day = findFirstOfMonth(text, isMonthColumn);
    if (day && !report.notes.some(({ code }) => code === 'ONLY_MONTH')) report.note('ONLY_MONTH', { text: written });
    return day ?? '';
  };
}
