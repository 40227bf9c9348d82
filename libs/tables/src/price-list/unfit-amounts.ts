// Figures may overrule a heading for amounts, such as "VAT (€)" or "Discount (€)", only if they can't be amounts. The
// checks for tax and for discounts share these parts.
import { groupBy } from 'es-toolkit';
import { estimateFigure } from './figures';
import { estimateCaseSize } from './goods';
import type { PriceLine, PriceTable } from './meanings';
import { parseMeasuredAmount } from './packs';

/** The highest price that a row's amount can belong to. That is the price of the case, if the row has one. */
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

/** Whether the unfit rows are more than one typing error among amounts: there are several, or there is no other row. */
export const exceedsTypingError = (unfitLines: readonly PriceLine[], lines: readonly PriceLine[]): boolean =>
  unfitLines.length >= 2 || unfitLines.length * 2 > lines.length;

/**
 * Whether the column for tax repeats a few figures, and one of them stands beside prices that no rounding can explain.
 * A tax of 7 on 50.00, on 40.00 and on 35.00 is one rate, since as amounts each row would need a rate of its own.
 */
export function recurAtAnyPrice(lines: readonly PriceLine[], priceColumn: number, mostFigures: number): boolean {
  const groups = Object.entries(groupBy(lines, (line) => estimateFigure(line.cell('tax'))));
  if (groups.length > Math.min(mostFigures, lines.length / 2)) return false;
  return groups.some(([figure, alike]) => {
    const prices = alike.map((line) => estimateHighestPrice(line, priceColumn));
    return Math.max(...prices) * (Number(figure) - 0.5) > Math.min(...prices) * (Number(figure) + 0.5);
  });
}
