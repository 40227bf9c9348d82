// Reads a row in which the members' cells only say who took part. Each of them has one equal share.
import { Decimal } from 'decimal.js';
import { settleCost } from './cost';
import type { FigureCells } from './figure-cells';
import { isBlank, multiply } from './figures';
import type { Figures, Line } from './meanings';
import { convertPrices } from './units';

type RowCells = ReturnType<FigureCells['readAll']>;

export const isTick = (text: string): boolean =>
  /^(?:[x×✓✔✅☑√y]\ufe0f?|yes|oui|s[ií]|sim|ja|true|vrai|verdadero)$/iu.test(text);

export const saysNo = (text: string): boolean =>
  isBlank(text) || /^(?:0|n|non?|não|nein|nee|false|faux|falso)$/iu.test(text);

/** An empty cell in a column of quantities may mean that the price is the cost, or that nothing was bought. */
function checkBlankQuantity(line: Line): void {
  const code = 'BLANK_QUANTITY';
  if (line.table.report.mayAsk(code) && line.ask(code, ['COST', 'LEAVE_OUT'], 'price') !== 'COST')
    throw line.skip(code);
  line.doubt(code);
}

/** In a row without a quantity or a cost, a bare "Price" is the cost, and "Shop price" the cost alone. */
function withPriceAsCost(line: Line, { figures, priceUnits }: RowCells): Figures {
  if (figures.quantity || (figures.amount ?? figures.total)) return figures;
  // A zero gives no figure, so the cells are checked too. `end` is a meter's reading after a use.
  const isQuantityZero = /\d/.test(line.text('quantity') + line.text('end'));
  if (isQuantityZero && !figures.costs) {
    line.amount = 0;
    throw line.skip('NO_PART');
  }
  if (isQuantityZero || priceUnits['price']) return figures;
  const { price, priceAlone, ...otherFigures } = figures;
  if (price && (line.table.has('quantity') || line.table.has('end'))) checkBlankQuantity(line);
  return { alone: priceAlone, ...otherFigures, amount: price };
}

/**
 * Returns the amounts of the whole action, without a quantity or unit prices, since the members' parts count shares. So
 * 30 kg at 2.00 become an amount of 60. Likewise, the shop's unit price (`priceAlone`) becomes its amount (`alone`).
 * Beside three ticks, an amount of 20 stays 20 or becomes 60, as the person answers.
 * @param isForAll whether the row's amounts are known to be for all participants together
 * @throws Unanswered
 */
export function toEqualShares(
  line: Line,
  read: RowCells,
  participantCount: number,
  decimals: number,
  isForAll = false,
) {
  // This changes the prices in `figures` to the quantity's unit: 12.00 an hour become 0.20 a minute.
  convertPrices(line, read.figures, read.priceUnits, read.units[0]);
  const { quantity, price, priceAlone, ...amounts } = withPriceAsCost(line, read);
  const whole: Figures = amounts;
  for (const meaning of ['amount', 'alone', 'saved'] as const) {
    const at = line.table.has(meaning) ? meaning : 'price';
    if (whole[meaning] && !isForAll && line.ask(`TICKED:${meaning}`, ['ACTION', 'MEMBER'], at) === 'MEMBER')
      whole[meaning] = multiply(whole[meaning], participantCount);
  }
  if (price && quantity) {
    // If price times quantity contradicts the stated cost, the person says which of them counts.
    const { amount, total } = settleCost(line, { ...whole, price, quantity }, decimals);
    Object.assign(whole, { amount, total });
  }
  const cost = whole.amount ?? whole.total;
  const unitCount = quantity ?? (price && cost && new Decimal(cost).div(price));
  if (!unitCount && (price ?? priceAlone)) throw line.refuse('NO_SHARES');
  if (!cost) whole.amount = multiply(price, unitCount);
  whole.alone ??= multiply(priceAlone, unitCount);
  return whole;
}
