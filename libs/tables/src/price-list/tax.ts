// Finds the rate of tax for each row of a price list. The column for tax can have rates ("7 %"),
// keys that stand for rates ("1" and "2"), or amounts ("0.14" beside a price of 2.00). An "implied" rate is one that
// follows from such amounts. `line.ask` returns the answer of the person who imports the list, or else the proposed
// answer. If there is neither, it throws, and the row waits.
// The list is read again after each answer. `report.answerTo` looks up an answer for this list, `earlier` one for a
// former list, and `given` either.
import { sortBy, uniq } from 'es-toolkit';
import { textIn } from '../cell';
import { isPercentage, looksLikePercentage } from '../list/percentages';
import { bnnTaxRates, isBnn } from './bnn';
import { decimal, isBlank, estimateFigure, roundingTolerance, type Figures } from './figures';
import { prepareFiguresQuestion } from './guesses';
import type { PriceLine, PriceListKnown, PriceTable } from './meanings';
import { sectionRateFinder } from './section-rates';
import { estimateHighestPrice, exceedsTypingError, listTellingLines, recurAtAnyPrice } from './unfit-amounts';
import { findSignOfMoney, includesTax, means, namesTaxCode, type SignOfMoney } from './words';

/** A rate of 50 % or more is taken for a mistake. */
export const impossibleRate = 0.5;
/** Hardly any goods have a higher rate than 27 %. */
const highestUsualRate = 0.27;
/** A list has at most this many different rates, or keys for them. */
const mostRates = 6;

/** Compares amounts of tax with the prices. An amount is the price with tax less the price, or else the tax cell. */
class TaxAmounts {
  constructor(
    readonly priceColumn: number,
    private readonly grossColumn: number | undefined,
    private readonly isTaxInPrice: boolean,
  ) {}

  /** The price without tax. */
  price(line: PriceLine): number {
    const includedTax = this.isTaxInPrice ? estimateFigure(line.cell('tax')) : 0;
    return estimateFigure(line.cell(this.priceColumn)) - includedTax;
  }

  amount(line: PriceLine): number {
    if (this.grossColumn === undefined) return estimateFigure(line.cell('tax'));
    return estimateFigure(line.cell(this.grossColumn)) - this.price(line);
  }

  fits(line: PriceLine, rate: number): boolean {
    return Math.abs(this.price(line) * rate - this.amount(line)) < roundingTolerance;
  }

  /** Whether the amount is too high even for the tax of a whole case, rounded to whole units of money. */
  isTooHigh(line: PriceLine): boolean {
    const includedTax = this.isTaxInPrice ? this.amount(line) : 0;
    const highestTax = (estimateHighestPrice(line, this.priceColumn) - includedTax) * highestUsualRate;
    return this.amount(line) > Math.max(highestTax, Math.round(highestTax));
  }
}

/** Settles whether the column for tax has amounts, and which rates they imply. Heading and cells only propose that. */
function examineAmounts(table: PriceTable, priceColumn: number, currency: string, arePricesTaxed: boolean) {
  const taxTexts = listTaxTexts(table);
  const grossColumn = table.columns.grossPrice?.find((index) => index !== priceColumn);
  const sign = findSignOfMoney(table.headingFor('tax'), currency);
  function compare(isTaxInPrice: boolean, signOfMoney: SignOfMoney) {
    const amounts = new TaxAmounts(priceColumn, grossColumn, isTaxInPrice);
    const hasPercentages = taxTexts.some((text) => text.includes('%'));
    // Among percentages, only a bare 0 can be read as an amount.
    return { amounts, impliedRates: hasPercentages ? [0] : findImpliedRates(table, amounts, signOfMoney) };
  }

  // "Gross price" can also mean the price before a discount, so the person's answer outweighs the heading.
  const isGross = includesTax(table.headingOf(priceColumn)) && table.report.given('TAX_INCLUDED:YES') !== 'NO';
  const asHeaded = compare(isGross && sign !== undefined, sign);
  const seemAmounts =
    grossColumn === undefined &&
    taxTexts.length > 0 &&
    areAmounts(table, asHeaded.amounts, asHeaded.impliedRates, sign);
  const { answer, ask } = prepareFiguresQuestion(table, 'tax', seemAmounts);
  return {
    ...(answer === 'AMOUNTS' ? compare(arePricesTaxed, 'certain') : asHeaded),
    taxTexts,
    grossColumn,
    hasAmounts: answer ? answer === 'AMOUNTS' : seemAmounts,
    isHeadingOverruled: sign && !seemAmounts,
    askAboutFigures: ask,
  };
}

