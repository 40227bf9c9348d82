// The agency has the role PROGRAMME. It sees a cluster's figures for finished quarters and at least three members.
import { sumBy } from 'es-toolkit';
import type { ClusterIndicator } from '@jointly/domain';
import { inPercent, ratio, type Ratio } from '@jointly/indicators';
import type { ReadModels } from '@jointly/installation';
import { Decimal, moneyToDecimal, type Instant, type Money } from '@jointly/kernel';
import { isFew } from '../../core/rights/small-groups';
import type { Viewer } from '../../core/rights/viewer';
import { findKept, findSaved, readQuarters } from './cluster-quarters';
import { figuresAt, type ClusterFigures, type Figure, type FindFigure } from './figures';
import type { SumArgs } from './period.args';
import { lastQuarterEnd, seesOnlyQuarters } from './quarters';
import { readRunningTotals } from './recorded-savings';

interface QuarterSaving {
  readonly saved: Money | null;
  /** The true running total in minor units. It must not be shown. */
  readonly wholeSoFar: number;
}

interface ShownQuarter extends QuarterSaving {
  readonly until: Instant;
  readonly kept: Ratio | null;
}

async function listShownQuarters(viewer: Viewer, clusterId: string, models: ReadModels): Promise<ShownQuarter[]> {
  const shownQuarters: ShownQuarter[] = [];
  const quarters = await readQuarters(viewer, clusterId, models);
  const wholeSums = await readRunningTotals(quarters, clusterId, models);
  for (const [index, quarter] of quarters.entries()) {
    const saved = await findSaved(viewer, quarter, models);
    const kept = await findKept(viewer, quarter, models);
    shownQuarters.push({ until: quarter.until, saved, wholeSoFar: wholeSums[index] ?? 0, kept });
  }
  return shownQuarters;
}

const readShownQuarters = (viewer: Viewer, clusterId: string, models: ReadModels) =>
  viewer.once(listShownQuarters, clusterId, () => listShownQuarters(viewer, clusterId, models));

function addUpSaved(quarters: readonly ShownQuarter[]): string | null {
  const amounts = quarters.flatMap(({ saved }) => (saved?.minor ? moneyToDecimal(saved) : []));
  return amounts.length > 0 ? Decimal.sum(...amounts).toFixed() : null;
}

function addUpKept(quarters: readonly ShownQuarter[]): string | null {
  const addUp = (part: 'k' | 'n') => sumBy(quarters, ({ kept }) => kept?.[part] ?? 0);
  return inPercent(ratio(addUp('k'), addUp('n')))?.toFixed() ?? null;
}

/**
 * A sum is withheld if it would be too high: a withheld quarter can have a loss, and a joint action can have moved to
 * another cluster. Otherwise it leaves withheld quarters out, unless the reader wants no such sum.
 */
export function isSumWithheld(quarters: readonly QuarterSaving[], { onlyWholeSums }: SumArgs): boolean {
  if (onlyWholeSums && quarters.some(({ saved }) => !saved)) return true;
  return sumBy(quarters, ({ saved }) => saved?.minor ?? 0) > (quarters.at(-1)?.wholeSoFar ?? 0);
}

type Limit = (indicator: ClusterIndicator | undefined, quarterEnd: Instant, value: string | null) => Figure;

/**
 * Returns a function that turns a figure at a quarter's end into what the viewer may see. The agency's running totals
 * add up only the quarters that it may see. Otherwise the difference of two totals would reveal a withheld quarter.
 */
export async function limitFigures(
  viewer: Viewer,
  clusterId: string,
  args: SumArgs,
  models: ReadModels,
): Promise<Limit> {
  if (!seesOnlyQuarters(viewer)) return (_indicator, _quarterEnd, value) => ({ value });
  const quarters = await readShownQuarters(viewer, clusterId, models);
  return (indicator, quarterEnd, value) => {
    const quartersSoFar = quarters.filter(({ until }) => until <= quarterEnd);
    if (indicator === 'SAVED' && isSumWithheld(quartersSoFar, args)) return { value: null, isWithheld: true };
    if (indicator === 'SAVED') return { value: addUpSaved(quartersSoFar) ?? (value === '0' ? value : null) };
    if (indicator === 'KEPT') return { value: addUpKept(quartersSoFar) };
    const countsMembers = indicator === 'TAKING_PART' || indicator === 'TRADED';
    return { value: countsMembers && isFew(Number(value)) ? null : value };
  };
}

/** Like `figuresAt`, but the agency gets the figures of the last finished quarter, within its limits. */
export async function visibleFiguresAt(
  viewer: Viewer,
  args: SumArgs,
  ...[cluster, scope, models, period]: Parameters<typeof figuresAt>
): Promise<ClusterFigures> {
  if (!seesOnlyQuarters(viewer)) return figuresAt(cluster, scope, models, period);
  const end = await lastQuarterEnd(models, period.end);
  const { achieved } = await figuresAt(cluster, scope, models, { end });
  const limit = await limitFigures(viewer, cluster.id, args, models);
  const quarters = await readShownQuarters(viewer, cluster.id, models);
  // Two equal shares would tell what the withheld members did, so the shares are not compared.
  const lacksCommitments = quarters.some(({ until, kept }) => until <= end && !kept);
  const findFigure: FindFigure = (target) => {
    const figure = achieved(target);
    const shown = limit(target.indicator, end, figure.value);
    const isIncomplete = target.indicator === 'KEPT' ? lacksCommitments : shown.value !== figure.value;
    return { ...figure, ...shown, isIncomplete };
  };
  // Two ways of counting would differ by single entries.
  return { reached: findFigure, achieved: findFigure };
}
