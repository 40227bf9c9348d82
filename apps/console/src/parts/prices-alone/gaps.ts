// Finds prices alone that would make a saving too good to be true, such as a case's price given for one piece.
import { question, type Question } from '../../forms/questions';
import type { MemberVisit } from '../../visit';

/** A price is asked about if it is this many times the other, or more. */
const doubtfulFactor = 3;

/** In the association's currency. */
export interface Price {
  readonly amount: number;
  /** Only prices of the same grade, or for the same unit of use, are compared. */
  readonly per?: string;
  /** The field in which it was typed. */
  readonly path?: string;
}

/** The prices of one thing. */
export interface Prices {
  readonly name: string;
  readonly alone: readonly Price[];
  readonly together: readonly Price[];
  /** In a sale, it is a low price alone that raises the gain. */
  readonly isSale?: boolean;
}

/** Zero gives no scale: a machine can be free for members. */
export const isSeveralTimes = (high: number, low: number): boolean =>
  low > 0 && Number((high / low).toFixed(6)) >= doubtfulFactor;

const findGaps = ({ name, isSale, ...prices }: Prices) =>
  prices.alone
    .flatMap((alone) => prices.together.map((together) => ({ name, alone, together })))
    .filter(({ alone, together }) => alone.per === together.per)
    .filter(({ alone, together }) =>
      isSale ? isSeveralTimes(together.amount, alone.amount) : isSeveralTimes(alone.amount, together.amount),
    );

/** One question for each typed price. Stored prices share the first question, which counts the others. */
export function askAboutGaps({ format, who }: MemberVisit, things: readonly Prices[]): Question[] {
  const write = ({ amount }: Price) =>
    `${format.number(amount, { maximumFractionDigits: 4 })} ${who.association?.currency}`;
  const gaps = things.flatMap(findGaps);
  return gaps.map(({ name, alone, together }) => {
    const path = alone.path ?? together.path;
    const values = { name, alone: write(alone), together: write(together), others: String(path ? 0 : gaps.length - 1) };
    return question('PRICE_ALONE_FAR_OFF', `${path ?? name}=${alone.amount}:${together.amount}`, values, path);
  });
}
