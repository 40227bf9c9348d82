// Finds a case that the list has no column for. 2.00 for a unit beside 24.00 for the case may mean a case of 12. But a
// case often has a discount, so 2.00 beside 22.00 is hardly a case of 11. Nothing here asks a question.
import { estimateFigure } from './figures';
import { nameAt, type PriceLine } from './meanings';
import { measureOf, parseMeasuredAmount, parsePack } from './packs';
import { matchesCasePrice, type Sale } from './sale-cost';
import { findSizeInName } from './size-in-name';

export type Case = Sale & { readonly caseSize: number };

export const usualSizes = [
  2, 2.5, 3, 4, 5, 6, 8, 10, 12, 15, 16, 20, 24, 25, 30, 36, 40, 48, 50, 60, 72, 100, 144, 200, 250, 500, 1000,
];
export const highestDiscount = 0.25;
/** Rounding can make a case a little dearer than its units. */
const highestSurcharge = 0.02;

/** A row that has a price for its case beside the listed price. */
export interface TwoPrices {
  readonly line: PriceLine;
  readonly listedSale: Sale;
  readonly price: number;
  readonly casePrice: number;
  readonly isPreview: boolean;
}

/** How many units the price of the case would buy. One unit costs `price` times `factor`. */
export const calculateRatio = ({ casePrice, price, listedSale }: TwoPrices) => casePrice / price / listedSale.factor;

/**
 * `exactCase` is a case with which both prices agree. `namedCase` is one that the row's words name, and that fits the
 * prices at least with a discount. They may be the same case, and each may be missing.
 */
export function findCases(row: TwoPrices) {
  const { listedSale, price, casePrice } = row;
  const fits = (goods: Sale) => matchesCasePrice(price, goods, casePrice);
  const ratio = calculateRatio(row);
  const namedCases = listNamedCases(row).filter(
    ({ caseSize }) =>
      caseSize > 1 && ratio / caseSize >= 1 - highestDiscount && ratio / caseSize < 1 + highestSurcharge,
  );
  const exactCase = namedCases.find(fits);
  if (exactCase) return { exactCase, namedCase: exactCase };

  const [namedCase] = namedCases;
  // Measured goods come in tenths, others in whole units.
  const partsOfUnit = measureOf(listedSale.unit) ? 10 : 1;
  const derived = { ...listedSale, caseSize: Math.round(ratio * partsOfUnit) / partsOfUnit };
  const isExact = !listedSale.caseSize && derived.caseSize > 1 && fits(derived);
  // Only a usual size may contradict the name: "Tea 25 x 2 g" may well come in cases of 20.
  const isCredible = !namedCase || usualSizes.includes(derived.caseSize);
  return { exactCase: isExact && isCredible ? derived : undefined, namedCase };
}

/** Matches the 12 of "12 x 1 l", "12/8 oz", "12er", "12 pcs", "1 l x 12", "box of 12" and "(12)". */
const countInName =
  /(?<![\d.,])\d+(?= ?[x×*/] ?\d|[ -]?(?:er|pcs?|pz|uds?|stk?|pk|pack|ct)\b)|(?<=(?:[x×*(]|\b(?:of|de|da|van)) ?)\d+(?=$|\)|, )/gi;

/** Lists the cases in the row's words. The unit "10 pcs" can be ten pieces, and "Potatoes 10 kg" ten kilograms. */
function listNamedCases({ line, listedSale: sale, price, casePrice }: TwoPrices): Case[] {
  const pack = parsePack(sale.unit);
  if (pack?.counted && !line.choice)
    return [{ ...sale, unit: pack.counted, caseSize: estimateFigure(pack.count) * (sale.caseSize ?? 1) }];
  if (sale.caseSize) return [];
  const name = line.text(nameAt(line));
  const counted = (name.match(countInName) ?? []).map((count) => ({ ...sale, caseSize: Number(count) }));
  const onlyAmount = parseMeasuredAmount(name, estimateFigure);
  const amount = onlyAmount ?? parseMeasuredAmount(findSizeInName(line)?.text ?? '', estimateFigure);
  const hasOtherUnit = (sale.unit || line.choice) && measureOf(sale.unit) !== measureOf(amount?.unit ?? '');
  if (!amount || hasOtherUnit) return counted;
  const measured = { ...sale, unit: sale.unit || amount.unit, caseSize: amount.size };
  if (onlyAmount) return [measured, ...counted];
  // A size among other figures, as in "1 pc at 3 kg", counts only if it explains the two prices exactly.
  return matchesCasePrice(price, measured, casePrice) ? [...counted, measured] : counted;
}
