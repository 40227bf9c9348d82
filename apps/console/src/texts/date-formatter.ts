import { memoize, once } from 'es-toolkit';
import { Temporal } from 'temporal-polyfill';
import { days, localDay } from '@jointly/kernel';
import { writtenDay } from '@jointly/tables';
import type { Unclear } from '@jointly/console-contract';
import { cachedFormat } from './cached-format';
import { lastMomentBefore } from './moments';
import { unclear } from './typed';

interface Span {
  readonly start: string;
  readonly end: string;
}

/**
 * Writes days and times for people, and reads them from forms, in one time zone. `Formatter` extends this class.
 * The parameters `at`, `start`, `end` and `now` are moments in ISO 8601, such as "2026-02-09T14:00:00.000Z".
 */
export class DateFormatter {
  constructor(
    readonly language: string,
    readonly timeZone: string,
    readonly now: string,
  ) {}

  /** "9 February". The year is shown only if it is not the current one. */
  day(at: string, month: 'long' | 'short' = 'long'): string {
    const isThisYear = this.date(at, { year: 'numeric' }) === this.date(this.now, { year: 'numeric' });
    return this.date(at, { day: 'numeric', month, ...(!isThisYear && { year: 'numeric' }) });
  }

  /** "9 Feb", for tables and badges. */
  shortDay(at: string): string {
    return this.day(at, 'short');
  }

  /** "9 February 2026", for papers that are kept and lists that span years. */
  dayAndYear(at: string, month: 'long' | 'short' = 'long'): string {
    return this.date(at, { day: 'numeric', month, year: 'numeric' });
  }

  /** "Monday 9 February" */
  weekday(at: string): string {
    return this.date(at, { weekday: 'long', day: 'numeric', month: 'long' });
  }

  /** "Feb", for charts. */
  month(at: string): string {
    return this.date(at, { month: 'short' });
  }

  monthAndYear(at: string): string {
    return this.date(at, { month: 'long', year: 'numeric' });
  }

  /** The name of a day of the week. Monday is 0. */
  dayOfWeek(index: number): string {
    const monday = Date.UTC(2024, 0, 1);
    const weekdayFormat = cachedFormat(Intl.DateTimeFormat, this.language, { timeZone: 'UTC', weekday: 'long' });
    return weekdayFormat.format(monday + days(index));
  }

  time(at: string): string {
    return this.date(at, { hour: 'numeric', minute: '2-digit' });
  }

  /** "9 February, 17:00" */
  dayAndTime(at: string): string {
    return `${this.day(at)}, ${this.time(at)}`;
  }

  /** "9 Feb, 17:00" */
  shortDayAndTime(at: string): string {
    return `${this.shortDay(at)}, ${this.time(at)}`;
  }

  /** Writes the last day before a deadline: "9 February" for a deadline at 0:00 on 10 February. */
  lastDay(end: string): string {
    return this.day(lastMomentBefore(end));
  }

  /** Writes a deadline. A deadline at midnight is written as its last day, and any other as a day and a time. */
  deadline(end: string): string {
    return this.isMidnight(end) ? this.lastDay(end) : this.dayAndTime(end);
  }

  /** Writes the time at which something ends. The day is added if `end` and `start` are on different days. */
  end(end: string, start: string): string {
    return this.day(end) === this.day(start) ? this.time(end) : this.dayAndTime(end);
  }

  /** Like `end`, for a list to choose from. Another day is written with its weekday: "Mon 9 Feb, 17:00". */
  endWithWeekday(end: string, start: string): string {
    if (this.day(end) === this.day(start)) return this.time(end);
    return `${this.date(end, { weekday: 'short' })} ${this.shortDayAndTime(end)}`;
  }

  /** "9:00 – 11:00", or "9:00 – 10 February, 11:00" if the span ends on another day. */
  span({ start, end }: Span): string {
    return `${this.time(start)} – ${this.end(end, start)}`;
  }

  /** Replaces each ISO moment in a sentence of the API with a text such as "9 February, 17:00". */
  withMoments(sentence: string): string {
    const isoMomentWithFullStop = /(\d{4}-\d\d-\d\dT[\d:.]+Z)(\.?)/g;
    return sentence.replace(isoMomentWithFullStop, (_, at: string, fullStop: string) => {
      const text = this.dayAndTime(at);
      // In Spanish, "p.m." ends with a full stop already.
      return text.endsWith('.') ? text : text + fullStop;
    });
  }

