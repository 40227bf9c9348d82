import { Decimal } from 'decimal.js';
import { escapeRegExp, memoize } from 'es-toolkit';
import { currencyDigits, getOrAdd, isCurrency, isInstant, orThrow, withUnit } from '@jointly/kernel';
import { dependsOnClock, type Refusal, type Translate } from '@jointly/languages';
import { intendedValue, writtenFigure } from '@jointly/tables';
import type { Expected, Unclear } from '@jointly/console-contract';
import { cachedFormat } from './cached-format';
import { DateFormatter } from './date-formatter';
import { countDecimals } from './decimals';
import { readFigure } from './typed';
import { knownUnitFor, unitFor } from './units';

export interface Money {
  readonly amount: string;
  readonly currency: string;
}
export interface Quantity {
  readonly value: string;
  readonly unit: string;
}
interface Named {
  readonly name?: string | null | undefined;
}

/** Matches a text such as "2.5 kg" or "-10 ETB", and captures the figure and the unit. */
const figureWithUnit = /^(-?\d+(?:\.\d+)?) (\D+)$/;

/** Puts names, figures and dates into words. Decimal text of the API is never converted to a floating-point number. */
export class Formatter extends DateFormatter {
  /** Caches the results of `quantity`. A sheet has thousands of quantities, but few different ones. */
  private readonly writtenQuantities = new Map<string, string>();

  constructor(
    private readonly t: Translate,
    timeZone: string,
    now: string,
    /** The time at which bills are judged. It stands still while the association is closed. */
    readonly judgedAt = now,
  ) {
    super(t.locale, timeZone, now);
  }

  inZone(timeZone: string, judgedAt = this.judgedAt): Formatter {
    return new Formatter(this.t, timeZone, this.now, judgedAt);
  }

  /** The name of a person or a firm, or "(name erased)". */
  readonly name = (party: Named | string | null | undefined): string =>
    (typeof party === 'string' ? party : party?.name) ?? this.t('common.erasedName');

  /** Returns the parties' names by their ids, as the options of a select field. */
  namesById(parties: readonly (Named & { readonly id: string })[]): Record<string, string> {
    return Object.fromEntries(parties.map((party) => [party.id, this.name(party)]));
  }

  /** Orders names as the language does, and "Plot 2" before "Plot 10". */
  get compare(): (first: string, second: string) => number {
    return cachedFormat(Intl.Collator, this.language, { numeric: true }).compare;
  }

  number(text: string | number, options: Intl.NumberFormatOptions = {}): string {
    const { format: write } = cachedFormat(Intl.NumberFormat, this.language, { maximumFractionDigits: 6, ...options });
    // `Intl.NumberFormat` also takes decimal text, and keeps all of its digits. The cast only satisfies the compiler.
    return write(text as number);
  }

  /** Writes an amount with all its decimals and without its currency. It suits amounts that are owed. */
  exact({ amount }: Money): string {
    return this.number(amount, { minimumFractionDigits: countDecimals(amount) });
  }

  /** Writes an amount such as "85.50 ETB", with at least the currency's decimals. A price can have more decimals. */
  money({ amount, currency }: Money): string {
    const currencyDecimals = isCurrency(currency) ? currencyDigits(currency) : 0;
    const minimumFractionDigits = Math.max(countDecimals(amount), currencyDecimals);
    return `${this.moneyFormat(minimumFractionDigits).format(amount as unknown as number)} ${currency}`;
  }

  /** Finding a format by its options takes longer than using it, and a download has thousands of amounts. */
  private readonly moneyFormat = memoize((minimumFractionDigits: number) =>
    cachedFormat(Intl.NumberFormat, this.language, { maximumFractionDigits: 6, minimumFractionDigits }),
  );

  /** Writes an amount without decimals. Callers round a price up, and a saving down. */
  whole({ amount }: Money, roundingMode: 'ceil' | 'floor'): string {
    return this.number(amount, { maximumFractionDigits: 0, roundingMode });
  }

  /** The computed price of one unit, rounded up since somebody may have to pay it. Below 1 it keeps four decimals. */
  price({ amount }: Money): string {
    const maximumFractionDigits = Math.abs(Number(amount)) < 1 ? 4 : 2;
    return this.number(amount, { minimumFractionDigits: 2, maximumFractionDigits, roundingMode: 'ceil' });
  }

  /** "85.50 ETB per kg" */
  perUnit(price: Money, unit: string): string {
    return `${this.price(price)} ${this.t('common.currencyPerUnit', { currency: price.currency, unit })}`;
  }

  /** Writes a price that somebody quoted. Unlike `price`, it keeps up to six decimals. */
  quoted({ amount }: Money): string {
    return this.number(amount, { minimumFractionDigits: 2 });
  }

