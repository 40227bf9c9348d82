// If members have equal claims to an odd cent or unit, the places of their baskets decide. A basket's place is like its
// number, but withdrawn baskets don't count. So a basket that was filled by mistake changes nobody's goods or bill.
import type { Basket, Round } from '../state';

/**
 * Returns the order after a basket has changed. An emptied basket keeps its place if others came after it, since it
 * may be filled again. Once goods are ordered, the places are fixed.
 */
export function placeBasket({ tieOrder = [], order }: Round, { number, lines }: Pick<Basket, 'number' | 'lines'>) {
  if (order) return tieOrder;
  if (lines.length > 0) return tieOrder.includes(number) ? tieOrder : [...tieOrder, number];
  return tieOrder.at(-1) === number ? tieOrder.slice(0, -1) : tieOrder;
}

/** Returns the order without the baskets that have stayed empty. */
export function dropEmptyPlaces({ tieOrder = [], baskets }: Round): number[] {
  const filledBaskets = [...baskets.values()].filter(({ lines }) => lines.length > 0);
  const filledNumbers = new Set(filledBaskets.map(({ number }) => number));
  return tieOrder.filter((number) => filledNumbers.has(number));
}

/**
 * Returns a function that gives a basket's id for `allocate`. Rounds of earlier releases use the basket's number.
 * @param sharingNumbers the numbers of the baskets that share. Those that ordered nothing get the last places.
 */
export function createTieIds({ roundsAlike, tieOrder = [] }: Round, sharingNumbers: readonly number[]) {
  return (number: number): string => {
    if (!roundsAlike) return String(number);
    const index = tieOrder.indexOf(number);
    if (index >= 0) return String(index + 1);
    const earlierTakers = sharingNumbers.filter((earlier) => earlier < number && !tieOrder.includes(earlier));
    return String(tieOrder.length + earlierTakers.length + 1);
  };
}
