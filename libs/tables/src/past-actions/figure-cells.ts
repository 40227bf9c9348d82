// Reads the quantities, prices and amounts in a list of past actions.
// `at` points to a cell by its column's meaning, such as 'amount', or by the index of a member's own column. A figure's
// `words` are the text beside it, such as "kg". The column `converted` repeats a foreign amount in another currency.
import { Decimal } from 'decimal.js';
import { memoize, once, uniq } from 'es-toolkit';
import { textIn, type Cell } from '../cell';
import { figureReader, type Figure } from '../list/figures';
import { isPercentage } from '../list/percentages';
import type { At } from '../list/table';
import { pricedPer } from '../price-list/words';
import { isUnit, namesMeasure, namesOtherCurrency } from '../units';
import { addUp, hasMinus, isBlank, largestFigure } from './figures';
import {
  figureMeanings,
  moneyMeanings,
  type FigureMeaning,
  type Figures,
  type Line,
  type Meaning,
  type PastActionsKnown,
  type Table,
} from './meanings';
import { QuantityReader, type Measured } from './quantities';
import { holdsMeasure } from './subjects';
import { findUnit, isSameUnit } from './units';
import { mentions } from './words';

const mostDecimals = 6;

const saysCents = /\b(?:cents?|ct|centimes|centavos|pence)\b/i;

const toFraction = (line: Line, meaning: Meaning, value: Decimal.Value): string =>
  Decimal.div(value, isPercentage(line, meaning, Number(value)) ? 100 : 1).toFixed();

/** A bare 0.5 may mean half a percent. As a fraction, it is too high for a tax. */
function readTaxRate(line: Line, meaning: 'tax' | 'taxRate', value: string): string {
  const rate = toFraction(line, meaning, value);
  if (Number(value) < 1 && Number(rate) >= 0.5) throw line.refuse('NOT_A_RATE', meaning);
  return rate;
}

export class FigureCells {
  private readonly readMoney;
  private readonly readFine;
  private readonly quantities;
  private readonly unitOfHeading = memoize(
    (heading: string) => findUnit(heading) ?? (mentions(heading, 'hourly') ? 'h' : undefined),
  );
  private readonly round = memoize((value: string) => new Decimal(value).toDecimalPlaces(mostDecimals).toFixed());
  /** A column "VAT" with only figures such as 20 and 5.5 can have rates or amounts. */
  private readonly mayTaxBeRates = once(
    () =>
      !this.table.has('taxRate') &&
      this.table.cells('tax').every((cell) => /^(?:[12]?\d(?:[.,](?:\d0?|00))?|0[.,][012]\d+)$/.test(`${cell}`)),
  );
  private readonly mayCostsHaveMinus = once(
    () => this.table.report.mayAsk('MINUS') && this.table.hasMostly('amount', hasMinus),
  );
  /** Converted amounts are in the books' currency if their heading says so, or if they leave that currency as it is. */
  private readonly convertsToBooks = once(() => {
    const { table, known } = this;
    const isUnchanged = (line: Line) => Number(line.text('amount')) === Number.parseFloat(line.text('converted'));
    return (
      table.headingFor('converted').includes(known.currency) ||
      table.lines.some((line) => !this.isForeign(line) && isUnchanged(line))
    );
  });

  constructor(
    private readonly table: Table,
    private readonly known: PastActionsKnown,
  ) {
    // A long list repeats most of its figures, so each is read only once. A typed price shows nothing about the list.
    const indexes = table.columnsFor(...figureMeanings, 'share', 'start', 'end');
    this.readMoney = memoize(figureReader(table.cells(...moneyMeanings), known.decimals, table.language, table.report));
    // A quantity can have three decimals. So "1.250" is asked about in any language, unless other cells show the mark.
    const anyLanguage = undefined;
    this.readFine = memoize(figureReader(uniq(table.cells(...indexes)), 3, anyLanguage, table.report));
    this.quantities = new QuantityReader(table, (line, meaning) => this.read(line, meaning));
  }

  /**
   * Reads one cell, or a part of it. Undefined if it is blank or zero. A vague figure, such as "~5" or "5?", is
   * refused.
   * @param isMoney whether it is an amount with the currency's decimals. Unit prices and quantities can have more.
   */
  readSigned(line: Line, at: At<Meaning>, isMoney = false, cell: Cell = line.cell(at)): Figure | undefined {
    if (isBlank(textIn(cell))) return undefined;
    const figure = (isMoney ? this.readMoney : this.readFine)(cell);
    const strangeSigns = ['taxRate', 'splitAmounts', 'discount'].includes(`${at}`) ? /[*?~<>+]/ : /[%*?~<>+]/;
    const words = typeof at === 'number' ? figure?.words.replace(/^[+%]/, '') : figure?.words;
    if (!figure || Number(figure.value) >= largestFigure || strangeSigns.test(words ?? ''))
      throw line.refuse('NOT_A_FIGURE', at);
    const value = this.round(figure.value);
    return value === '0' ? undefined : { ...figure, value, words: figure.words.replace(/^\+ */, '') };
  }

  /** Reads as `readSigned` does, and refuses a refund. In a list that writes costs with a minus, a refund has none. */
  read(line: Line, at: At<Meaning>, isMoney = false, cell?: Cell): Figure | undefined {
    const figure = this.readSigned(line, at, isMoney, cell);
    if (!figure) return undefined;
    const isCost = at === 'amount' || at === 'converted';
    const hasCostMinus = isCost && this.mayCostsHaveMinus() && line.ask('MINUS', ['COSTS', 'REFUNDS'], at) === 'COSTS';
    if (figure.isNegative !== hasCostMinus) throw line.refuse(hasCostMinus ? 'NO_COST' : 'BELOW_ZERO', at);
    return figure;
  }

