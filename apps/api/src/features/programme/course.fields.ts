// The course of each target of a cluster's plan over time.
import { Type } from '@sinclair/typebox';
import { mapAsync, memoize, zip } from 'es-toolkit';
import { instantSchema, nameSchema, type ClusterIndicator } from '@jointly/domain';
import { targetsByResultsBefore } from '@jointly/indicators';
import type { ReadModels } from '@jointly/installation';
import {
  daysAfter,
  described,
  earliest,
  later,
  latest,
  nullable,
  optional,
  quantityValueSchema,
  type Instant,
} from '@jointly/kernel';
import { clusterShape, defineDocument, type ClusterDocument, type Scope } from '@jointly/read-models';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { defineField } from '../../core/fields/define-field';
import { listMonthEnds, listQuarterEnds } from '../../core/lists/period';
import { requireAssociation } from '../../core/queries/states';
import type { Viewer } from '../../core/rights/viewer';
import { limitFigures } from './agency';
import { findClusterScope, requireCluster } from './cluster-actions';
import { countOwnRecords, countTraders, findEnteredFigure, findReportedYear, pickFigure } from './figures';
import { sumFirmReports } from './firm-totals';
import { daysInTenYears, onlyWholeSumsDescription } from './period.args';
import { findPlan, lastCountedAt, PlanArgs } from './plan.args';
import { basisFields, targetResults } from './programme.fields';
import { followsCluster, lastQuarterEnd, seesOnlyQuarters } from './quarters';
import { countLateRecords } from './recorded-actions';
import type { Plan } from './reporting-periods';
import { findLateBaseline, findStartOfLine } from './target-standing';
import { withoutWithheld } from './withheld-actions';

const pointShape = defineDocument('TargetPoint', 'A target’s figure at one moment.', {
  asOf: described(instantSchema, 'The plan’s start, or the end of a month, of a quarter or of the period.'),
  achieved: nullable(quantityValueSchema, 'As in `TargetResult.achieved`. Null if there was no figure.'),
  firms: optional(Type.Integer(), 'For a total of firms’ reports: the firms that it rests on.'),
  members: basisFields.members,
});

const courseShape = defineDocument('TargetCourse', 'How a target’s figure has developed since the plan’s start.', {
  name: described(nameSchema, 'The target, by its name in the plan.'),
  expectedAtStart: described(quantityValueSchema, 'Where the straight line to the goal begins.'),
  points: described(Type.Array(pointShape), 'Its figures, the earliest first.'),
});

class CourseArgs extends PlanArgs {
  @OptionalArg(Boolean, onlyWholeSumsDescription)
  onlyWholeSums?: boolean | null;
}

const mostMonths = 24;

/** The plan's start, the ends of the months or quarters of the last ten years, and the end of the period. */
async function listMoments(viewer: Viewer, { startsAt }: Plan, periodEnd: Instant | undefined, models: ReadModels) {
  const { timeZone } = await requireAssociation(models);
  const isAgency = seesOnlyQuarters(viewer);
  const afterNow = later(models.clock.now(), 1);
  const start = isAgency ? await lastQuarterEnd(models, startsAt) : startsAt;
  const end = isAgency ? await lastQuarterEnd(models, periodEnd) : earliest(periodEnd ?? afterNow, afterNow);
  if (end <= startsAt) return [end];
  const shownFrom = latest(start, daysAfter(end, -daysInTenYears));
  const monthEnds = [...listMonthEnds(shownFrom, end, timeZone)];
  if (!isAgency && monthEnds.length <= mostMonths) return [start, ...monthEnds];
  return [start, ...listQuarterEnds(shownFrom, end, timeZone)];
}

async function countActions(scope: Scope, moments: readonly Instant[], models: ReadModels): Promise<number[]> {
  const figures = await models.indicators.overTime(scope, moments);
  return mapAsync(
    zip(moments, figures),
    async ([end, { participation }]) => participation.actions + (await countLateRecords(scope, { end }, models)),
  );
}

/** Gives what `figuresAt` counts as `achieved` for many moments, and reads the results only once. */
async function loadFigures(cluster: ClusterDocument, plan: Plan, scope: Scope, moments: Instant[], models: ReadModels) {
  const { currency, timeZone } = await requireAssociation(models);
  const isPlanned = (wanted: ClusterIndicator) => plan.targets.some(({ indicator }) => indicator === wanted);
  const results = targetsByResultsBefore(moments, await models.results.lines(scope), currency);
  const actions = isPlanned('JOINT_ACTIONS') ? await countActions(scope, moments, models) : [];
  const ties = isPlanned('TRADED') ? await models.ties.byOwnDays() : [];
  const trainings = await models.directory.trainings(cluster.id);
  const sumYear = memoize((year: number) => sumFirmReports(cluster.id, year, models));
  return mapAsync(moments, async (asOf, index) => ({
    asOf,
    totals: await sumYear(findReportedYear(cluster, timeZone, asOf)),
    calculated: {
      ...countOwnRecords(cluster, trainings, asOf),
      ...results[index],
      JOINT_ACTIONS: actions[index] ?? null,
      TRADED: countTraders(ties, scope, asOf),
    },
  }));
}

export const targetCourses = defineField(clusterShape, 'targetCourses', {
  description:
    'The course of its targets, in the order of `targets`, for ten years at most. It goes by month, or by quarter after two years and for the role PROGRAMME. Null for others who may not see totals.',
  type: [courseShape],
  nullable: true,
  args: CourseArgs,
  cost: 3_000,
  waitsFor: targetResults.waitsFor,
  async answer(viewer, { id, version, periodEndsAt, onlyWholeSums }, models) {
    if (!followsCluster(viewer)) return null;
    const cluster = await requireCluster(id, models);
    const plan = findPlan(cluster, version, periodEndsAt);
    if (!plan?.targets.length) return [];
    const end = periodEndsAt ?? findPlan(cluster, plan.version + 1)?.adoptedAt;
    const moments = await listMoments(viewer, plan, end, models);
    const scope = await withoutWithheld(viewer, await findClusterScope(viewer, id, models), models);
    const figures = await loadFigures(cluster, plan, scope, moments, models);
    const limit = await limitFigures(viewer, id, { onlyWholeSums }, models);
    // The agency's first moment is the quarter's start. A reported baseline still is that of the plan's first day.
    const countedUntil = (asOf: Instant) =>
      lastCountedAt(moments.length > 1 ? latest(asOf, plan.startsAt) : asOf, plan);
    return plan.targets.map((target) => {
      const { name, indicator } = target;
      const points = figures.map(({ asOf, totals, calculated }) => {
        if (!indicator) return { asOf, achieved: findEnteredFigure(cluster, name, countedUntil(asOf)) };
        const { value, ...basis } = pickFigure(indicator, totals, calculated);
        return { asOf, ...basis, achieved: limit(indicator, asOf, value).value };
      });
      const baseline = points[0]?.achieved ?? findLateBaseline(cluster, target, countedUntil(moments.reduce(latest)));
      return { name, points, expectedAtStart: findStartOfLine({ ...target, baseline }).toFixed() };
    });
  },
});
