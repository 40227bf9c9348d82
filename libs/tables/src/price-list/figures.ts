// Reads the figures of a price list.
import { memoize, once, uniq } from 'es-toolkit';
import type { Cell } from '../cell';
import { writtenFigure } from '../figure';
import { figureReader } from '../list/figures';
import { Report, unlessUnanswered } from '../list/report';
import type { At } from '../list/table';
import { namesMeasure, namesOtherCurrency, type Measure } from '../units';
import { listPrices, type Meaning, type PriceLine, type PriceTable } from './meanings';
import { pricedPer } from './words';

/** Writes a number as decimal text with at most six decimals. */
export const decimal = (value: number): string => value.toFixed(6).replace(/\.?0+$/, '');

/** The smallest figure that `decimal` can write. */
export const smallestFigure = 0.000_001;

/** An amount that is rounded to the cent differs from the exact one by less than this. */
export const roundingTolerance = 0.0051;

/** Matches an empty text, dashes and "n/a". */
export const isBlank = (text: string): boolean => /^(?:[-–—]*|n\/?a)$/i.test(text);

/** Zeros and dashes state nothing. */
export const isStated = (text: string): boolean => /[\p{L}1-9¼½¾]/u.test(text);

/** Reads a cell's figure roughly, to compare columns by. It asks the person nothing, and returns NaN for no figure. */
export function estimateFigure(cell: Cell): number {
  const text = `${cell}`;
  const isPlainFigure = /^\d+(?:[.,]\d+)?$/.test(text);
  if (isPlainFigure) return Number(text.replace(',', '.'));
  // If "1.250 €" can be 1250 or 1.25, the last value is the one with decimals.
  const lastValue = writtenFigure(text)?.values.at(-1);
  return Number(lastValue?.value);
}

/** Whether most lines pass the test. Lines for which it returns undefined are not counted. */
export function holdsMostly({ lines }: PriceTable, test: (line: PriceLine) => boolean | undefined): boolean {
  const results = lines.slice(0, 500).flatMap((line) => test(line) ?? []);
  return results.filter(Boolean).length * 2 > results.length;
}

const meaningsWithFigures = [
  ...listPrices,
  'tierPrice',
  'priceAlone',
  'deposit',
  'tax',
  'weight',
  'step',
  'pack',
  'content',
] as const;

/** Returns "4.00 €" for "4.00 €/kg". */
function withoutBasis(price: string): string {
  const end = price.search(pricedPer);
  return end < 0 ? price : price.slice(0, end);
}

/**
 * Reads the figures in the rows of one table, with the decimal mark that the table uses. Each method throws if the row
 * has to be corrected, or if the person has to be asked for the decimal mark.
 */
export class Figures {
  private readonly read;
  private readonly readMoney;
  private readonly getSilentReader;

  constructor(
    table: PriceTable,
    private readonly currency: string,
    private readonly isPreview = false,
  ) {
    const cells = uniq(table.cells(...table.columnsFor(...meaningsWithFigures)));
    const { maximumFractionDigits } = new Intl.NumberFormat('en', { style: 'currency', currency }).resolvedOptions();
    const unknownLanguage = undefined;
    // A price for one unit can have more decimals than its currency.
    const usualDecimals = 3;
    // `figureReader` takes the decimal mark from the person's answer in the report, or else infers it from `cells`.
    this.read = memoize(figureReader(cells, usualDecimals, unknownLanguage, table.report));
    // This reader has a report of its own, so nobody gets its question.
    const answers = [{ question: 'DECIMAL_MARK', answer: table.report.answerTo('DECIMAL_MARK') ?? '' }];
    this.getSilentReader = once(() => figureReader(cells, usualDecimals, unknownLanguage, new Report(answers)));
    // In a currency without decimals, "1.250" is 1250, unless the person or a cell such as "2.50" shows a mark.
    const isMoneyWhole =
      maximumFractionDigits === 0 &&
      !table.report.answerTo('DECIMAL_MARK') &&
      !cells.some((cell) => /[.,]\d\d?\b/.test(`${cell}`));
    const noExampleCells: Cell[] = [];
    const noDecimals = 0;
    this.readMoney = isMoneyWhole ? figureReader(noExampleCells, noDecimals, unknownLanguage, table.report) : this.read;
  }

  /** A figure within a text, such as "1,5" of "1,5 kg". */
  readonly inText = (figure: string): number => Number(this.read(figure)?.value);

  /** Reads a figure that must not hold up the list. Returns NaN for "1,200" if the decimal mark is unknown. */
  inTextIfClear(figure: string): number {
    return Number(unlessUnanswered(() => this.getSilentReader()(figure))?.value);
  }

  /** Reads the figure in a cell, which may name the measure beside it. Undefined for an empty cell. */
  in(line: PriceLine, at: At<Meaning>, measure?: Measure): number | undefined {
    const cell = line.cell(at);
    const isMoney = measure && 'currency' in measure;
    const text = isMoney ? withoutBasis(line.text(at)) : line.text(at).replace('%', '');
    // Spreadsheets show an amount of zero as "€ -".
    const isZeroAsDash = isMoney && /^\p{Sc} ?-$/u.test(text);
    if (isBlank(line.text(at)) || isZeroAsDash) return undefined;
    const readFigure = isMoney ? this.readMoney : this.read;
    const figure = readFigure(typeof cell === 'number' ? cell : text);
    if (!figure || figure.isNegative || Number(figure.value) >= 1e12) throw line.refuse('NOT_A_FIGURE', at);
    if (isMoney && this.hasTwoPrices(line, at)) throw line.refuse('NOT_A_FIGURE', at);
    if (namesMeasure(figure.words, measure)) return Number(figure.value);
    const { currency } = this;
    const isForeign = isMoney && namesOtherCurrency(figure.words, currency);
    throw line.refuse(isForeign ? 'NOT_OWN_CURRENCY' : 'NOT_A_FIGURE', at, { currency });
  }

  /**
   * Whether a cell such as "67/70" has two prices. It can also be the price of 70 units, so the person is asked.
   * Outside a preview, where no person sees the result, "/100" and "/1000" count as quantities without a question.
   */
  private hasTwoPrices(line: PriceLine, at: At<Meaning>): boolean {
    const [, figureAfterSlash] = /\/ ?(\d+(?:[.,]\d+)*)$/.exec(line.text(at)) ?? [];
    if (!figureAfterSlash) return false;
    const isUsualQuantity = figureAfterSlash === '100' || figureAfterSlash === '1000';
    if (isUsualQuantity && !this.isPreview) return false;
    const hasDotOrComma = /[.,]/.test(figureAfterSlash);
    if (hasDotOrComma) return true;
    return line.ask('SLASH_IN_PRICE', ['PRICES', 'PER'], at) === 'PRICES';
  }

  /** Reads an amount of money. Returns undefined for an empty cell, and for 0. */
  moneyIn(line: PriceLine, at: At<Meaning>): number | undefined {
    return this.in(line, at, { currency: this.currency }) || undefined;
  }
}
