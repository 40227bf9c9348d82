// Reads the rows of a price list as articles. `line.doubt` adds a warning to a row. `line.skip` and `line.refuse`
// return an error that ends the reading of the row. `line.ask` returns the person's answer to a question about the
// whole list, or else the proposed answer in its fourth argument. If there is neither, it throws, and the row waits.
import { unlessUnanswered } from '../list/report';
import { rulesOutAmounts } from '../percent-headings';
import { isMeasured } from '../units';
import { offerChecker } from './availability';
import { findCodeColumns, codeFromName, cut, longestCode, longestName } from './codes';
import { decimal, Figures, isBlank, isStated, estimateFigure, smallestFigure } from './figures';
import { isSmallMeasure } from './goods';
import { askOrGuess, requireAnswers } from './guesses';
import { limitReader } from './limits';
import {
  nameAt,
  priceColumnsOf,
  type ListedArticle,
  type PriceLine,
  type PriceListKnown,
  type PriceTable,
} from './meanings';
import { parseMeasuredAmount, measureOf } from './packs';
import { Prices } from './prices';
import { Sales } from './sale';
import { findWeightMeasure, weightMeasures, type Sale } from './sale-cost';
import { secondPriceChecker } from './second-prices';
import { longestSection } from './sections';
import { rateReader } from './tax';
import { inclusionAsker } from './tax-included';
import { means, pricedPer } from './words';

const longestUnit = 20;
const mostUnitDecimals = 6;
/** From this price on, "g" is likelier to stand for a packet than for one gram. */
const lowestPacketPrice = 0.5;

/**
 * Returns the function that reads a row as an article, given the heading of the section that the row stands in.
 * @param notes the title, and the rows with one text, such as "All prices include VAT"
 */
export function articleReader(table: PriceTable, known: PriceListKnown, notes: readonly string[]) {
  const [mainColumn = 0] = priceColumnsOf(table);
  const figures = new Figures(table, known.currency, known.isPreview);
  const sales = new Sales(table, figures, mainColumn, notes, known.isPreview);
  const prices = new Prices(table, figures, known, mainColumn);
  const { askWhetherTaxed, areTaxed } = inclusionAsker(table, mainColumn, notes, known.isPreview);
  const readTaxRate = rateReader(table, figures, mainColumn, known, areTaxed);
  const { codeColumn } = findCodeColumns(table);
  const requireOffered = offerChecker(table, known, codeColumn);
  const readLimit = limitReader(table, figures, known.isPreview);
  const checkSecondPrices = secondPriceChecker(table, mainColumn, known.currency);
  const isHeadingOverruled = rulesOutAmounts(table.headingOf(mainColumn)) && !table.chosen.has(mainColumn);
  return (line: PriceLine, sectionHeading: string): ListedArticle => {
    requireOffered(line);
    const { column, price } = readListedPrice(line, mainColumn, figures);
    if (isHeadingOverruled) line.doubt('READ_AS_PRICE', mainColumn);
    const name = readName(line);
    line.fillEmpty('unit');
    const code = line.text(codeColumn);
    if (code.length > longestCode) throw line.refuse('CODE_TOO_LONG', codeColumn);
    const section = cut(chooseSection(line.text('section'), sectionHeading), longestSection);
    // An open rate does not end the reading yet, so that the person gets the questions about the pack with it.
    const readRate = () => readTaxRate(line, section || table.sheet.slice(0, longestSection));
    const rateInPreview = known.isPreview ? unlessUnanswered(readRate) : undefined;
    const hasTax = askWhetherTaxed(line, column, rateInPreview);
    const answeredRate = rateInPreview ?? unlessUnanswered(readRate);
    // `sale` says how the goods are sold. Its `factor` gives the price of one unit: 1/6 if a case of 6 is priced.
    const sale = sales.read(line, column, price);
    if (!line.choice) doubtOtherBasis(line, sale, [name, section]);
    if (isSmallMeasure(sale.unit) && price * sale.factor >= lowestPacketPrice) line.doubt('TINY_UNIT', 'unit');
    const weight = readWeight(line, sale, figures, known) ?? 0;
    const sizes = readSizes(line, sale, figures, known);
    const taxRate = answeredRate ?? readRate();
    const article = {
      code: isBlank(code) ? codeFromName(line, name) : code,
      ...fitNameAndUnit(line, name, sale),
      ...(section && { section }),
      ...sizes,
      ...(weight >= smallestFigure && { weight: decimal(weight) }),
      taxRate: decimal(taxRate),
      ...prices.read(line, price, sale, taxRate, hasTax),
    };
    const limit = readLimit(line, article, sale);
    // In a preview, `askOrGuess` goes on with a likely answer, so that further questions are found. Such a row waits
    // here until the person has answered.
    requireAnswers(line);
    checkSecondPrices(line, article, price, sale.factor);
    return { ...article, ...(limit && { limit }) };
  };
}

