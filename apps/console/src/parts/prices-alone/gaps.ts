// A price alone is what a member would pay or get without the joint action. This file finds those that would make a
// saving too good to be true, such as a case's price given for one piece.
import { question, type Question } from '../../forms/questions';
import type { MemberVisit } from '../../visit';

/** The person is asked to confirm two prices if one is at least this many times the other. */
const doubtfulFactor = 3;

export interface Price {
  /** The amount in the association's currency. */
  readonly amount: number;
  /** Only prices of the same grade, or for the same unit of use, are compared. */
  readonly per?: string;
  /** The field in which it was typed. */
  readonly path?: string;
}

/** The prices of one article or service: what a member gets alone, and what members get together. */
export interface Prices {
  readonly name: string;
  readonly alone: readonly Price[];
  readonly together: readonly Price[];
  /** In a sale, it is a low price alone that raises the gain. */
  readonly isSale?: boolean;
  /** Set if both prices are for the same quantity, so that a large loss is as unlikely as a large saving. */
  readonly isLossDoubtful?: boolean;
}

/** Whether `high` is suspiciously far above `low`. It is false if `low` is zero, as a machine can be free to use. */
export function isSeveralTimes(high: number, low: number): boolean {
  // The ratio is rounded, since 0.3 / 0.1 is slightly less than 3 in floating point.
  const ratio = Number((high / low).toFixed(6));
  return low > 0 && ratio >= doubtfulFactor;
}

/** Finds the pairs of a price alone and a price together that are too far apart. */
function findGaps({ name, isSale, isLossDoubtful, alone: pricesAlone, together: pricesTogether }: Prices) {
  const gaps: { name: string; alone: Price; together: Price }[] = [];
  for (const alone of pricesAlone) {
    for (const together of pricesTogether) {
      if (alone.per !== together.per) continue;
      const [high, low] = isSale ? [together.amount, alone.amount] : [alone.amount, together.amount];
      const isDoubtful = isSeveralTimes(high, low) || (isLossDoubtful && isSeveralTimes(low, high));
      if (isDoubtful) gaps.push({ name, alone, together });
    }
  }
  return gaps;
}

/**
 * Returns a question for each gap. The question about a typed price is shown at its field. Stored prices have no field,
 * so only the first question about them is shown, and it says how many others there are.
 */
export function askAboutGaps({ format, who }: MemberVisit, comparisons: readonly Prices[]): Question[] {
  const writePrice = ({ amount }: Price) =>
    `${format.number(amount, { maximumFractionDigits: 4 })} ${who.association?.currency}`;
  const gaps = comparisons.flatMap(findGaps);
  return gaps.map(({ name, alone, together }) => {
    const path = alone.path ?? together.path;
    const isAboutTypedPrice = Boolean(path);
    const otherGapCount = isAboutTypedPrice ? 0 : gaps.length - 1;
    const values = { name, alone: writePrice(alone), together: writePrice(together), others: String(otherGapCount) };
    // A confirmation holds for one subject. So the question is asked again if either price changes.
    const subject = `${path ?? name}=${alone.amount}:${together.amount}`;
    return question('PRICE_ALONE_FAR_OFF', subject, values, path);
  });
}
