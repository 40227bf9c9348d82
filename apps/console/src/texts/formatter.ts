import { Decimal } from 'decimal.js';
import { Temporal } from 'temporal-polyfill';
import { currencyDigits, isCurrency } from '@jointly/kernel';
import { intendedValue, writtenDay, writtenFigure } from '@jointly/tables';
import type { Expected, Unclear } from '@jointly/console-contract';
import { figureIn, unclear } from './typed';
import { unitFor } from './units';

export interface Money {
  readonly amount: string;
  readonly currency: string;
}
export interface Quantity {
  readonly value: string;
  readonly unit: string;
}
interface Span {
  readonly start: string;
  readonly end: string;
}

/** Creating a format takes longer than using it a hundred times, so formats are kept. */
const formats = new Map<string, Intl.NumberFormat | Intl.DateTimeFormat>();
function cachedFormat<Format extends Intl.NumberFormat | Intl.DateTimeFormat, Options>(
  Kind: new (language: string, options: Options) => Format,
  language: string,
  options: Options,
): Format {
  const key = `${Kind.name} ${language} ${JSON.stringify(options)}`;
  const known = formats.get(key) ?? new Kind(language, options);
  formats.set(key, known);
  return known as Format;
}

const dayMs = 86_400_000;

/** Formats figures and dates for readers. Decimal text of the API is never converted to a floating-point number. */
export class Formatter {
  constructor(
    readonly language: string,
    readonly timeZone: string,
    readonly now: string,
  ) {}

  /** Turns what people typed into values for the API, or says why it is unclear. */
  readonly reading = {
    decimal: (text: string, asked: Expected) => this.read(text, asked),
    moment: (day: string, edge: string) => this.moment(day, edge),
  };

  number(text: string | number, options: Intl.NumberFormatOptions = {}): string {
    const { format: write } = cachedFormat(Intl.NumberFormat, this.language, { maximumFractionDigits: 6, ...options });
    return write(text as number);
  }

  /** With all decimals, for amounts that are owed. */
  exact({ amount }: Money): string {
    return this.number(amount, { minimumFractionDigits: amount.split('.')[1]?.length ?? 0 });
  }

  /** With the currency, and with at least its decimals. A price can have more. */
  money({ amount, currency }: Money): string {
    const usual = isCurrency(currency) ? currencyDigits(currency) : 0;
    const minimumFractionDigits = Math.max(amount.split('.')[1]?.length ?? 0, usual);
    return `${this.number(amount, { minimumFractionDigits })} ${currency}`;
  }

  /** In whole units. A price is rounded up, and a saving down. */
  whole({ amount }: Money, roundingMode: 'ceil' | 'floor'): string {
    return this.number(amount, { maximumFractionDigits: 0, roundingMode });
  }

  /** The computed price of one unit, rounded up since somebody may have to pay it. Below 1 it keeps four decimals. */
  price({ amount }: Money): string {
    const maximumFractionDigits = Math.abs(Number(amount)) < 1 ? 4 : 2;
    return this.number(amount, { minimumFractionDigits: 2, maximumFractionDigits, roundingMode: 'ceil' });
  }

  /** A price that somebody named, with all its decimals. */
  quoted({ amount }: Money): string {
    return this.number(amount, { minimumFractionDigits: 2 });
  }

  /** "120 bags" */
  quantity({ value, unit }: Quantity): string {
    return `${this.number(value)} ${unitFor(Number(value), unit, this.language)}`;
  }

  /** "9 February". The year is shown only if it is not the current one. */
  day(at: string): string {
    const isThisYear = this.part(at, 'year') === this.part(this.now, 'year');
    return this.date(at, { day: 'numeric', month: 'long', ...(!isThisYear && { year: 'numeric' }) });
  }

  /** A moment that stands for a day such as 2026-02-09: its noon in the association's time zone. */
  noonOf(day: string): string {
    return Temporal.PlainDateTime.from(`${day}T12:00`).toZonedDateTime(this.timeZone).toInstant().toString();
  }

  /** "9 Feb", for tables and badges. The year is shown only if it is not the current one. */
  shortDay(at: string): string {
    const isThisYear = this.part(at, 'year') === this.part(this.now, 'year');
    return this.date(at, { day: 'numeric', month: 'short', ...(!isThisYear && { year: 'numeric' }) });
  }

  /** "Feb", for charts. */
  month(at: string): string {
    return this.date(at, { month: 'short' });
  }

  /** A fraction as "12.5%". */
  percent(share: string | number): string {
    return this.number(share, { style: 'percent', maximumFractionDigits: 2 });
  }

  /** Writes a fraction into a field for a percentage. */
  typedPercent(share: string): string {
    return `${this.typed(new Decimal(share).times(100).toFixed())}%`;
  }

  /** "9 February 2026", for papers that are kept. */
  dayAndYear(at: string): string {
    return this.date(at, { day: 'numeric', month: 'long', year: 'numeric' });
  }

  /** The last day before a deadline. The deadline itself is the first moment after that day. */
  lastDay(end: string): string {
    return this.day(new Date(Date.parse(end) - 1).toISOString());
  }