  /** "120 bags", "10 × 500 g" */
  quantity({ value, unit }: Quantity, options?: Intl.NumberFormatOptions): string {
    const write = () => withUnit(this.number(value, options), unitFor(Number(value), unit, this.language));
    return options ? write() : getOrAdd(this.writtenQuantities, `${value} ${unit}`, write);
  }

  /** The sentence of a refusal, with its amounts, quantities and moments as people write them. */
  refusal(refusal: Refusal): string {
    const values = new Set(refusal.values?.map(({ text }) => text));
    const figures = [...values].filter((text) => figureWithUnit.test(text)).map(escapeRegExp);
    let sentence = this.t.refusal(refusal);
    for (const { name, text } of refusal.values ?? []) {
      const day = this.dayOfRefusal(name, text);
      if (day) sentence = sentence.replace(text, day);
    }
    if (dependsOnClock(refusal.code)) {
      const now = `${this.dayAndYear(this.now)}, ${this.time(this.now)}`;
      sentence += ` ${this.t('common.serverTime', { now })}`;
    }
    if (figures.length === 0) return this.withMoments(sentence);
    // The lookbehind keeps "5 kg" from matching the end of "15 kg" or of "2.5 kg".
    const anyFigure = new RegExp(`(?<![\\d.])(?:${figures.join('|')})`, 'g');
    return this.withMoments(sentence.replace(anyFigure, (text) => this.figureOfRefusal(text, refusal)));
  }

  /** Writes a value that is a day or a midnight. A deadline at midnight is written as its last day. */
  private dayOfRefusal(name: string, text: string): string | undefined {
    if (!['day', 'due', 'until'].includes(name)) return undefined;
    const isDay = isInstant(`${text}T00:00:00.000Z`);
    if (isDay) return this.day(this.noonOf(text));
    if (!isInstant(text) || !this.isMidnight(text)) return undefined;
    return name === 'day' ? this.day(text) : this.lastDay(text);
  }

  /** Rewrites one value of a refusal, such as "1200.5 ETB" or "3 bag", in the reader's language. */
  private figureOfRefusal(text: string, { code }: Refusal): string {
    const [, figure = '', unit = ''] = figureWithUnit.exec(text) ?? [];
    // The console also makes refusals of its own. Their amounts are formatted already.
    const isRefusalOfApi = this.t.has(`refusal.${code}`);
    if (isCurrency(unit)) return isRefusalOfApi ? this.money({ amount: figure, currency: unit }) : text;
    // The figure stays as it is, since the text may be a title, such as "2026 harvest".
    return `${figure} ${knownUnitFor(Number(figure), unit, this.language)}`;
  }

  /** A fraction as "12.5%". */
  percent(share: string | number): string {
    return this.number(share, { style: 'percent', maximumFractionDigits: 2 });
  }

  /** A fraction as "12%". */
  wholePercent(share: string | number, roundingMode?: 'floor'): string {
    return this.number(share, { style: 'percent', maximumFractionDigits: 0, roundingMode });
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

  list(items: readonly string[]): string {
    return new Intl.ListFormat(this.language).format(items);
  }

  /** "Abebe, Hana or Sara" */
  either(items: readonly string[]): string {
    return new Intl.ListFormat(this.language, { type: 'disjunction' }).format(items);
  }

  /** Reads a typed number for the API, or says why it is unclear. */
  read(text: string, expected: Expected): string | Unclear {
    return readFigure(text, expected, this.language, (value) => this.typed(value));
  }

  /**
   * Writes a number into a form field, so that it is read back as the same number. "1,250" can mean 1250 or 1.25,
   * depending on the language and on the decimals that the field expects: 0, 2 or 3.
   */
  typed(value: string): string {
    if (value.startsWith('-')) return `-${this.typed(value.slice(1))}`;
    // Fields are read in the digits 0 to 9, also where a language shows others.
    const withSeparators = this.number(value, { numberingSystem: 'latn' });
    const withoutSeparators = this.number(value, { numberingSystem: 'latn', useGrouping: false });
    const isUnambiguous = (text: string): boolean => {
      const figure = orThrow(writtenFigure(text), 'the reading of a formatted number');
      return [0, 2, 3].every(
        (decimals) => Number(intendedValue(figure, decimals, this.language)?.value) === Number(value),
      );
    };
    const unambiguousText = [withSeparators, withoutSeparators].find(isUnambiguous);
    // If both forms are ambiguous, the number has three decimals, which look like thousands. A fourth decimal removes
    // the doubt: 1.25 can be meant by "1.250", but 1250 can't be meant by "1.2500".
    return unambiguousText ?? `${withoutSeparators}0`;
  }

  /** Writes a fraction into a field for a percentage. */
  typedPercent(share: string): string {
    return `${this.typed(new Decimal(share).times(100).toFixed())}%`;
  }
}
