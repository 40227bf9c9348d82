// Reads the quantities, prices and amounts in a list of past actions.
import { Decimal } from 'decimal.js';
import { compact, memoize, once, uniq } from 'es-toolkit';
import { figureReader, type Figure } from '../list/figures';
import { pricedPer } from '../price-list/words';
import { isUnit, isContainer, isMeasured, namesMeasure, namesOtherCurrency } from '../units';
import {
  figureMeanings,
  moneyMeanings,
  type FigureMeaning,
  type Figures,
  type Line,
  type PastActionsKnown,
  type Table,
} from './meanings';

const mostDecimals = 6;
/** Larger figures can't be calculated exactly in minor units. */
export const largestFigure = 1e12;

/** Whether a cell is empty or has only dashes. The accounting format adds a currency's sign, as in "€ -". */
export const isBlank = (text: string): boolean => /^(?:\p{Sc}? ?[-–—−]+ ?\p{Sc}?|n\/a)?$/iu.test(text);

/** Whether a cell is empty, or says "as above". */
export const isDitto = (text: string): boolean => /^(?:["“”„〃]|''|[ií]dem|ditto)?$/i.test(text);

export const isOwnCurrency = (words: string, currency: string): boolean =>
  words !== '' && namesMeasure(words, { currency });

export const isMeasure = (words: string, currency: string): boolean =>
  isUnit(words) || isOwnCurrency(words, currency) || namesOtherCurrency(words, currency);

/** Finds the unit in a heading, such as "kg" in "Quantity (kg)", or "100 kg" in "Price per 100 kg". */
export function findUnit(heading: string): string | undefined {
  const words = heading.match(/(?:\d+ ?)?\p{L}+/gu) ?? [];
  const withoutCount = (word: string) => word.replace(/^\d+ ?/, '');
  return words.find((word) => isMeasured(withoutCount(word)) || isContainer(word))?.toLowerCase();
}

export const addUp = (figures: readonly (string | undefined)[]): Decimal => Decimal.sum(0, ...compact(figures));

export const sumOf = (parts: readonly Figures[], meaning: FigureMeaning) => addUp(parts.map((part) => part[meaning]));

export const multiply = (price: string | undefined, quantity: Decimal.Value | undefined) =>
  price && quantity ? new Decimal(price).times(quantity).toFixed() : undefined;

/** Turns "1h30" into "1.5". */
function toHours(text: string): string | undefined {
  const [, hours, minutes] = /^(\d{1,4}) ?[h:] ?([0-5]\d)$/i.exec(text) ?? [];
  return hours && minutes && new Decimal(minutes).div(60).plus(hours).toDecimalPlaces(3).toFixed();
}

/** Whether two figures are equal, apart from the rounding of so many cells. */
export const isAbout = (left: Decimal.Value, right: Decimal.Value, decimals: number, cellCount = 1): boolean =>
  new Decimal(left)
    .minus(right)
    .abs()
    .lte((cellCount / 2) * 10 ** -decimals);

export class FigureCells {
  private readonly readMoney;
  private readonly readFine;
  private readonly unitOfHeading = memoize(findUnit);
  private readonly round = memoize((value: string) => new Decimal(value).toDecimalPlaces(mostDecimals).toFixed());
  /** A column "VAT" with only figures such as 20 and 5.5 can have rates or amounts. */
  private readonly mayTaxBeRates = once(
    () =>
      !this.table.has('taxRate') &&
      this.table.cells('tax').every((cell) => /^(?:[12]?\d(?:[.,](?:\d0?|00))?|0[.,][012]\d+)$/.test(`${cell}`)),
  );

  constructor(
    private readonly table: Table,
    private readonly known: PastActionsKnown,
  ) {
    // A long list repeats most of its figures, so each is read only once.
    const allCells = uniq(table.cells(...figureMeanings, ...(table.columns.share ?? [])));
    this.readMoney = memoize(figureReader(table.cells(...moneyMeanings), known.decimals, table.language, table.report));
    // A quantity can have three decimals. So "1.250" is asked about in any language, unless other cells show the mark.
    const anyLanguage = undefined;
    this.readFine = memoize(figureReader(allCells, 3, anyLanguage, table.report));
  }

  /** Reads one cell. Undefined if it is blank or zero. */
  read(line: Line, index: number, isMoney = false): Figure | undefined {
    if (isBlank(line.text(index))) return undefined;
    // In East Africa, "500/-" is 500 shillings.
    const cell = line.text(index).endsWith('/-') ? line.text(index).replace('/-', '/=') : line.cell(index);
    const figure = (isMoney ? this.readMoney : this.readFine)(cell);
    const strangeSigns = this.table.columns.taxRate?.includes(index) ? /[*?~<>+]/ : /[%*?~<>+]/;
    if (!figure || Number(figure.value) >= largestFigure || strangeSigns.test(figure.words))
      throw line.refuse('NOT_A_FIGURE', index);
    const value = this.round(figure.value);
    if (value === '0') return undefined;
    if (figure.isNegative) throw line.refuse('BELOW_ZERO', index);
    return { ...figure, value };
  }

  /** Refuses a line unless the words beside an amount, its heading and the column of currencies fit the books. */
  requireOwnCurrency(line: Line, index: number, words: string, heading: string): void {
    const { currency } = this.known;
    const isOwn = [words, line.text('currency')].every((text) => isBlank(text) || namesMeasure(text, { currency }));
    if (!isOwn || namesOtherCurrency(heading, currency)) throw line.refuse('NO_BOOK_AMOUNT', index, { currency });
  }

  /** Reads all figures of a line that are in no member's column, and collects the units that they name. */
  readAll(line: Line): { figures: Figures; units: string[] } {
    const figures: Figures = {};
    const units = isBlank(line.text('unit')) ? [] : [line.text('unit')];
    for (const meaning of figureMeanings) {
      const figure = this.readColumn(line, meaning);
      if (figure) figures[meaning] = figure.value;
      if (figure?.unit) units.push(figure.unit);
    }
    if (this.isTaxRate(line, figures)) return { figures: { ...figures, tax: undefined, taxRate: figures.tax }, units };
    return { figures, units };
  }

  private isTaxRate(line: Line, { tax, amount, costs, total }: Figures): boolean {
    if (!tax || !this.mayTaxBeRates() || (total && addUp([amount, costs, tax]).eq(total))) return false;
    return line.ask('TAX_FIGURES', ['AMOUNTS', 'RATES'], 'tax') === 'RATES';
  }

  private readColumn(line: Line, meaning: FigureMeaning): { value: string; unit?: string | undefined } | undefined {
    const [index] = this.table.columns[meaning] ?? [];
    if (index === undefined) return undefined;
    const hours = meaning === 'quantity' && toHours(line.text(index));
    if (hours) return hours === '0' ? undefined : { value: hours, unit: 'h' };
    const isMoney = moneyMeanings.some((moneyMeaning) => moneyMeaning === meaning);
    const { value, words = '' } = this.read(line, index, isMoney) ?? {};
    if (!value) return undefined;
    if (meaning === 'taxRate') return { value };
    const heading = this.table.headingOf(index);
    const unitOfHeading = isMoney ? undefined : this.unitOfHeading(heading);
    if (meaning === 'quantity') return { value, unit: words || unitOfHeading };
    // The total of the members' columns can be a quantity.
    if (meaning === 'total' && !this.table.has('member') && isUnit(words)) return { value, unit: words };
    const [perUnit = '', unit = unitOfHeading] = (isMoney ? null : pricedPer.exec(` ${words}`)) ?? [];
    this.requireOwnCurrency(line, index, ` ${words}`.replace(perUnit, ''), heading);
    return { value, unit };
  }
}