  isMidnight(at: string): boolean {
    return this.timeField(at).endsWith('T00:00');
  }

  /** The whole days that are left; 0 on the last day, and -1 once the deadline has passed. */
  daysLeft(end: string): number {
    const millisecondsLeft = Date.parse(end) - Date.parse(this.now);
    return Math.max(0, Math.ceil(millisecondsLeft / days(1))) - 1;
  }

  /** Converts a day such as 2026-02-09 to the moment of its noon, so that the other methods can write the day. */
  noonOf(day: string): string {
    return Temporal.PlainDateTime.from(`${day}T12:00`).toZonedDateTime(this.timeZone).toInstant().toString();
  }

  /** Writes the value of a date field, such as "2026-02-09". Results are cached, since long lists repeat moments. */
  readonly field = memoize((at: string): string => localDay(at, this.timeZone));

  /** The calendar year, such as "2026". */
  year(at: string): string {
    return this.field(at).slice(0, 'YYYY'.length);
  }

  /** The same time of day so many days later, also if the clocks change in between. */
  daysAfter(at: string, count: number): string {
    const laterMoment = Temporal.Instant.from(at).toZonedDateTimeISO(this.timeZone).add({ days: count });
    return new Date(laterMoment.epochMilliseconds).toISOString();
  }

  /** The day that is so many days from now, for a date field. */
  fieldInDays(count: number): string {
    return this.field(this.daysAfter(this.now, count));
  }

  // The Swedish format gives "2026-02-09 17:00". Temporal would take ten times as long, and a downloaded file can have
  // thousands of moments.
  private readonly timeFieldFormat = once(() =>
    cachedFormat(Intl.DateTimeFormat, 'sv-SE', { timeZone: this.timeZone, dateStyle: 'short', timeStyle: 'short' }),
  );

  /** Writes the value of a field for a date and a time, such as "2026-02-09T17:00". */
  timeField(at: string): string {
    const swedishText = this.timeFieldFormat().format(Date.parse(at));
    // The padding gives a year before 1000 its four digits.
    return swedishText.replace(' ', 'T').padStart('0001-01-01T00:00'.length, '0');
  }

  /**
   * Reads the text of a date field as a moment in the association's time zone. Browsers without a date picker send the
   * day as it was typed.
   * @param edge `at` for a date with a time, `start` for a day's first moment, or `end` for the first moment after it
   */
  moment(text: string, edge: string): string | Unclear {
    const isIso = /^\d{4}-\d\d-\d\d(T\d\d:\d\d)?$/.test(text);
    const needsNoParsing = isIso || edge === 'at';
    // `day` is the usual reading of the text. The other two are its readings with the month or the year first.
    const { day, monthFirst, yearFirst } = needsNoParsing ? { day: text } : (writtenDay(text, this.language) ?? {});
    // A typed day such as 03/04 can have a second reading. The person is then asked which one is meant.
    const otherDay = monthFirst ?? yearFirst;
    if (day && otherDay)
      return unclear('DAY_IN_TWO_WAYS', {
        typed: text,
        one: this.day(this.noonOf(day)),
        other: this.day(this.noonOf(otherDay)),
      });
    try {
      const isoText = day ?? monthFirst ?? text;
      const daysToAdd = edge === 'end' ? 1 : 0;
      const moment = Temporal.PlainDateTime.from(isoText).add({ days: daysToAdd });
      return moment.toZonedDateTime(this.timeZone).toInstant().toString();
    } catch {
      return unclear('NOT_A_DAY', { typed: text });
    }
  }

  private date(at: string, options: Intl.DateTimeFormatOptions): string {
    const { timeZone } = this;
    const text = cachedFormat(Intl.DateTimeFormat, this.language, { timeZone, ...options }).format(new Date(at));
    // French has an ordinal number for the first day of a month only, which the standard formats leave out.
    const isFrench = /^fr\b/.test(this.language);
    const oneBeforeMonthName = /\b1 (?=\p{L})/u;
    return options.month && isFrench ? text.replace(oneBeforeMonthName, '1er ') : text;
  }
}
