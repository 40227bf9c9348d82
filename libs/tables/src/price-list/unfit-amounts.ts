// Figures may overrule a heading for amounts, such as "VAT (€)" or "Discount (€)", only if they can't be amounts. The
// checks for tax and for discounts share these parts.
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
