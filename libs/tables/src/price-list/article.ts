// Reads the rows of a price list as articles.
import { wordsOf } from '../headings';
import { unlessUnanswered } from '../list/report';
import { isMeasured, namesMeasure } from '../units';
import { isBnn } from './bnn';
import { codeColumnsOf, codeFromName, cut, longestCode } from './codes';
import { decimal, Figures, isBlank, roughly } from './figures';
import {
  nameAt,
  priceColumnsOf,
  unusedIn,
  type ListedArticle,
  type PriceLine,
  type PriceListKnown,
  type PriceTable,
} from './meanings';
import { amountIn, measureOf } from './packs';
import { Prices } from './prices';
import { Sales, type Sale } from './sale';
import { longestSection } from './sections';
import { inclusionAsker, rateReader } from './tax';
import { means, mentions } from './words';

const longest = { name: 120, unit: 20 };

/** @param remarks the title, and the rows with one text */
export function articleReader(table: PriceTable, known: PriceListKnown, remarks: readonly string[]) {
  const [main = 0] = priceColumnsOf(table);
  const figures = new Figures(table, known.currency, known.isPreview);
  const sales = new Sales(table, figures, main, remarks, known.isPreview);
  const prices = new Prices(table, figures, known, main);
  const hasTaxIn = inclusionAsker(table, main, remarks);
  const rateIn = rateReader(table, figures, main, known);
  const { codeAt } = codeColumnsOf(table);
  const requireOffered = offerChecker(table, known, codeAt);
  return (line: PriceLine, heading: string): ListedArticle => {
    requireOffered(line);
    // Without a price for one unit, that of the case counts.
    if (means(line.text(main), 'soldOut')) throw line.skip('NO_PRICE', main);
    const column = [main, ...(table.columns.casePrice ?? [])].find((one) => figures.moneyIn(line, one));
    const price = figures.moneyIn(line, column);
    if (column === undefined || !price) throw line.skip('NO_PRICE', main);
    const name = nameIn(line);
    const code = line.text(codeAt);
    if (code.length > longestCode) throw line.refuse('CODE_TOO_LONG', codeAt);
    // The questions about tax are asked together with those about the pack.
    const hasTax = unlessUnanswered(() => hasTaxIn(line, column));
    const rate = unlessUnanswered(() => rateIn(line));
    const sale = sales.read(line, column, price);
    const taxRate = rate ?? rateIn(line);
    // A heading says more than the number of a group.
    const group = /\p{L}/u.test(line.text('section')) ? line.text('section') : heading || line.text('section');
    const weight = weightOf(line, sale, figures) ?? 0;
    return {
      code: isBlank(code) ? codeFromName(line, name) : code,
      ...namesOf(line, name, sale),
      ...(group && { section: cut(group, longestSection) }),
      ...sizesOf(line, sale, figures, known),
      ...(weight >= 0.000_001 && { weight: decimal(weight) }),
      taxRate: decimal(taxRate),
      ...prices.read(line, price, sale, taxRate, hasTax ?? hasTaxIn(line, column)),
    };
  };
}

/** "Shirt" does not have "S", and "1.5 l" does not have "5". */
const hasWords = (text: string, words: string): boolean => {
  const spaced = (one: string) => ` ${one.match(/(?:[\p{L}\p{N}]|(?<=\d)[.,/](?=\d))+|\S/gu)?.join(' ')} `;
  return spaced(text).includes(spaced(words));
};

/** "Apples" with the variety "Gala". */
function nameIn(line: PriceLine): string {
  const name = line.text(nameAt(line));
  if (!/[\p{L}\p{N}]/u.test(name)) throw line.refuse('NOT_FILLED', nameAt(line), { subject: 'name' });
  const varieties = (line.table.columns.variety ?? []).map((index) => line.text(index));
  return [name, ...varieties.filter((text) => /[\p{L}1-9]/u.test(text) && !hasWords(name, text))].join(' ');
}

