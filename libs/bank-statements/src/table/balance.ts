// Follows the running balance of a table. Amounts are in minor units.
import { minBy, sumBy } from 'es-toolkit';

export type Sign = 1 | -1;

/** What a line does to the account. */
export interface Step {
  readonly day: string | undefined;
  /** Without a sign. It is 0 for a line that only has a balance, and NaN for one that can't be read. */
  readonly amount: number;
  /** Undefined while it is not known whether the money came in. */
  sign: Sign | undefined;
  /** What the provider takes in addition. */
  charged: number;
  /** The balance after it, if the line shows one. */
  readonly balance: number | undefined;
}

/** The steps after one balance, up to the next. The first stretch has no balance before it. */
interface Stretch<One extends Step> {
  readonly steps: readonly One[];
  readonly from: number | undefined;
  readonly to: number;
}

const changeOf = (steps: readonly Step[]): number =>
  sumBy(steps, ({ amount, sign = 1, charged }) => sign * amount - charged);

/** The steps with the oldest first. If the days do not show whether a list begins with it, there are two ways. */
function ordersOf<One extends Step>(steps: readonly One[]): (readonly One[])[] {
  const days = steps.flatMap(({ day }) => day ?? []);
  const [first = '', last = ''] = [days[0], days.at(-1)];
  return [...(first <= last ? [steps] : []), ...(first >= last ? [steps.toReversed()] : [])];
}

function stretchesOf<One extends Step>(steps: readonly One[]): Stretch<One>[] {
  const ends = [...steps.keys()].filter((index) => steps[index]!.balance !== undefined);
  return ends.map((end, at) => {
    const before = ends[at - 1] ?? -1;
    return { steps: steps.slice(before + 1, end + 1), from: steps[before]?.balance, to: steps[end]!.balance! };
  });
}

/** The steps whose balance follows from no other. Banks list the payments of one day in any order, so any other counts. */
export function findBreaks<One extends Step>(steps: readonly One[]): One[] {
  const balances = new Set<number | undefined>([NaN, ...steps.map(({ balance }) => balance)]);
  const breaks = ordersOf(steps).map((ordered) => {
    const stretches = stretchesOf(ordered);
    const loose = stretches.filter(({ steps: some, to }) => !balances.has(to - changeOf(some)));
    // One balance begins the chain, unless the list has an opening balance.
    return loose.slice(changeOf(stretches[0]?.steps ?? []) ? 1 : 0).map(({ steps: some }) => some.at(-1)!);
  });
  return minBy(breaks, ({ length }) => length)!;
}

/** The missing signs that the balances decide. Undefined if the balances do not fit the amounts. */
export function findSigns(steps: readonly Step[]): Map<Step, Sign> | undefined {
  const ways = ordersOf(steps).map((ordered) => stretchesOf(ordered).map(signsIn));
  const fitting = ways.find((way) => way.every((signs) => signs !== undefined));
  return fitting && new Map(fitting.flat());
}

/** The most amounts between two balances whose signs are tried out. More could add up to any change. */
const amountsTried = 10;

/** The signs with which the amounts add up to the change, as far as all ways agree. Undefined if there is no way. */
function signsIn({ steps, from, to }: Stretch<Step>): (readonly [Step, Sign])[] | undefined {
  const open = steps.filter(({ sign }) => !sign);
  // `changeOf` counts an open amount as money in. Each one that went out lowers that by twice its amount.
  const paidOut = (changeOf(steps) - (to - (from ?? NaN))) / 2;
  if (Number.isNaN(paidOut) || open.length > amountsTried) return [];
  // Each bit of a way says whether one amount went out.
  const isOut = (way: number, at: number): boolean => (way & (2 ** at)) > 0;
  const ways = [...Array(2 ** open.length).keys()].filter(
    (way) => sumBy(open, ({ amount }, at) => (isOut(way, at) ? amount : 0)) === paidOut,
  );
  if (ways.length === 0) return undefined;
  return open.flatMap((step, at) =>
    ways.every((way) => isOut(way, at) === isOut(ways[0]!, at)) ? [[step, isOut(ways[0]!, at) ? -1 : 1] as const] : [],
  );
}

/** The balance after the last step, if each balance follows from the one before. Otherwise a person types it. */
export function findLastBalance(steps: readonly Step[]): number | undefined {
  const shown = steps.filter(({ balance }) => balance !== undefined);
  // A single balance in a line by itself can be the opening or the closing one.
  if (shown.length < 2 && !shown[0]?.amount) return undefined;
  const ends = ordersOf(steps).flatMap((ordered) => {
    const stretches = stretchesOf(ordered);
    const follows = stretches.slice(1).every(({ steps: some, from, to }) => from! + changeOf(some) === to);
    const rest = ordered.slice(ordered.findLastIndex(({ balance }) => balance !== undefined) + 1);
    return follows ? [stretches.at(-1)!.to + changeOf(rest)] : [];
  });
  return new Set(ends).size === 1 && !Number.isNaN(ends[0]) ? ends[0] : undefined;
}