/** Reads the price in the main column, or else that of the case. A row without either is skipped. */
function readListedPrice(line: PriceLine, mainColumn: number, figures: Figures) {
  if (means(line.text(mainColumn), 'soldOut')) throw line.skip('NO_PRICE', mainColumn);
  const candidates = [mainColumn, ...(line.table.columns.casePrice ?? [])];
  const column = candidates.find((candidate) => figures.moneyIn(line, candidate));
  const price = figures.moneyIn(line, column);
  if (column === undefined || !price) throw line.skip('NO_PRICE', mainColumn);
  return { column, price };
}

/** Warns if a name or a section says "per kg", but the article is not sold by a measure. */
function doubtOtherBasis(line: PriceLine, { unit }: Sale, texts: readonly string[]): void {
  const namesMeasure = (words: string) => {
    const basis = pricedPer.exec(words.replaceAll('(', ' '))?.[1] ?? '';
    return /^(?:100 ?\D|\D{2})/.test(basis) && parseMeasuredAmount(basis, estimateFigure);
  };
  const text = texts.find(namesMeasure);
  if (text && !parseMeasuredAmount(unit, estimateFigure))
    line.doubt('OTHER_BASIS', nameAt(line), { text: cut(text, 60) });
}

/** A cell with words, such as "Dairy", names the section. The heading above says more than a number such as "12". */
function chooseSection(cellText: string, heading: string): string {
  if (/\p{L}/u.test(cellText)) return cellText;
  return heading || cellText;
}

/** A word, a figure with its marks such as "1.5" or "1/2", or any other single sign. */
const token = /(?:[\p{L}\p{N}]|(?<=\d)[.,/](?=\d))+|\S/gu;

/** Compares whole words: "Shirt" does not contain "S", and "1.5 l" does not contain "5". */
function containsWords(text: string, words: string): boolean {
  const withSpaces = (phrase: string) => ` ${phrase.match(token)?.join(' ')} `;
  return withSpaces(text).includes(withSpaces(words));
}

/** Adds the varieties that the name lacks: "Apples" with the variety "Gala" becomes "Apples Gala". */
function readName(line: PriceLine): string {
  const name = line.text(nameAt(line));
  if (!/[\p{L}\p{N}]/u.test(name)) throw line.refuse('NOT_FILLED', nameAt(line), { subject: 'name' });
  const varieties = (line.table.columns.variety ?? []).map((index) => line.text(index));
  const newVarieties = varieties.filter((variety) => isStated(variety) && !containsWords(name, variety));
  return [name, ...newVarieties].join(' ');
}

/**
 * Fits the name and the unit into their lengths. The words for a weighed piece become part of the name, as in
 * "Gouda (ca. 4 kg)". So does a unit that is too long.
 */
function fitNameAndUnit(line: PriceLine, name: string, { unit, piece }: Sale) {
  const isUnitTooLong = unit.length > longestUnit;
  const addition = piece?.words || (isUnitTooLong ? unit : '');
  const suffix = addition ? ` (${cut(addition, 60)})` : '';
  if (name.length + suffix.length > longestName) line.doubt('NAME_SHORTENED', nameAt(line));
  return {
    name: cut(name, longestName - suffix.length) + suffix,
    unit: isUnitTooLong ? shortenUnit(line, unit) : unit || 'piece',
  };
}

