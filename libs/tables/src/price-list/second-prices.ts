// Checks an article against the prices that its row states a second time: with tax, or for a measure such as 1 kg.
import { union, without } from 'es-toolkit';
import { writtenFigure } from '../figure';
import { looksLikeTotal } from '../list/totals';
import { namesOtherCurrency } from '../units';
import { decimal, estimateFigure, roundingTolerance } from './figures';
import { findUnusedColumns, type ListedArticle, type PriceLine, type PriceTable } from './meanings';
import { parseMeasuredAmount } from './packs';
import { findBasisInHeading } from './stated-basis';
import { includesTax, mentions, namesPrice } from './words';

const relativeTolerance = 0.005;
/** From here on, a price may be rounded to a whole amount. */
const leastRoundedPrice = 10;

/** Finds the measure that a price is for, such as 100 g in "Price per 100 g". */
const findBasis = (heading: string) => parseMeasuredAmount(findBasisInHeading(heading), estimateFigure);

function findSecondPrices(table: PriceTable, mainColumn: number, currency: string): number[] {
  const columns = findUnusedColumns(table).filter((index) => {
    const heading = table.headingOf(index);
    if (looksLikeTotal([heading]) || namesOtherCurrency(heading, currency)) return false;
    return namesPrice(heading) && !mentions(heading, 'shop') && !mentions(heading, 'harmless');
  });
  // Several prices of one kind are for different customers or quantities, so they prove nothing.
  const singleColumns = [findBasis, includesTax].flatMap((isOfKind) => {
    const matches = [mainColumn, ...columns].filter((index) => isOfKind(table.headingOf(index)));
    return matches.length === 1 ? matches : [];
  });
  return without(union(singleColumns, table.columns.grossPrice ?? []), mainColumn);
}

/**
 * Lists the amounts that a second price could mean, the likeliest first. A heading rarely says whether its price is for
 * the case, before the discount or with the deposit. The list is empty if the price can't be compared.
 */
function listPossibleAmounts(line: PriceLine, heading: string, article: ListedArticle, price: number, factor: number) {
  const { unit, tiers, taxRate, caseSize, step, deposit = '0' } = article;
  const netPrice = Number(tiers[0]?.price);
  const withTax = 1 + Number(taxRate);
  function listAmounts(quantities: readonly number[], taxFactor: number): number[] {
    // The deposit may be untaxed or taxed.
    const withDeposit = [taxFactor, 1].map((divisor) => netPrice + Number(deposit) / divisor);
    const unitPrices = [netPrice, price * factor, ...withDeposit];
    return unitPrices.flatMap((unitPrice) => quantities.map((quantity) => unitPrice * quantity * taxFactor));
  }

  const basis = findBasis(heading);
  if (basis) {
    const content = parseMeasuredAmount(unit, estimateFigure);
    if (content?.unit !== basis.unit) return [];
    const asHeaded = listAmounts([basis.size / content.size], includesTax(heading) ? withTax : 1);
    // The price for a measure often includes tax without saying so.
    return [...asHeaded, (netPrice * withTax * basis.size) / content.size];
  }
  // Any other second price includes tax. A rate that was derived from the two prices is bound to fit them.
  const isRateDerived = !line.table.columns.tax && line.asked.has(`TAX_FOUND:${decimal(Number(taxRate) * 100)}`);
  const lacksCase = mentions(heading, 'case') && caseSize === step;
  return isRateDerived || lacksCase ? [] : listAmounts([1 / factor, 1, Number(caseSize)], withTax);
}

/** Whether a figure is the amount, apart from rounding. The rounding of the listed price grows with the amount. */
function isAboutAmount(figure: number, amount: number, price: number): boolean {
  const tolerance = roundingTolerance * (1 + amount / price) + amount * relativeTolerance;
  return Math.abs(figure - amount) <= tolerance || (amount >= leastRoundedPrice && figure === Math.round(amount));
}

/**
 * Returns the check of a row. It takes the listed `price`, and the `factor` that turns it into the price of one unit.
 * For 500 g at 2.00 with 10 % tax, "Incl. VAT" should be 2.20, and "Price per kg" 4.00 or 4.40.
 */
export function secondPriceChecker(table: PriceTable, mainColumn: number, currency: string) {
  const columns = findSecondPrices(table, mainColumn, currency);
  return (line: PriceLine, article: ListedArticle, price: number, factor: number): void => {
    for (const index of columns) {
      const amounts = listPossibleAmounts(line, table.headingOf(index), article, price, factor);
      if (amounts[0] === undefined || !estimateFigure(line.cell(index))) continue;
      const fits = (amount: number) =>
        writtenFigure(line.text(index))?.values.some(({ value }) => isAboutAmount(Number(value), amount, price));
      // After a mismatch, a person is asked, and a program gets a remark. Programs know that about the column which
      // is read as the price with tax by the code TAX_DIFFERS.
      const remark = table.columns.grossPrice?.includes(index) ? 'TAX_DIFFERS' : 'MISMATCH';
      line.verifyOrDoubt('PRICE', amounts.some(fits), index, amounts[0].toFixed(2), remark);
    }
  };
}