/** Returns the function that reads a row's rate, as a fraction such as 0.07. */
export function rateReader(
  table: PriceTable,
  figures: Figures,
  priceColumn: number,
  known: PriceListKnown,
  arePricesTaxed: boolean,
) {
  const defaultRate = known.taxRate === undefined ? undefined : Number(known.taxRate);
  // If the list has no column for tax, a preview asks `ALL:tax`. Its answer counts for all rows, and the person can
  // make exceptions for single rows. Otherwise the question for a missing rate is `TAX_RATE`.
  const asksForAllRows = known.isPreview && !table.columns.tax && !table.report.given('TAX_RATE');
  const rateQuestion = asksForAllRows ? 'ALL:tax' : 'TAX_RATE';
  const { amounts, impliedRates, taxTexts, grossColumn, hasAmounts, isHeadingOverruled, askAboutFigures } =
    examineAmounts(table, priceColumn, known.currency, arePricesTaxed);
  const keys = hasAmounts ? [] : findKeys(table, taxTexts);
  const areImpliedRatesPlausible =
    impliedRates.every((rate) => rate <= highestUsualRate) &&
    (defaultRate === undefined || impliedRates.includes(defaultRate));
  const undiscountedRates = keepUndiscountedRates(table, amounts, impliedRates);
  const findSectionRate = sectionRateFinder(table, known, taxTexts.length > 0 || grossColumn !== undefined);

  function askAboutImpliedRate(line: PriceLine, column: number | 'tax'): number | undefined {
    const rate = impliedRates.find((candidate) => amounts.fits(line, candidate));
    if (rate === undefined) return undefined;
    const percent = decimal(rate * 100);
    const needsAnswer = known.isPreview && !undiscountedRates.includes(rate);
    return askRate(line, `TAX_FOUND:${percent}`, column, needsAnswer ? undefined : percent);
  }

  function readRate(line: PriceLine, section: string): number | undefined {
    const isListed = table.columnsFor('tax').some((index) => !isBlank(line.text(index)));
    line.fillEmpty('tax');
    const text = line.text('tax');
    const hasOwnRate = isListed || (text && table.report.answerTo(`ROW:tax:${line.place}`));
    const sectionRate = hasOwnRate ? undefined : findSectionRate(line, section);
    if (sectionRate) return askRate(line, sectionRate.code, 'tax', sectionRate.proposed);
    if (means(text, 'exempt')) return 0;
    const isBareFigure = isListed && !text.includes('%');
    if (isBareFigure && /[1-9]/.test(text) && !isBnn(table)) askAboutFigures(line);
    if (isListed && keys.includes(text)) {
      // BNN is the format of German organic wholesalers, whose keys have known rates.
      const proposedPercent = isBnn(table) ? bnnTaxRates[text] : undefined;
      return askRate(line, `TAX_KEY:${text}`, 'tax', proposedPercent);
    }
    if (!isBlank(text)) {
      if (hasAmounts && isBareFigure) return askAboutImpliedRate(line, 'tax');
      const listedRate = figures.in(line, 'tax') ?? 0;
      if (isHeadingOverruled && listedRate > 0 && isBareFigure) line.doubt('READ_AS_PERCENTAGE', 'tax');
      return isPercentage(line, 'tax', listedRate) ? listedRate / 100 : listedRate;
    }
    // The row names no tax. A price of 2.00 beside 2.14 with tax still shows a rate of 7 %.
    const followsFromPrices = grossColumn !== undefined && areImpliedRatesPlausible;
    const impliedRate = followsFromPrices ? askAboutImpliedRate(line, grossColumn) : undefined;
    return impliedRate ?? defaultRate ?? askRate(line, rateQuestion, 'tax');
  }

  return (line: PriceLine, section: string): number => {
    const rate = readRate(line, section);
    if (rate === undefined || rate >= impossibleRate) throw line.refuse('NOT_A_RATE', 'tax');
    return rate;
  };
}

/** Lists the different texts in the column for tax, except "-" and "exempt". */
function listTaxTexts(table: PriceTable): string[] {
  if (!table.columns.tax) return [];
  return uniq(table.cells('tax').map(textIn)).filter((text) => !isBlank(text) && !means(text, 'exempt'));
}

/** Asks for a rate, which the person types in percent, and returns it as a fraction. */
function askRate(line: PriceLine, question: string, column: number | 'tax', proposed?: string): number {
  const wholeRow = undefined;
  const text = line.ask(question, [], column, proposed);
  const rate = estimateFigure(text.replace('%', '')) / 100;
  if (Number.isNaN(rate) || rate >= impossibleRate) throw line.refuse('NOT_A_RATE', wholeRow, { text });
  return rate;
}

/**
 * Returns the texts in the column for tax that are keys for rates. Short words such as "V" are keys. So are single
 * digits below "VAT code", or if both 1 and 2 occur, or if most rows have 0, 1 or 2.
 */
function findKeys(table: PriceTable, texts: readonly string[]): string[] {
  const words = texts.filter((text) => /^[\p{L}*][\p{L}\d* -]{0,19}$/u.test(text));
  const digits = texts.filter((text) => /^[1-9]$/.test(text));
  // Beside 10 or 20, a 1 is a rate: those of Turkey are 1, 10 and 20.
  const hasTenOrTwenty = texts.includes('10') || texts.includes('20');
  const hasOneAndTwo = digits.includes('1') && digits.includes('2');
  const hasMostlyLowDigits = table.hasMostly('tax', (text) => /^[012]$/.test(text));
  const areCodes = namesTaxCode(table.headingFor('tax')) && texts.every(({ length }) => length === 1);
  const areDigitsKeys = areCodes || hasOneAndTwo || (hasMostlyLowDigits && !hasTenOrTwenty);
  const keys = areDigitsKeys ? [...words, ...digits] : words;
  return keys.length <= mostRates ? keys : [];
}

