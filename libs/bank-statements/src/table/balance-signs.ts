// Some bank statements print amounts without a sign. This file finds out from the running balance which way they went:
// if the balance falls from 100 to 70, the amount 30 went out.
//
// A "step" is a row, and a "stretch" is the rows between two balances (`from` and `to`). Each stretch decides its own
// signs. A "gap" is a stretch that no signs fit, because a row is missing or a figure is wrong.
import { sumBy } from 'es-toolkit';
import { listPossibleOrders, splitAtBalances, sumChanges, type Sign, type Step, type Stretch } from './balance';

interface TriedStretch extends Stretch<Step> {
  /** Undefined for a gap. */
  readonly signs: readonly (readonly [Step, Sign])[] | undefined;
}

export interface FoundSigns {
  readonly signs: ReadonlyMap<Step, Sign>;
  /** The steps whose sign may fit only by chance. */
  readonly unsure: ReadonlySet<Step>;
  readonly inGaps: ReadonlySet<Step>;
}

const isGap = (stretch: TriedStretch | undefined): boolean => stretch !== undefined && !stretch.signs;
const fits = (stretch: TriedStretch | undefined): boolean => stretch?.from !== undefined && !isGap(stretch);
const countGaps = (stretches: readonly TriedStretch[]): number => stretches.filter(isGap).length;
const listSigns = (stretches: readonly TriedStretch[]) => stretches.flatMap(({ signs = [] }) => signs);
const collectSteps = (stretches: readonly TriedStretch[]) => new Set(stretches.flatMap(({ steps }) => steps));

/**
 * Finds the missing signs. The rows may be listed oldest or newest first, so the order with the fewest gaps is taken.
 * If several orders are equally good, a sign is unsure unless they all agree on it.
 */
export function findSigns(steps: readonly Step[]): FoundSigns {
  const [best = [], ...rivals] = findBestOrders(steps);
  const signs = new Map(listSigns(best));
  const rivalSigns = rivals.map((rival) => new Map(listSigns(rival)));
  const disputed = [...signs.keys()].filter((step) => rivalSigns.some((rival) => rival.get(step) !== signs.get(step)));
  return {
    signs,
    unsure: new Set([...disputed, ...collectSteps(listChanceFits(best))]),
    inGaps: collectSteps(best.filter(isGap)),
  };
}

function findBestOrders(steps: readonly Step[]): TriedStretch[][] {
  const tryOrder = (ordered: readonly Step[]) =>
    splitAtBalances(ordered).map((stretch) => ({ ...stretch, signs: deduceSigns(stretch) }));
  const orders = listPossibleOrders(steps);
  const tried = orders.map(tryOrder);
  // Some banks sort the days one way, and the payments of each day the other way.
  if (tried.every(countGaps)) tried.push(...orders.map(reverseEachDay).map(tryOrder));
  const fewestGaps = Math.min(...tried.map(countGaps));
  return tried.filter((stretches) => countGaps(stretches) === fewestGaps);
}

function reverseEachDay(steps: readonly Step[]): Step[] {
  const days: Step[][] = [];
  for (const step of steps) {
    const last = days.at(-1);
    if (step.day && last?.[0]?.day === step.day) last.unshift(step);
    else days.push([step]);
  }
  return days.flat();
}

/**
 * Lists the stretches whose signs may fit only by chance: those that stand alone among many gaps, and those that may be
 * in the wrong place within their day.
 */
function listChanceFits(stretches: readonly TriedStretch[]): TriedStretch[] {
  const hasMostlyGaps = countGaps(stretches) > stretches.filter(fits).length;
  const isAlone = (index: number) => !fits(stretches[index - 1]) && !fits(stretches[index + 1]);
  const days = Map.groupBy(stretches, ({ lastStep }) => lastStep.day);
  const misplaced = [...days.values()].flatMap((ofDay) => listMisplaced(ofDay, stretches));
  return [...misplaced, ...stretches.filter((_, index) => hasMostlyGaps && isAlone(index))];
}

/**
 * Rows that are out of order leave at least two gaps in their day or right after it. A row of such a day may be
 * misplaced if its opposite sign follows from another balance of the day. For example, 20 between the balances 100 and
 * 120 seem to have come in. But if the day also has a balance of 140, they may have gone out after that.
 */
function listMisplaced(ofDay: readonly TriedStretch[], stretches: readonly TriedStretch[]): TriedStretch[] {
  const next = stretches[stretches.findLastIndex((stretch) => stretch === ofDay.at(-1)) + 1];
  // Before the first day and after the last, there is no balance that could show a gap.
  const isAtEdge = !next || ofDay[0]?.from === undefined;
  if (countGaps(ofDay) + Number(isGap(next)) < (isAtEdge ? 1 : 2)) return [];
  const balances = new Set(ofDay.flatMap(({ from, to }) => [from, to]));
  return ofDay.filter(({ from = NaN, signs = [] }) =>
    signs.some(([{ amount }, sign]) => balances.has(from + 2 * sign * amount)),
  );
}

/** The most amounts between two balances whose signs are tried out. More could add up to any change. */
const mostAmountsTried = 10;

/**
 * Tries all combinations of the missing signs, and returns those on which all fitting combinations agree. If the
 * balance rises by 20 over the amounts 50 and 30, then 50 came in and 30 went out. Undefined if no combination fits.
 */
function deduceSigns({ steps, from, to }: Stretch<Step>): (readonly [Step, Sign])[] | undefined {
  if (from === undefined) return [];
  const unsignedSteps = steps.filter(({ sign }) => !sign);
  // `sumChanges` counts an unsigned amount as money in. Each one that went out lowers that by twice its amount.
  const paidOut = (sumChanges(steps) - (to - from)) / 2;
  if (Number.isNaN(paidOut) || unsignedSteps.length > mostAmountsTried) return [];
  // Each bit of a combination says whether the amount with that index went out.
  const isOut = (combination: number, index: number): boolean => (combination & (2 ** index)) > 0;
  const sumPaidOut = (combination: number) =>
    sumBy(unsignedSteps, ({ amount }, index) => (isOut(combination, index) ? amount : 0));
  const combinations = Array.from({ length: 2 ** unsignedSteps.length }, (_, combination) => combination);
  const fitting = combinations.filter((combination) => sumPaidOut(combination) === paidOut);
  if (fitting.length === 0) return undefined;
  const agreed: [Step, Sign][] = [];
  for (const [index, step] of unsignedSteps.entries()) {
    if (fitting.every((combination) => isOut(combination, index))) agreed.push([step, -1]);
    if (fitting.every((combination) => !isOut(combination, index))) agreed.push([step, 1]);
  }
  return agreed;
}
