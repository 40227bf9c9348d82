// Reads a date as people write it, such as "2027-01-18", "18/01/27" or "18 janv. 2027". If a text can mean several
// dates, all of them are returned, and the caller chooses.
import { memoize, once } from 'es-toolkit';
import { plainLetters, withPlainDigits, type Cell } from './cell';
import type { Language } from './marks';

export type DayOrder = 'DAY_FIRST' | 'MONTH_FIRST' | 'YEAR_FIRST';

/** A day as it is written, without a time zone. "02/03/2027" can be 2 March or 3 February. */
export interface WrittenDay {
  /** "2027-03-02": the day if it is clear, or the reading with the day first. */
  readonly day?: string;
  /** The reading with the month first. */
  readonly monthFirst?: string;
  /** The reading with a year of two digits first, as in "26-01-18". Only for recent years. */
  readonly yearFirst?: string;
  /** Whether the day or the month is first, if the text proves it. `yearFirst` can be right all the same. */
  readonly order?: DayOrder;
}

const languages = ['en', 'fr', 'es', 'pt', 'de', 'it', 'nl'];

type MonthNames = readonly (readonly [name: string, month: number])[];
const namesByLanguage = new Map<string, MonthNames>();

/** The names of the months as they stand in a date. In some languages, they have another ending there. */
function getMonthNames(language: string): MonthNames {
  const cached = namesByLanguage.get(language);
  if (cached) return cached;
  const format = new Intl.DateTimeFormat(language, {
    day: 'numeric',
    month: 'long',
    calendar: 'gregory',
    timeZone: 'UTC',
  });
  const names: MonthNames = Array.from({ length: 12 }, (_, index) => {
    const part = format.formatToParts(Date.UTC(2027, index)).find(({ type }) => type === 'month');
    if (!part) throw new Error(`Dates in ${language} have no name of a month.`);
    return [plainLetters(part.value), index + 1];
  });
  namesByLanguage.set(language, names);
  return names;
}

/** The months of the usual languages and of the writer's. "setiembre" is usual in Spanish, beside "septiembre". */
const monthNames = memoize((language: Language): MonthNames => [
  ...[...languages, ...(language ? [language] : [])].flatMap(getMonthNames),
  ['setiembre', 9],
]);

/** Words and endings that are part of a written day: "1er", "5 de abril del 2025", "Jan 3rd". */
const fillers = new Set('er st nd rd th de del of the do di um'.split(' '));
const weekdays = new Set(
  languages.flatMap((language) =>
    (['long', 'short'] as const).flatMap((weekday) => {
      const format = new Intl.DateTimeFormat(language, { weekday, timeZone: 'UTC' });
      return Array.from({ length: 7 }, (_, day) => plainLetters(format.format(Date.UTC(2027, 0, day + 1))));
    }),
  ),
);

/** Matches a time at the end of a text, such as " at 3:15 pm", "T10:30:00+02:00" or, in a log, ".08:30". */
const timeAtEnd =
  /(?:[\sT,]+|[._@/|-](?=\d\d?:))(?:(?:at|à|a las)\s+)?\d{1,2}[:h.]\d{2}(?:[:.]\d{2})?(?:[.,]\d+)?\s*(?:[ap]\.?\s?m\.?)?\s*(?:Z|UTC|GMT|[+-]\d{2}:?\d{2})?$/i;

/** Drops a weekday before a date in numbers. The end of "Mon 18.01.27" would otherwise look like a time. */
export function withoutWeekday(text: string): string {
  const [word = ''] = /^\D+(?=\d+([-/.])\s?\d+\1\s?\d)/.exec(text) ?? [];
  return weekdays.has(plainLetters(word)) ? text.slice(word.length) : text;
}

/** A quick test that most other cells fail. A day has at least two numbers, or eight digits. */
const mayBeDay = /\d\D+\d|\d{8}/;

/** The day in a text that contains a day and nothing else. A time before or after it is ignored. */
export function writtenDay(text: string, language?: Language): WrittenDay | undefined {
  if (text.length > 60 || !mayBeDay.test(withPlainDigits(text))) return undefined;
  const plain = withoutWeekday(withPlainDigits(text).trim())
    // Hungarians and Czechs write a blank after each dot: "2026. 03. 09.".
    .replace(/^(\d+\.)\s*(\d\d?\.)\s*(?=\d)/, '$1$2')
    .replace(/^\d{1,2}:\d{2}(:\d{2})?\s+/, '')
    .replace(timeAtEnd, '')
    .replace(/^(\d{8})[ T]\d{4}(\d\d)?$/, '$1')
    .replace(/(\d)\.$/, '$1');
  // The year is first in "2027-01-18", "2027/1/18" and "20270118".
  const [, year, , month, day] = /^(?!\d{5,7}$)(\d{4})([-/.]?)(\d{1,2})\2(\d{1,2})$/.exec(plain) ?? [];
  if (year && month && day) return clearDay(toIsoDay(year, month, day));
  // Three numbers with the same mark between them, as in "18/01/2027" and "1-18-27".
  const [, first, mark, second, third] = /^(\d{1,2})\s?([-/. ])\s?(\d{1,2})\s?\2\s?(\d{4}|\d{2})$/.exec(plain) ?? [];
  if (first && mark && second && third) return readInEitherOrder(first, second, third, mark);
  return readWithMonthName(plain, language);
}

