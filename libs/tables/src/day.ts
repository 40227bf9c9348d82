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
  if (!namesByLanguage.has(language)) {
    const format = new Intl.DateTimeFormat(language, {
      day: 'numeric',
      month: 'long',
      calendar: 'gregory',
      timeZone: 'UTC',
    });
    const nameOf = (month: number) =>
      format.formatToParts(Date.UTC(2027, month)).find(({ type }) => type === 'month')!.value;
    namesByLanguage.set(
      language,
      Array.from({ length: 12 }, (_, month) => [plainLetters(nameOf(month)), month + 1]),
    );
  }
  return namesByLanguage.get(language)!;
}

/** The months of the usual languages and of the writer's. "setiembre" is usual in Spanish, beside "septiembre". */
const monthNames = (language: Language): MonthNames => [
  ...[...languages, ...(language ? [language] : [])].flatMap(getMonthNames),
  ['setiembre', 9],
];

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

const time =
  /[\sT,]+(?:(?:at|à|a las)\s+)?\d{1,2}[:h.]\d{2}(?:[:.]\d{2})?(?:[.,]\d+)?\s*(?:[ap]\.?\s?m\.?)?\s*(?:Z|UTC|GMT|[+-]\d{2}:?\d{2})?$/i;

/** The day in a text that contains a day and nothing else. A time before or after it is ignored. */
export function writtenDay(text: string, language?: Language): WrittenDay | undefined {
  if (text.length > 60) return undefined;
  const plain = withPlainDigits(text)
    .trim()
    // Hungarians and Czechs write a blank after each dot: "2026. 03. 09.".
    .replace(/^(\d+\.)\s*(\d\d?\.)\s*(?=\d)/, '$1$2')
    .replace(/^\d{1,2}:\d{2}(:\d{2})?\s+/, '')
    .replace(time, '')
    .replace(/^(\d{8})[ T]\d{4}(\d\d)?$/, '$1')
    .replace(/(\d)\.$/, '$1');
  // The year first: "2027-01-18", "2027/1/18" or "20270118". The mark between the numbers is left out of the result.
  const [, year, month, day] =
    /^(?!\d{5,7}$)(\d{4})([-/.]?)(\d{1,2})\2(\d{1,2})$/.exec(plain)?.filter((_, at) => at !== 2) ?? [];
  if (year) return clearDay(toIsoDay(year, month!, day!));
  const numbers = /^(\d{1,2})\s?([-/. ])\s?(\d{1,2})\s?\2\s?(\d{4}|\d{2})$/.exec(plain);
  return numbers ? inEitherOrder(numbers) : withMonthName(plain, monthNames(language));
}

/**
 * A spreadsheet that lost the format of a day shows the days since 30 December 1899, such as 46090, and the time as
 * decimals. Only a column that is known to have days can be read so, since any amount looks the same.
 */
export function withDayForNumber(cell: Cell): Cell {
  const [, days] = /^([345]\d{4})([.,]\d+)?$/.exec(String(cell)) ?? [];
  return days ? new Date(Date.UTC(1899, 11, 30 + Number(days))).toISOString().slice(0, 10) : cell;
}

const clearDay = (day: string | undefined): WrittenDay | undefined => (day === undefined ? undefined : { day });

/** Reads three numbers. With dots between them, the day always comes first. */
function inEitherOrder([, first, mark, second, year]: readonly string[]): WrittenDay | undefined {
  const day = toIsoDay(year!, second!, first!);
  const monthFirst = toIsoDay(year!, first!, second!);
  // The first number is tried as a year only from 2020 on.
  const yearFirst = year!.length === 2 && Number(first) > 19 ? toIsoDay(first!, second!, year!) : undefined;
  if (day && yearFirst && yearFirst !== day) return { day, yearFirst, order: 'DAY_FIRST' };
  if (mark === '.' || day === monthFirst) return clearDay(day);
  if (day && monthFirst) return { day, monthFirst };
  return day ? { day, order: 'DAY_FIRST' } : { monthFirst: monthFirst!, order: 'MONTH_FIRST' };
}

/** "18 janv. 2025", "Jan 18, 2025", "5 de abril de 2025". */
function withMonthName(text: string, names: MonthNames): WrittenDay | undefined {
  const parts = text.match(/\p{L}[\p{L}\p{M}]*|\d+/gu) ?? [];
  const [first, second, more] = parts.filter((part) => /\d/.test(part));
  const words = parts.filter((part) => /\p{L}/u.test(part)).map(plainLetters);
  const month = findMonthInWords(words, names);
  if (!first || !second || more || !month) return undefined;
  const [year, day] = first.length === 4 ? [first, second] : [second, first];
  return clearDay(toIsoDay(year, `${month}`, day));
}

/** "mar" can be March or Tuesday (mardi, martes). It is a weekday if another word is the month. */
function findMonthInWords(words: readonly string[], names: MonthNames): number | undefined {
  const months = words.filter((word) => findMonthByName(word, names));
  const [month, more] = months.length > 1 ? months.filter((word) => !weekdays.has(word)) : months;
  const isDay = words.every((word) => months.includes(word) || fillers.has(word) || weekdays.has(word));
  return month && !more && isDay ? findMonthByName(month, names) : undefined;
}

/** Finds a month by its name or by its first letters, at least three: "janv", "sept", "dic". */
function findMonthByName(word: string, names: MonthNames): number | undefined {
  const found = new Set(
    names.filter(([name]) => name === word || (word.length > 2 && name.startsWith(word))).map(([, month]) => month),
  );
  return found.size === 1 ? [...found][0] : undefined;
}

export const isMonthName = (word: string): boolean => findMonthByName(word, monthNames(undefined)) !== undefined;

/** The day as "2027-01-18", if the calendar has it. A year of two digits is one from 2000 on. */
function toIsoDay(year: string, month: string, day: string): string | undefined {
  if (year.length !== 2 && !/^(19|20|21)\d\d$/.test(year)) return undefined;
  const text = `${year.padStart(4, '20')}-${month.padStart(2, '0')}-${day.padStart(2, '0')}`;
  const moment = new Date(`${text}T00:00:00Z`);
  return !Number.isNaN(moment.getTime()) && moment.toISOString().startsWith(text) ? text : undefined;
}
