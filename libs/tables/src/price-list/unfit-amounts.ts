// In a supplier's price list, a heading such as "VAT (€)" or "Discount (€)" announces amounts, but its column may hold
// rates. It is read as rates only if its figures can't be amounts. A tax of 19 on a price of 2.50 is such an "unfit"
// amount. The checks for tax (tax.ts) and for discounts (prices.ts) share these helpers.
import { groupBy } from 'es-toolkit';
import { estimateFigure } from './figures';
import { estimateCaseSize } from './goods';
import type { PriceLine, PriceTable } from './meanings';
import { parseMeasuredAmount } from './packs';

/** The highest price that a row's tax or discount can be for. For 6 bottles at 2.00, that is 12.00 for the case. */
export function estimateHighestPrice(line: PriceLine, priceColumn: number): number {
  const measuredSize = parseMeasuredAmount(line.text('pack'), estimateFigure)?.size;
  const caseSize = Math.max(1, estimateCaseSize(line) || 1, measuredSize || 1);
  const listedPrice = estimateFigure(line.cell(priceColumn)) || 0;
  return Math.max(listedPrice * caseSize, estimateFigure(line.cell('casePrice')) || 0);
}

/** Lists the rows that can show what a column holds: those with a price, and with a figure that has no percent sign. */
export function listTellingLines({ lines }: PriceTable, meaning: 'tax' | 'discount', priceColumn: number): PriceLine[] {
  const hasBareFigure = (line: PriceLine) =>
    estimateFigure(line.cell(meaning)) > 0 && !line.text(meaning).includes('%');
  return lines.filter((line) => !line.isTotal && hasBareFigure(line) && estimateHighestPrice(line, priceColumn) > 0);
}

/** Whether one typing error can't explain the unfit rows: there are several, or the list's only row is unfit. */
export const exceedsTypingError = (unfitLines: readonly PriceLine[], lines: readonly PriceLine[]): boolean =>
  unfitLines.length >= 2 || unfitLines.length * 2 > lines.length;

/**
 * Whether the column for tax repeats a few figures, and one of them stands beside very different prices. A tax of 7 on
 * 50.00, on 40.00 and on 35.00 must be a rate, since an amount would rise with the price.
 * @param mostFigures how many different rates a list can have
 */
export function recurAtAnyPrice(lines: readonly PriceLine[], priceColumn: number, mostFigures: number): boolean {
  const groups = Object.entries(groupBy(lines, (line) => estimateFigure(line.cell('tax'))));
  if (groups.length > Math.min(mostFigures, lines.length / 2)) return false;
  return groups.some(([figure, alike]) => {
    const prices = alike.map((line) => estimateHighestPrice(line, priceColumn));
    // A rounded amount of 7 stands for 6.50 to 7.50. At one rate, the prices could differ by that ratio at most.
    const leastAmount = Number(figure) - 0.5;
    const greatestAmount = Number(figure) + 0.5;
    return Math.max(...prices) * leastAmount > Math.min(...prices) * greatestAmount;
  });
}