/**
 * Turns a spreadsheet's serial number, such as 46090, into its date, and returns other cells as they are. A cell that
 * lost its date format shows the days since 30 December 1899, with the time as decimals. Call this only for a column
 * that is known to have dates, since an amount looks the same.
 */
export function withDayForNumber(cell: Cell): Cell {
  const [, days] = /^([345]\d{4})([.,]\d+)?$/.exec(String(cell)) ?? [];
  return days ? new Date(Date.UTC(1899, 11, 30 + Number(days))).toISOString().slice(0, 10) : cell;
}

/** Wraps a date that can be read in one way only. */
const clearDay = (day: string | undefined): WrittenDay | undefined => (day === undefined ? undefined : { day });

/** Reads three numbers. With dots between them, the day always comes first. */
function readInEitherOrder(first: string, second: string, third: string, mark: string): WrittenDay | undefined {
  const day = toIsoDay(third, second, first);
  const monthFirst = toIsoDay(third, first, second);
  // The first number is tried as a year only from 2020 on.
  const yearFirst = third.length === 2 && Number(first) > 19 ? toIsoDay(first, second, third) : undefined;
  if (day && yearFirst && yearFirst !== day) return { day, yearFirst, order: 'DAY_FIRST' };
  if (mark === '.' || day === monthFirst) return clearDay(day);
  if (!monthFirst) return day ? { day, order: 'DAY_FIRST' } : undefined;
  return day ? { day, monthFirst } : { monthFirst, order: 'MONTH_FIRST' };
}

/** Reads a date with the name of a month, such as "18 janv. 2025", "Jan 18, 2025" or "5 de abril de 2025". */
function readWithMonthName(text: string, language: Language): WrittenDay | undefined {
  const parts = text.match(/\p{L}[\p{L}\p{M}]*|\d+/gu) ?? [];
  const [first, second, thirdNumber] = parts.filter((part) => /\d/.test(part));
  if (!first || !second || thirdNumber) return undefined;
  const words = parts.filter((part) => /\p{L}/u.test(part)).map(plainLetters);
  const month = findMonthInWords(words, monthNames(language));
  if (!month) return undefined;
  const [year, day] = first.length === 4 ? [first, second] : [second, first];
  return clearDay(toIsoDay(year, `${month}`, day));
}

/**
 * Returns the number of the month that the words of a date name. Returns undefined if a word does not belong in a date.
 * "mar" can be March or Tuesday (mardi, martes). It counts as a weekday if another word is the month.
 */
function findMonthInWords(words: readonly string[], names: MonthNames): number | undefined {
  const months = words.filter((word) => findMonthByName(word, names));
  const [month, secondMonth] = months.length > 1 ? months.filter((word) => !weekdays.has(word)) : months;
  const belongsInDate = (word: string) => months.includes(word) || fillers.has(word) || weekdays.has(word);
  if (!month || secondMonth || !words.every(belongsInDate)) return undefined;
  return findMonthByName(month, names);
}

/** Finds a month by its name or by its first letters, at least three: "janv", "sept", "dic". */
function findMonthByName(word: string, names: MonthNames): number | undefined {
  const fitsWord = (name: string) => (word.length > 2 ? name.startsWith(word) : name === word);
  const months = new Set(names.filter(([name]) => fitsWord(name)).map(([, month]) => month));
  return months.size === 1 ? [...months][0] : undefined;
}

const getMonthStarts = once(() => new Set(monthNames(undefined).map(([name]) => name.slice(0, 3))));

/** Few words begin like a month, so only those are compared with all names. */
export const isMonthName = (word: string): boolean =>
  getMonthStarts().has(word.slice(0, 3)) && findMonthByName(word, monthNames(undefined)) !== undefined;

/** The day as "2027-01-18", if the calendar has it. A year of two digits is one from 2000 on. */
function toIsoDay(year: string, month: string, day: string): string | undefined {
  if (year.length !== 2 && !/^(19|20|21)\d\d$/.test(year)) return undefined;
  const text = `${year.padStart(4, '20')}-${month.padStart(2, '0')}-${day.padStart(2, '0')}`;
  const moment = new Date(`${text}T00:00:00Z`);
  return !Number.isNaN(moment.getTime()) && moment.toISOString().startsWith(text) ? text : undefined;
}
