// Works out how a listed price relates to one unit of an article, in two cases: the price is for a measure such as 100
// g, or the list has a price for the whole case as well. The result is a `Sale`. For a jar of 500 g with a price for
// 100 g, its `factor` is 5.
import { wordsOf } from '../headings';
import { decimal, roundingTolerance, type Figures } from './figures';
import type { Goods } from './goods';
import { askAgainstHeading } from './guesses';
import { nameAt, type PriceLine } from './meanings';
import { parseMeasuredAmount, measureOf, type Amount } from './packs';
import { mentions } from './words';

/** The goods of a row, and how its listed price relates to one unit of them. */
export interface Sale extends Goods {
  /** The price of one unit as a multiple of the listed one. It is 1/6 if the listed price is for a case of 6. */
  readonly factor: number;
  /** Whether the listed price is for a case of several units. */
  readonly isOfCase?: boolean;
  /** For a piece that is billed by its weight: its usual weight, and the list's words for it. */
  readonly piece?: { readonly size: number; readonly words: string };
}

/** Matches "about 2 kg", "~2 kg" and "2 kg +/-". */
export const isApproximate = (text: string): boolean =>
  /\d/.test(text) && (mentions(text, 'about') || /[~±]|\+\/-/.test(text));

/** Returns the values with which a question shows a row as its example. */
export const describeExample = (line: PriceLine, { unit, caseSize = 1 }: Goods) => ({
  name: line.text(nameAt(line)).slice(0, 60),
  unit: unit.slice(0, 60) || 'piece',
  count: decimal(caseSize),
});

export const calculateCaseCost = (price: number, { caseSize = 1, factor }: Sale): number => price * factor * caseSize;

/** Whether both prices agree, if each is rounded to the cent. 12 units at 0.83 agree with 10.00 for the case. */
export function matchesCasePrice(price: number, sale: Sale | undefined, casePrice: number): boolean {
  if (!sale) return false;
  // The listed price goes into the case's price this many times, and so does its rounding error.
  const pricesPerCase = calculateCaseCost(1, sale);
  return Math.abs(calculateCaseCost(price, sale) - casePrice) <= roundingTolerance * (1 + pricesPerCase);
}

/** Makes the sale for a price that is for an amount such as "100 g". Undefined if the goods have no such measure. */
export function saleByMeasure(pricedAmount: Amount, goods: Goods, line: PriceLine, figures: Figures): Sale | undefined {
  const { unit, caseSize } = goods;
  const content = parseMeasuredAmount(unit, figures.inText);
  const saleOfLooseGoods = { unit: pricedAmount.unit, factor: 1 / pricedAmount.size };
  if (content && !isApproximate(unit)) {
    if (content.unit !== pricedAmount.unit) return undefined;
    // A sack of 25 kg with a price for each kilogram is sold by the kilogram, in cases of 25.
    const isSack = !measureOf(unit) && (caseSize ?? 1) === 1 && content.size >= 1 && pricedAmount.size === 1;
    if (isSack) return { ...saleOfLooseGoods, caseSize: content.size };
    // A jar of 500 g costs five times the price for 100 g.
    return { ...goods, factor: content.size / pricedAmount.size };
  }
  const piece = findWeighedPiece(line, unit, pricedAmount, figures);
  if (piece) return { ...saleOfLooseGoods, piece, caseSize: piece.size * (caseSize ?? 1) };
  return unit === '' ? { ...saleOfLooseGoods, caseSize } : undefined;
}

export const weightMeasures = ['KG', 'G', 'LB'];

/** Finds the measure of bare weights in a heading such as "Weight (g)". The person can give another. */
export function findWeightMeasure(line: PriceLine): string | undefined {
  const stated = wordsOf(line.table.headingFor('weight')).split(' ').find(measureOf);
  return stated && (askAgainstHeading(line, 'WEIGHT_IN', weightMeasures, 'weight')?.toLowerCase() ?? stated);
}

/**
 * Finds the usual weight of a piece that is billed by its weight. That weight can be in the unit ("about 2 kg"), in the
 * column of weights, or in the name ("Gouda ~4 kg").
 */
function findWeighedPiece(line: PriceLine, unit: string, pricedAmount: Amount, figures: Figures): Sale['piece'] {
  // A bare figure counts kilograms, unless its heading names a measure of another size.
  function withMeasure(figure: string): string {
    const measure = findWeightMeasure(line) ?? 'kg';
    return `${figure} ${measureOf(measure)?.size === 1 ? 'kg' : measure}`;
  }
  const weight = line.text('weight').replace(/^[\d.,]+$/, withMeasure);
  const name = isApproximate(line.text('name')) ? line.text('name') : '';
  const hasPricedMeasure = (text: string) => parseMeasuredAmount(text, figures.inText)?.unit === pricedAmount.unit;
  const source = [unit, weight, name].find(hasPricedMeasure) ?? '';
  const size = parseMeasuredAmount(source, figures.inText)?.size;
  if (!size) return undefined;
  if (source === weight) return { size, words: `${unit} ~${weight}`.trim() };
  if (source === unit) return { size, words: unit };
  // The name has the weight already, so it needs no further words.
  return { size, words: '' };
}
