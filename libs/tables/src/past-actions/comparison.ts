// Calculates what each member would have paid or earned alone.
import { Decimal } from 'decimal.js';
import { sortBy } from 'es-toolkit';
import { addUp, largestFigure, multiply, runningSplitter, sumOf } from './figures';
import type { FigureMeaning, Figures, Part, ReadLine } from './meanings';
import type { Stated } from './scope';

/** Shares the action's amount alone by size. */
function shareAlone({ whole: { alone }, parts }: Stated, size: FigureMeaning, decimals: number): readonly Part[] {
  if (!alone || parts.some((part) => part.alone)) return parts;
  const take = runningSplitter(alone, sumOf(parts, size), decimals);
  // The order of the rows or columns must not move a cent.
  return sortBy(parts, [({ memberId }) => memberId ?? '']).map((part) => ({ ...part, alone: take(part[size]) }));
}

/** Where members have only amounts, a price alone counts for the quantity of the whole action. */
function withAmountAlone(whole: Figures, amount: string): Figures {
  const quantity = whole.quantity ?? (whole.price && new Decimal(amount).div(whole.price));
  const alone = whole.alone ?? multiply(whole.priceAlone, quantity);
  return alone ? { ...whole, alone, priceAlone: undefined } : whole;
}

/** A comparison that is far off often comes from a price in a column of amounts, or the other way round. */
function checkComparison(first: ReadLine, { whole, parts }: Stated, amount: string): void {
  const amountsAlone = parts.map(({ alone, quantity }) => alone ?? multiply(whole.priceAlone, quantity));
  const alone = addUp(amountsAlone);
  if (alone.gte(largestFigure)) throw first.refuse('NOT_A_FIGURE', first.table.has('alone') ? 'alone' : 'priceAlone');
  const isFarBelow = amountsAlone.every(Boolean) && alone.times(3).lt(amount);
  if (isFarBelow || alone.div(3).gt(amount)) first.doubt('ALONE_FAR_OFF');
}

/** A list may state only the saving. The amount alone then follows from what was paid or earned together. */
function withSavings(first: ReadLine, { whole, parts }: Stated, amount: string, size: FigureMeaning): Stated {
  const sign = first.value.head.kind === 'SALE' ? -1 : 1;
  function toAlone(goods: Decimal.Value, costs: string | undefined, saved: string): string {
    const alone = addUp([costs, saved]).times(sign).plus(goods);
    if (alone.lte(0)) throw first.refuse('NOT_A_FIGURE', 'saved');
    return alone.toFixed();
  }
  if (whole.saved)
    return { whole: { ...whole, alone: whole.alone ?? toAlone(amount, whole.costs, whole.saved) }, parts };
  const wholeSize = sumOf(parts, size);
  const withAlone = (part: Part): Part => {
    if (!part.saved || part.alone) return part;
    const share = addUp([part[size]]).div(wholeSize);
    const goods = part.amount ? addUp([part.amount, multiply(whole.grant, share)]) : share.times(amount);
    return { ...part, alone: toAlone(goods, multiply(whole.costs, share), part.saved) };
  };
  return { whole, parts: parts.map(withAlone) };
}

/** Members share by quantity or, without quantities, by value. */
export const chooseSize = (parts: readonly Part[]) => (parts.some(({ quantity }) => quantity) ? 'quantity' : 'amount');

export function withComparison(first: ReadLine, stated: Stated, amount: string, decimals: number): Stated {
  const size = chooseSize(stated.parts);
  const { whole, parts } = first.table.has('saved') ? withSavings(first, stated, amount, size) : stated;
  const withAlone = size === 'amount' ? withAmountAlone(whole, amount) : whole;
  const compared = { whole: withAlone, parts: shareAlone({ whole: withAlone, parts }, size, decimals) };
  checkComparison(first, compared, amount);
  return compared;
}