/** Gives the function that skips what is not on offer, and doubts what may not be. */
function offerChecker(table: PriceTable, known: PriceListKnown, codeAt: number | undefined) {
  const unused = unusedIn(table);
  // Foodsoft marks an article that is no longer listed with an x under "Status".
  const isStatus = /status/i.test(table.headingOf(table.columns.available?.[0] ?? -1));
  const needsMark = !isStatus && table.hasMostly('available', (text) => means(text, 'yes'));
  const changesOffer = (text: string) => mentions(text, 'soldOut') || /^(?:per|par|por|pro|je) (?:\d|k)/i.test(text);
  return (line: PriceLine): void => {
    const available = line.text('available');
    const unavailable = line.text('unavailable');
    const name = line.text(nameAt(line));
    const isArticle = name && (/\d/.test(name) || line.cell(codeAt) || line.cell('pack'));
    if (line.isTotal && !isArticle) throw line.skip('TOTAL');
    if (!isBlank(unavailable) && !means(unavailable, 'no')) throw line.skip('NOT_AVAILABLE', 'unavailable');
    const isGone = means(available, 'no') || means(available, 'soldOut') || /^n\/?a$/i.test(available);
    if (isStatus && /^[01]$/.test(available)) {
      const offered = line.ask('STATUS_OFFERED', ['1', '0', 'BOTH'], 'available', known.isPreview ? undefined : '1');
      if (offered !== available && offered !== 'BOTH') throw line.skip('NOT_AVAILABLE', 'available');
    } else if (isGone || (isStatus && available === 'x') || roughly(available) === 0)
      throw line.skip('NOT_AVAILABLE', 'available');
    if (!namesMeasure(line.text('currency'), known))
      throw line.refuse('NOT_OWN_CURRENCY', 'currency', { currency: known.currency });
    const isClear = available ? means(available, 'yes') || /^[\d.,]+$/.test(available) : !needsMark;
    if (!isClear && !isBnn(table)) line.doubt('AVAILABILITY_UNCLEAR', 'available');
    const note = unused.find((index) => changesOffer(line.text(index)));
    if (note !== undefined) line.doubt('UNUSED_NOTE', note);
  };
}

/** The words for a weighed piece, and a unit that is too long, become part of the name. Such a unit keeps its first words. */
function namesOf(line: PriceLine, name: string, { unit, piece }: Sale) {
  const isLong = unit.length > longest.unit;
  const words = piece?.words || (isLong && unit);
  const end = words ? ` (${cut(words, 60)})` : '';
  if (name.length + end.length > longest.name) line.doubt('NAME_SHORTENED', nameAt(line));
  const own = line.text('unit');
  const isOwn = own && own.length <= longest.unit && !amountIn(own, roughly);
  const short = isOwn ? own : `${cut(unit, longest.unit).replace(/ \S*$|.$/u, '')}…`;
  return { name: cut(name, longest.name - end.length) + end, unit: isLong ? short : unit || 'piece' };
}

function sizesOf(line: PriceLine, { unit, caseSize, piece }: Sale, figures: Figures, { isPreview }: PriceListKnown) {
  const unitDecimals = figures.in(line, 'decimals') ?? (isMeasured(unit) ? 3 : 0);
  if (!Number.isInteger(unitDecimals) || unitDecimals > 6) throw line.refuse('NOT_A_FIGURE', 'decimals');
  const isWhole = (value: number) => Number.isInteger(Number(decimal(value)));
  const isLoose = [measureOf('kg'), measureOf('l')].includes(measureOf(unit)) && unitDecimals > 0;
  const takesTenths = () =>
    isLoose &&
    isWhole((caseSize ?? 1) * 10) &&
    line.ask('STEP', ['TENTH', 'WHOLE'], 'unit', isPreview ? 'TENTH' : 'WHOLE') === 'TENTH';
  const step =
    figures.in(line, 'step', { unit }) ||
    piece?.size ||
    (takesTenths() ? 0.1 : isWhole(caseSize ?? 1) ? 1 : (caseSize ?? 1));
  if (!isWhole(step * 10 ** unitDecimals) || !isWhole((caseSize ?? step) / step) || decimal(step) === '0')
    throw line.refuse('CASE_NOT_WHOLE_STEPS', line.cell('step') ? 'step' : 'pack', {
      code: line.text('code') || line.text(nameAt(line)),
    });
  return { unitDecimals, step: decimal(step), caseSize: decimal(caseSize ?? step) };
}

/** In kilograms. Without a weight of its own, an article has the one that its unit names. */
function weightOf(line: PriceLine, { unit, piece }: Sale, figures: Figures): number | undefined {
  const text = piece || isBlank(line.text('weight')) ? '' : line.text('weight');
  if (!text || /\p{L}/u.test(text)) {
    const amount = amountIn(text || unit, figures.inText);
    if (amount?.unit === 'kg') return amount.size;
    if (text && text !== unit) line.doubt('UNUSED_NOTE', 'weight');
    return undefined;
  }
  const heading = wordsOf(line.table.headingOf(line.table.columns.weight?.[0] ?? -1)).split(' ');
  const measure = heading.find(measureOf) ?? line.ask('WEIGHT_IN', ['KG', 'G', 'LB'], 'weight', 'KG');
  return (figures.in(line, 'weight') ?? 0) * (measureOf(measure)?.size ?? 1);
}
