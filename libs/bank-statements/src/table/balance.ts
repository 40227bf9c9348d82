// Finds out from running balances whether money came in or went out.
import { sumBy } from 'es-toolkit';
import { type Cell, writtenFigure } from '@jointly/tables';

/**
 * Whether each balance differs from the previous one by the amount. The list may begin with the oldest or the newest
 * row. A figure such as "1.250" can mean 1250 or 1.25, and the whole list means the same.
 */
export function balanceFits(pairs: readonly (readonly [amount: Cell, balance: Cell])[]): boolean {
  // Indexes of the first and the last possible value of a figure.
  const firstAndLastMeaning = [0, -1];
  return firstAndLastMeaning.some((meaning) => {
    const found = pairs.map((pair) => pair.map((cell) => readNumber(cell, meaning)));
    const known = found.filter((pair): pair is [number, number] => !pair.includes(undefined));
    // `cameIn` tries both orders. `false` only says which one it tries first.
    return known.length > 1 && cameIn(known, false) !== undefined;
  });
}

function readNumber(cell: Cell, meaning: number): number | undefined {
  if (typeof cell === 'number') return cell;
  const figure = writtenFigure(cell);
  const value = figure?.values.at(meaning)?.value;
  return value === undefined ? undefined : Number(value) * (figure!.isNegative ? -1 : 1);
}

type AmountWithBalance = readonly [amount: number, balance: number | undefined];
/** True for money that came in, false for money that went out. */
type Side = boolean | undefined;

/**
 * For amounts without a sign, some with the balance after them: whether the money came in. A row is undefined if the
 * balances do not decide it. The whole answer is undefined if the balances do not fit the amounts.
 */
export function cameIn(rows: readonly AmountWithBalance[], isNewestFirst: boolean): Side[] | undefined {
  const forwards = (): Side[] | undefined => sidesOldestFirst(rows);
  const backwards = (): Side[] | undefined => sidesOldestFirst(rows.toReversed())?.reverse();
  return isNewestFirst ? (backwards() ?? forwards()) : (forwards() ?? backwards());
}

/** For rows with the oldest first. Between two known balances, the amounts have to add up to the difference. */
function sidesOldestFirst(rows: readonly AmountWithBalance[]): Side[] | undefined {
  const rowsWithBalance = [...rows.keys()].filter((index) => rows[index]![1] !== undefined);
  // For each row with a balance: the sides of the rows from the balance before it up to this one.
  const parts = rowsWithBalance.map((end, at) => {
    const before = rowsWithBalance[at - 1];
    const between = rows.slice((before ?? -1) + 1, end + 1).map(([amount]) => amount);
    return before === undefined ? between.map(() => undefined) : sidesFor(between, rows[end]![1]! - rows[before]![1]!);
  });
  if (parts.includes(undefined)) return undefined;
  const sides = (parts as Side[][]).flat();
  // No balance decides about the rows after the last one.
  return [...sides, ...rows.slice(sides.length).map(() => undefined)];
}

/** The most amounts between two balances whose directions are tried out. More could add up to any change. */
const amountsTried = 10;

/**
 * The sides with which the amounts add up to the change, as far as all ways to do so agree. Undefined if there is no
 * way.
 */
function sidesFor(amounts: readonly number[], change: number): Side[] | undefined {
  if (amounts.length > amountsTried) return amounts.map(() => undefined);
  // The difference allows for rounding of floating-point numbers.
  const allowed = 0.0005 * Math.max(1, ...amounts.map((amount) => Math.abs(amount) / 1e6));
  // Each bit of a way is the side of one amount.
  const ways = Array.from({ length: 2 ** amounts.length }, (_, way) =>
    amounts.map((_amount, at) => (way & (2 ** at)) === 0),
  ).filter((way) => {
    const sum = sumBy(amounts, (amount, at) => (way[at] ? amount : -amount));
    return Math.abs(sum - change) < allowed;
  });
  if (ways.length === 0) return undefined;
  return amounts.map((_, at) => (ways.every((way) => way[at] === ways[0]![at]) ? ways[0]![at] : undefined));
}