/**
 * Finds the few rates that explain all amounts of tax, beginning with 0. Empty if there are no such rates. Below a heading
 * that is certain, a figure that is far too high is left out, so that only its own row is refused.
 */
function findImpliedRates({ lines }: PriceTable, amounts: TaxAmounts, sign: SignOfMoney): number[] {
  const isMistyped = (line: PriceLine) =>
    sign === 'certain' && amounts.isTooHigh(line) && amounts.amount(line) >= amounts.price(line) * impossibleRate;
  const taxedLines = lines.filter((line) => amounts.amount(line) > 0 && amounts.price(line) > 0 && !isMistyped(line));
  // Amounts are rounded, so the highest prices show the rates best.
  const dearestFirst = sortBy(taxedLines, [(line) => -amounts.price(line)]);
  const rates = [0];
  for (const line of dearestFirst) {
    if (rates.some((rate) => amounts.fits(line, rate))) continue;
    const exactRate = amounts.amount(line) / amounts.price(line);
    // The roundest rate that fits is taken: in whole percent, in halves, or in tenths.
    const roundedRates = [100, 200, 1000].map((parts) => Math.round(exactRate * parts) / parts);
    const rate = roundedRates.find((rounded) => amounts.fits(line, rounded));
    if (rate === undefined || rate >= impossibleRate) return [];
    rates.push(rate);
    if (rates.length > mostRates) return [];
  }
  return rates;
}

/**
 * Keeps the rates that a row without a discount shows. A tax of 1.80 on 10.00 with a discount of 10 % can be 18 % of
 * the listed price, or 20 % of the rest.
 */
function keepUndiscountedRates({ lines }: PriceTable, amounts: TaxAmounts, rates: readonly number[]): number[] {
  const undiscountedLines = lines.filter((line) => !estimateFigure(line.cell('discount')));
  return rates.filter((rate) => rate === 0 || undiscountedLines.some((line) => amounts.fits(line, rate)));
}

/**
 * Whether the figures below a heading for amounts, such as "VAT (€)", can only be rates: each is written as a usual
 * rate, and some are too high for amounts, as a tax of 7 on a price of 2.00 is. A single such figure may be a typing
 * error, unless it also stands beside another price, as a rate does. The figures also count as rates if the column
 * repeats a few of them whatever the price is.
 */
function canOnlyBeRates(table: PriceTable, amounts: TaxAmounts): boolean {
  const lines = listTellingLines(table, 'tax', amounts.priceColumn);
  const isUsualRate = (line: PriceLine) =>
    looksLikePercentage(line.text('tax')) && amounts.amount(line) / 100 <= highestUsualRate;
  if (!lines.every(isUsualRate)) return false;
  const unfitLines = lines.filter((line) => amounts.isTooHigh(line));
  const standsBesideOtherPrice = (unfit: PriceLine) =>
    lines.some(
      (line) => amounts.amount(line) === amounts.amount(unfit) && amounts.price(line) !== amounts.price(unfit),
    );
  if (exceedsTypingError(unfitLines, lines) || unfitLines.some(standsBesideOtherPrice)) return true;
  return recurAtAnyPrice(lines, amounts.priceColumn, mostRates);
}

/**
 * Whether the column for tax has amounts of money, since "0.14" could also be a rate of 14 %. Unless the heading is
 * certain, a few rates must explain all figures, and one of four signs must be present: the heading makes it likely,
 * they vary with the prices, each row has the total with tax, or a figure is too high for a rate.
 */
function areAmounts(table: PriceTable, amounts: TaxAmounts, impliedRates: readonly number[], sign: SignOfMoney) {
  if (sign === 'certain') return !canOnlyBeRates(table, amounts);
  const ratesAboveZero = impliedRates.length - 1;
  if (ratesAboveZero < 1) return false;
  const taxedLines = table.lines.filter((line) => amounts.amount(line) > 0);
  const taxFigures = uniq(taxedLines.map((line) => amounts.amount(line)));
  // One figure beside different prices needs several rates to explain it, and is rather a rate itself.
  if (sign === 'likely' && taxFigures.length >= ratesAboveZero) return true;
  const varyWithPrices = taxFigures.length > ratesAboveZero * 2;
  const hasTotalBeside = (line: PriceLine) =>
    line.cells.some(
      (cell) => Math.abs(estimateFigure(cell) - amounts.price(line) - amounts.amount(line)) < roundingTolerance,
    );
  const isTooHighForRate = (figure: number) => figure > highestUsualRate && figure < 1;
  return varyWithPrices || taxedLines.every(hasTotalBeside) || taxFigures.some(isTooHighForRate);
}
