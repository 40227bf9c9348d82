// Finds out whether the prices in a supplier's list include tax ("gross") or not ("net"). The person who imports the
// list is asked one of two questions. It is `WITH_TAX` if only a note speaks of included tax, such as "All prices
// include VAT". Otherwise it is `TAX_INCLUDED:YES` or `TAX_INCLUDED:NO`, whose code ends in what the heading suggests.
import { isBnn } from './bnn';
import { estimateFigure, holdsMostly } from './figures';
import { askOrGuess } from './guesses';
import type { PriceLine, PriceTable } from './meanings';
import { impossibleRate } from './tax';
import { excludesTax, includesTax, mentions } from './words';

/**
 * Returns the function that asks whether the prices of a column include tax, and the answer so far (`areTaxed`). The
 * heading usually proposes the answer. The person has to answer (`isOpen`) if only a note says that tax is included. In
 * a preview, that also holds if the list says nothing about tax, unless the rate is 0.
 */
export function inclusionAsker(table: PriceTable, priceColumn: number, notes: readonly string[], isPreview = false) {
  const { columns, chosen, report } = table;
  const heading = table.headingOf(priceColumn);
  const isChosenAsPlainPrice = chosen.get(priceColumn) === 'price';
  const isGross = columns.grossPrice?.includes(priceColumn) || (includesTax(heading) && !isChosenAsPlainPrice);
  const note = isGross ? undefined : findNoteOnIncludedTax(table, heading, notes);
  const answerByHeading = isGross ? 'YES' : 'NO';
  // If a note in the last list said that its prices include tax, this list may only lack the note. So "no" is not
  // proposed.
  const mayLackNote = !isGross && report.earlier('WITH_TAX') === 'YES';
  // A note on shop prices says nothing about the supplier's own prices.
  const hasNetNote = notes.some((text) => mentions(text, 'price') && !mentions(text, 'shop') && excludesTax(text));
  // A note such as "Prices without VAT" outweighs what the person said about an earlier list.
  if (hasNetNote) report.forget('TAX_INCLUDED:NO');
  // BNN, the format of German organic wholesalers, always has net prices.
  const isNet =
    !includesTax(heading) &&
    (hasNetNote || excludesTax(heading) || isBnn(table) || isBelowGrossPrice(table, priceColumn));
  const isUnstated = isPreview && !isGross && !isNet;
  const guess = { likely: answerByHeading, isOpen: mayLackNote || isUnstated };
  const code = note ? 'WITH_TAX' : `TAX_INCLUDED:${answerByHeading}`;
  const areTaxed = (report.given(code) ?? (note ? 'YES' : answerByHeading)) === 'YES';
  const askWhetherTaxed = (line: PriceLine, column: number, rate?: number): boolean => {
    if (note) {
      const values = { text: note.slice(0, 120) };
      return askOrGuess(line, code, ['YES', 'NO'], column, { likely: 'YES', isOpen: true }, values) === 'YES';
    }
    if (isUnstated && rate === 0) return false;
    return askOrGuess(line, code, ['YES', 'NO'], column, guess) === 'YES';
  };
  return { askWhetherTaxed, areTaxed };
}

/** Whether another column has the same prices with tax, such as 11.90 below "Price incl. VAT" beside 10.00. */
function isBelowGrossPrice(table: PriceTable, priceColumn: number): boolean {
  return [...table.heading.cells.keys()].some((index) => {
    if (!includesTax(table.headingOf(index)) || mentions(table.headingOf(index), 'shop')) return false;
    return holdsMostly(table, (line) => {
      const rate = estimateFigure(line.cell(index)) / estimateFigure(line.cell(priceColumn)) - 1;
      // A row with equal or missing prices proves nothing, and is not counted.
      return rate ? rate > 0 && rate < impossibleRate : undefined;
    });
  });
}

/** Finds a heading or a note that says that the supplier's prices include tax. */
function findNoteOnIncludedTax(table: PriceTable, priceHeading: string, notes: readonly string[]): string | undefined {
  return [priceHeading, table.headingFor('tax'), ...notes].find((text) => {
    if (!includesTax(text) || mentions(text, 'shop')) return false;
    // Against the heading "Net price", only a note that speaks of prices counts.
    return mentions(text, 'price') || !mentions(priceHeading, 'net');
  });
}