/** Takes the row's own word for the unit, such as "bag", or else the first words of the long unit. */
function shortenUnit(line: PriceLine, longUnit: string): string {
  const listedUnit = line.text('unit');
  if (listedUnit && listedUnit.length <= longestUnit && !parseMeasuredAmount(listedUnit, estimateFigure))
    return listedUnit;
  const withoutLastWord = cut(longUnit, longestUnit).replace(/ \S*$|.$/u, '');
  return `${withoutLastWord}…`;
}

const isWhole = (value: number): boolean => Number.isInteger(Number(decimal(value)));

/** Reads the step in which members order, and the size of a case. A case of 2.5 kg fits steps of 0.5, but not of 1. */
function readSizes(line: PriceLine, sale: Sale, figures: Figures, { isPreview }: PriceListKnown) {
  const { unit, piece } = sale;
  const unitDecimals = figures.in(line, 'decimals') ?? (isMeasured(unit) ? 3 : 0);
  if (!Number.isInteger(unitDecimals) || unitDecimals > mostUnitDecimals) throw line.refuse('NOT_A_FIGURE', 'decimals');
  const listedStep = figures.in(line, 'step', { unit });
  const step = listedStep || piece?.size || chooseStep(line, sale, unitDecimals, isPreview);
  const caseSize = sale.caseSize ?? step;
  const fitsDecimals = isWhole(step * 10 ** unitDecimals) && decimal(step) !== '0';
  if (!fitsDecimals || !isWhole(caseSize / step))
    throw line.refuse('CASE_NOT_WHOLE_STEPS', line.cell('step') ? 'step' : 'pack', {
      code: line.text('code') || line.text(nameAt(line)),
      ...(!fitsDecimals && unitDecimals === 0 && { subject: 'unit', unit }),
    });
  return { unitDecimals, step: decimal(step), caseSize: decimal(caseSize) };
}

/** Chooses the step of a row that names none. The person says whether goods sold by "kg" or "l" come in tenths. */
function chooseStep(line: PriceLine, { unit, caseSize = 1 }: Sale, unitDecimals: number, isPreview = false): number {
  const isLoose = [measureOf('kg'), measureOf('l')].includes(measureOf(unit)) && unitDecimals > 0;
  if (isLoose && isWhole(caseSize * 10)) {
    const answer = askOrGuess(line, 'STEP', ['TENTH', 'WHOLE'], 'unit', { likely: 'WHOLE', isOpen: isPreview });
    if (answer === 'TENTH') return 0.1;
  }
  return isWhole(caseSize) ? 1 : caseSize;
}

/** Reads the weight in kilograms. Without a weight of its own, an article has that of its unit, such as "500 g". */
function readWeight(
  line: PriceLine,
  { unit, piece }: Sale,
  figures: Figures,
  known: PriceListKnown,
): number | undefined {
  // A weighed piece is sold by its measure, so the weight of the piece is not that of one unit.
  const hasOwnWeight = !piece && !isBlank(line.text('weight'));
  const text = hasOwnWeight ? line.text('weight') : '';
  const isBareFigure = hasOwnWeight && !/\p{L}/u.test(text);
  if (!isBareFigure) {
    const amount = parseMeasuredAmount(text || unit, figures.inText);
    if (amount?.unit === 'kg') return amount.size;
    if (text && text !== unit) line.doubt('UNUSED_NOTE', 'weight');
    return undefined;
  }
  // A bare figure has its measure in the heading, as in "Weight (g)". Otherwise the person is asked.
  const guess = { likely: 'KG', isOpen: known.isPreview };
  const measure = findWeightMeasure(line) ?? askOrGuess(line, 'WEIGHT_IN', weightMeasures, 'weight', guess);
  const kilogramsPerMeasure = measureOf(measure)?.size ?? 1;
  return (figures.in(line, 'weight') ?? 0) * kilogramsPerMeasure;
}