  /** The name of a day of the week. Monday is 0. */
  dayOfWeek(place: number): string {
    const monday = Date.UTC(2024, 0, 1);
    const name = cachedFormat(Intl.DateTimeFormat, this.language, { timeZone: 'UTC', weekday: 'long' });
    return name.format(monday + place * dayMs);
  }

  /** "4 hours". Whole days are written as days. */
  hours(count: number): string {
    const isDays = count % 24 === 0;
    return this.number(isDays ? count / 24 : count, {
      style: 'unit',
      unit: isDays ? 'day' : 'hour',
      unitDisplay: 'long',
    });
  }

  time(at: string): string {
    return this.date(at, { hour: 'numeric', minute: '2-digit' });
  }

  /** The time at which something ends, with the day if it differs from that of `start`. */
  end(end: string, start: string): string {
    const day = this.day(end);
    return day === this.day(start) ? this.time(end) : `${day}, ${this.time(end)}`;
  }

  /** "9:00 – 11:00", with the day of the end if it differs from that of the start. */
  span({ start, end }: Span): string {
    return `${this.time(start)} – ${this.end(end, start)}`;
  }

  /** A sentence of the API, with its moments written as people write them. */
  withMoments(sentence: string): string {
    return sentence.replace(/(\d{4}-\d\d-\d\dT[\d:.]+Z)(\.?)/g, (_, at: string, stop: string) => {
      const text = `${this.day(at)}, ${this.time(at)}`;
      // In Spanish, "p.m." ends with a full stop already.
      return text.endsWith('.') ? text : text + stop;
    });
  }

  weekday(at: string): string {
    return this.date(at, { weekday: 'long', day: 'numeric', month: 'long' });
  }

  /** The whole days that are left; 0 on the last day, and -1 once the deadline has passed. */
  daysLeft(end: string): number {
    return Math.max(0, Math.ceil((Date.parse(end) - Date.parse(this.now)) / dayMs)) - 1;
  }

  /** A date in the form that a date field needs. */
  field(at: string): string {
    // In Swedish, a date is written as in 2026-02-09.
    return cachedFormat(Intl.DateTimeFormat, 'sv-SE', { timeZone: this.timeZone }).format(new Date(at));
  }

  /** A moment in the form that a field for a date and time needs. */
  timeField(at: string): string {
    return Temporal.Instant.from(at)
      .toZonedDateTimeISO(this.timeZone)
      .toPlainDateTime()
      .toString({ smallestUnit: 'minute' });
  }

  /** Reads a typed number for the API, or says why it is unclear. */
  read(text: string, asked: Expected): string | Unclear {
    return figureIn(text, asked, this.language, (value) => this.typed(value));
  }

  /**
   * Writes a number into a form field, so that it is read back as the same number. "1,250" can mean 1250 or 1.25,
   * depending on the language and on the decimals that the field expects: 0, 2 or 3.
   */
  typed(value: string): string {
    // Fields are read in the digits 0 to 9, also where a language shows others.
    const grouped = this.number(value, { numberingSystem: 'latn' });
    const plain = this.number(value, { numberingSystem: 'latn', useGrouping: false });
    const isClear = (text: string): boolean =>
      [0, 2, 3].every(
        (decimals) => Number(intendedValue(writtenFigure(text)!, decimals, this.language)?.value) === Number(value),
      );
    const clear = [grouped, plain].find(isClear);
    // Only three decimals can be mistaken for thousands; four can't.
    return clear ?? `${plain}0`;
  }

  /**
   * A time in the association's time zone. `edge` is `at` for a date with a time. For a day, `start` is its first
   * moment, and `end` the first moment after it. Browsers without a date picker send the day as it was typed.
   */
  moment(text: string, edge: string): string | Unclear {
    const isIso = /^\d{4}-\d\d-\d\d(T\d\d:\d\d)?$/.test(text);
    const { day, monthFirst, yearFirst } =
      isIso || edge === 'at' ? { day: text } : (writtenDay(text, this.language) ?? {});
    const otherDay = monthFirst ?? yearFirst;
    if (day && otherDay)
      return unclear('DAY_IN_TWO_WAYS', {
        typed: text,
        one: this.day(this.noonOf(day)),
        other: this.day(this.noonOf(otherDay)),
      });
    try {
      const moment = Temporal.PlainDateTime.from(day ?? monthFirst ?? text).add({ days: edge === 'end' ? 1 : 0 });
      return moment.toZonedDateTime(this.timeZone).toInstant().toString();
    } catch {
      return unclear('NOT_A_DAY', { typed: text });
    }
  }

  list(items: readonly string[]): string {
    return new Intl.ListFormat(this.language).format(items);
  }

  /** "Abebe, Hana or Sara" */
  either(items: readonly string[]): string {
    return new Intl.ListFormat(this.language, { type: 'disjunction' }).format(items);
  }

  private date(at: string, options: Intl.DateTimeFormatOptions): string {
    const { timeZone } = this;
    const text = cachedFormat(Intl.DateTimeFormat, this.language, { timeZone, ...options }).format(new Date(at));
    // French has an ordinal number for the first day of a month only, which the standard formats leave out.
    return options.month && /^fr\b/.test(this.language) ? text.replace(/\b1 (?=\p{L})/u, '1er ') : text;
  }

  private part(at: string, part: 'year'): string {
    return this.date(at, { [part]: 'numeric' });
  }
}
