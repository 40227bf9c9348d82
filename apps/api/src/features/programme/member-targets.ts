// A cluster's plan has targets, such as "save 5,000 EUR". This file calculates how far they are reached, as ordinary
// members may see it. Members are competitors, and exact figures could reveal what one of them saved or failed to pay.
// So the figures are rounded down, and savings count only once their quarter is over.
import type { Static } from '@sinclair/typebox';
import type { targetSchema } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { Decimal, moneyToDecimal, type Instant } from '@jointly/kernel';
import type { Scope } from '@jointly/read-models';
import { requireAssociation } from '../../core/queries/states';
import type { Viewer } from '../../core/rights/viewer';
import { figuresAt, type Figure, type FindFigure } from './figures';
import { addUpShown, readActionSums, type ActionSum } from './group-quarter';
import { lastQuarterEnd, listQuartersSince } from './quarters';
import { readClusterFinder } from './recorded-savings';
import { smallestGroup } from './training.fields';

interface SavingQuestion {
  /** Absent if all joint actions belong to the one cluster. */
  readonly clusterId?: string | undefined;
  readonly end?: Instant | undefined;
}

/**
 * Adds up a cluster's savings in all finished quarters, as `groupResults` does for the last four. If the sum changed
 * with each entry, members could see the moment at which a competitor's debt is written off.
 */
export async function readSavedForMembers(viewer: Viewer, { clusterId, end }: SavingQuestion, models: ReadModels) {
  const { foundedAt, currency } = await requireAssociation(models);
  const own = await viewer.ownEnterprises();
  const countedUntil = await lastQuarterEnd(models, end);
  const quarters = (await listQuartersSince(foundedAt, models)).filter(({ until }) => until <= countedUntil);
  const sums: ActionSum[] = [];
  for (const quarter of quarters) sums.push(...(await readActionSums(quarter, 'saved', own, models)));
  const findCluster = await readClusterFinder(countedUntil, models);
  const ofCluster = sums.filter((sum) => !clusterId || findCluster(sum) === clusterId);
  return addUpShown(ofCluster, currency);
}

/** Counts the members that took part and have kept at least one obligation. `k` is the number of kept ones. */
async function countKeepers(scope: Scope, end: Instant | undefined, { indicators }: ReadModels): Promise<number> {
  const { members } = (await indicators.participation(scope, end)).figure;
  return members.filter(({ tookPart, obligations }) => tookPart > 0 && obligations.k > 0).length;
}

const roundDown = (value: Decimal | string, step: Decimal | number): string =>
  new Decimal(value).toNearest(step, Decimal.ROUND_FLOOR).toFixed();

/**
 * Like `figuresAt`, but savings are rounded down to a multiple of a tenth of the target. Kept obligations are rounded
 * down to a multiple of five percent, and are hidden until three members have met one.
 */
export async function coarseFiguresAt(
  viewer: Viewer,
  ...[cluster, scope, models, period]: Parameters<typeof figuresAt>
) {
  const { end } = period;
  const { reached, achieved } = await figuresAt(cluster, scope, models, period);
  const saved = await readSavedForMembers(viewer, { clusterId: scope.action ? cluster.id : undefined, end }, models);
  const showsKept = (await countKeepers(scope, end, models)) >= smallestGroup;
  function coarsen(findFigure: FindFigure, target: Static<typeof targetSchema>): Figure {
    const tenth = new Decimal(target.value).div(10);
    // The saving is always marked as incomplete. A true mark would reveal whether some member's figure is hidden.
    if (target.indicator === 'SAVED')
      return { value: saved && roundDown(moneyToDecimal(saved), tenth), isIncomplete: true };
    const figure = findFigure(target);
    if (target.indicator !== 'KEPT') return figure;
    return { value: showsKept && figure.value ? roundDown(figure.value, 5) : null };
  }
  return { reached: coarsen.bind(undefined, reached), achieved: coarsen.bind(undefined, achieved) };
}