  /** Reads a cell with several figures, such as "70;50". */
  readList(line: Line, at: Meaning): (string | undefined)[] {
    const pieces = line.text(at).split(/[;|:]|\/(?=.?\d)|, /);
    const cells = pieces.length > 1 ? pieces : [line.cell(at)];
    return cells.map((cell) => this.read(line, at, at !== 'splitAmounts', cell)?.value);
  }

  /** Refuses a line unless the words beside an amount, its heading and the column of currencies fit the books. */
  requireOwnCurrency(line: Line, at: At<Meaning>, words: string, heading: string): void {
    const { currency } = this.known;
    const isRowOwn = !this.isForeign(line) || (typeof at === 'number' && this.isConverted(line));
    const isOwn = isRowOwn && (isBlank(words) || namesMeasure(words, { currency }));
    const isHeadingForeign = namesOtherCurrency(heading, currency) && holdsMeasure(this.table, heading);
    if (!isOwn || isHeadingForeign) throw line.refuse('NO_BOOK_AMOUNT', at, { currency });
  }

  /** Reads all figures of a line that are in no member's column, and collects the units that they name. */
  readAll(line: Line) {
    const figures: Figures = {};
    const units = isBlank(line.text('unit')) ? [] : [line.text('unit')];
    const priceUnits: Record<string, string> = {};
    for (const meaning of figureMeanings.filter((candidate) => candidate === 'quantity' || this.table.has(candidate))) {
      const figure = meaning === 'quantity' ? this.quantities.read(line) : this.readColumn(line, meaning);
      if (figure) figures[meaning] = figure.value;
      if (figure?.unit && meaning.startsWith('price')) priceUnits[meaning] = figure.unit;
      else if (figure?.unit && !this.isOverruled(meaning, figure.unit, units[0])) units.push(figure.unit);
    }
    // A price for all rows counts only where the list has no cost.
    if (!this.table.columns.price && (figures.amount ?? figures.total)) delete figures.price;
    if (figures.tax && this.isTaxRate(line, figures))
      Object.assign(figures, { tax: undefined, taxRate: readTaxRate(line, 'tax', figures.tax) });
    return { figures, units, priceUnits };
  }

  /** Whether the person denies a heading's unit that contradicts the unit of the row. */
  private isOverruled(meaning: FigureMeaning, unit: string, unitOfRow = unit): boolean {
    const heading = this.table.headingFor(meaning);
    return !isSameUnit(unitOfRow, unit) && findUnit(heading) === unit && !holdsMeasure(this.table, heading);
  }

  /** XXX is the code for no currency. */
  private isForeign(line: Line): boolean {
    const text = line.text('currency');
    return !isBlank(text) && text !== 'XXX' && !namesMeasure(text, { currency: this.known.currency });
  }

  private isConverted(line: Line): boolean {
    return line.text('converted') !== '' && this.isForeign(line) && this.convertsToBooks();
  }

  private isTaxRate(line: Line, { tax, amount, costs, total }: Figures): boolean {
    if (!this.mayTaxBeRates() || (total && addUp([amount, costs, tax]).eq(total))) return false;
    return line.ask('TAX_FIGURES', ['AMOUNTS', 'RATES'], 'tax') === 'RATES';
  }

  /**
   * Reads a price, an amount or a rate of tax. A price of 250 below "Cents per kg", with a discount of 10 %, gives 2.25
   * for the unit "kg".
   */
  private readColumn(line: Line, meaning: FigureMeaning): Measured {
    const heading = this.table.headingFor(meaning);
    const addUpList = (at: Meaning) => ({ value: addUp(this.readList(line, at)).toFixed(), words: '' });
    if (meaning === 'amount' && this.isConverted(line)) return addUpList('converted');
    const isMoney = moneyMeanings.some((moneyMeaning) => moneyMeaning === meaning);
    // Several payers each have their amount.
    const isList = meaning === 'amount' && line.text('payer').includes(';') && line.text(meaning).includes(';');
    const { value, words = '' } = (isList ? addUpList(meaning) : this.read(line, meaning, isMoney)) ?? {};
    if (!value) return undefined;
    if (meaning === 'taxRate') return { value: readTaxRate(line, meaning, value) };
    // The total of the members' columns can be a quantity.
    if (meaning === 'total' && !this.table.has('member') && isUnit(words)) return { value, unit: words };
    const unitOfHeading = isMoney ? undefined : this.unitOfHeading(heading);
    const [perUnit = '', unit = unitOfHeading] = (isMoney ? null : pricedPer.exec(` ${words}`)) ?? [];
    this.requireOwnCurrency(line, meaning, ` ${words}`.replace(perUnit, ''), heading);
    const discount = meaning === 'price' ? this.readDiscount(line) : 0;
    const factor = Decimal.sub(1, discount).div(saysCents.test(heading) ? 100 : 1);
    return { value: factor.times(value).toFixed(), unit };
  }

  private readDiscount(line: Line): Decimal.Value {
    const { value = 0, words } = this.readSigned(line, 'discount') ?? {};
    if (Number(value) >= 100 || (words && words !== '%')) throw line.refuse('NOT_A_FIGURE', 'discount');
    return toFraction(line, 'discount', value);
  }
}
