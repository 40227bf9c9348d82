// The targets of a cluster's plan with the figures so far, and some related lists.
// Each figure is counted in two ways. `reached` counts what had been recorded by then. `achieved` takes savings,
// participation and kept obligations from the results of the joint actions. The figures at the start of the plan are
// called `first` (counted like `reached`) and `atStart` (counted like `achieved`).
import { Int } from '@nestjs/graphql';
import { Type, type Static } from '@sinclair/typebox';
import { IsInt, Min } from 'class-validator';
import { orderBy } from 'es-toolkit';
import { declineCountShape, type Participation } from '@jointly/indicators';
import { targetSchema } from '@jointly/domain';
import { described, earliest, nullable, optional, quantityValueSchema, type Instant } from '@jointly/kernel';
import {
  clusterFigureShape,
  clusterShape,
  defineDocument,
  directory,
  facts,
  history,
  type ClusterDocument,
} from '@jointly/read-models';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { defineField } from '../../core/fields/define-field';
import { requireAssociation } from '../../core/queries/states';
import { jointActions } from '../joint-actions/joint-action.fields';
import { stuck } from '../joint-actions/stuck.queries';
import { toDoShape } from '../joint-actions/to-do.queries';
import { visibleFiguresAt } from './agency';
import { lastQuarterEnd, seesOnlyQuarters } from './quarters';
import { findEnteredFigure } from './figures';
import { coarseFiguresAt } from './member-targets';
import { nullIfHidden, ReportPeriodArgs, byQuarterDescription, onlyWholeSumsDescription } from './period.args';
import { findPlan, lastCountedAt } from './plan.args';
import { chooseReportPeriod } from './report-period';
import { requireCluster, findClusterScope } from './cluster-actions';
import { findLateBaseline, judgeTarget, standingSchema } from './target-standing';
import { withoutWithheld } from './withheld-actions';

/** The fields that say on how many firms a total of firms' reports rests. */
export const basisFields = {
  firms: optional(Type.Integer(), 'For a total of firms’ reports: the firms that `achieved` rests on.'),
  members: optional(Type.Integer(), 'For such a total: the firms that could have reported.'),
};

const targetResultShape = defineDocument('TargetResult', 'A target beside the figures so far.', {
  ...targetSchema.properties,
  ...basisFields,
  firmsAtStart: nullable(Type.Integer(), 'The firms that `atStart` rests on. Null unless it is such a total.'),
  membersAtStart: nullable(Type.Integer(), 'The firms that could have reported it. Null unless it is such a total.'),
  atStart: nullable(
    quantityValueSchema,
    'What was `achieved` when the plan or the period started. Null if there was no figure.',
  ),
  achieved: nullable(
    quantityValueSchema,
    'The latest figure, or the one at the end of the period or of this version of the plan. `SAVED`, `TAKING_PART` and `KEPT` are `saved`, `participants` and `kept` of `results`. Null if there is none.',
  ),
  baseline: nullable(
    quantityValueSchema,
    'What was `achieved` when the plan started, or else the first reported figure if `isLowerBetter`. Null if there was no figure.',
  ),
  expected: described(
    quantityValueSchema,
    'Where `achieved` would be on a straight line from `baseline` to the goal. For a figure that is reported at intervals, it applies to the end of the last interval.',
  ),
  standing: described(standingSchema, 'How `achieved` compares with the goal and with `expected`.'),
  first: nullable(
    quantityValueSchema,
    'What was `reached` when the plan or the period started. Null if there was no figure.',
  ),
  reached: nullable(
    quantityValueSchema,
    'Like `achieved`, but always by what had been recorded by then. `TAKING_PART` and `KEPT` count obligations that were met, even late. Null if there is none.',
  ),
});
type TargetResult = Static<typeof targetResultShape>;

class TargetsArgs extends ReportPeriodArgs {
  @OptionalArg(Int, 'The version of the plan. Absent for the latest, or the latest before the end of the period.')
  @IsInt({ message: 'must be a whole number' })
  @Min(1, { message: 'must be 1 or more' })
  version?: number | null;

  @OptionalArg(Boolean, byQuarterDescription)
  byQuarter?: boolean | null;

  @OptionalArg(Boolean, onlyWholeSumsDescription)
  onlyWholeSums?: boolean | null;
}

type TargetFigures = Awaited<ReturnType<typeof coarseFiguresAt>>;

/** Takes the figures that people report from those that were counted by another moment. */
const withEnteredFigures = (figures: TargetFigures, cluster: ClusterDocument, asOf: Instant): TargetFigures => ({
  ...figures,
  achieved: (target) =>
    target.indicator ? figures.achieved(target) : { value: findEnteredFigure(cluster, target.name, asOf) },
});

function measureTarget(
  target: Static<typeof targetSchema>,
  { baselines, atStart, atEnd }: Record<'baselines' | 'atStart' | 'atEnd', TargetFigures>,
) {
  const { value: reached, ...basis } = atEnd.reached(target);
  const baseline = baselines.achieved(target);
  const start = atStart.achieved(target);
  const hasFewerFirms = (basis.firms ?? 0) < (baseline.firms ?? 0);
  return {
    ...target,
    ...basis,
    reached,
    first: atStart.reached(target).value,
    baseline: baseline.value,
    atStart: start.value,
    firmsAtStart: start.firms ?? null,
    membersAtStart: start.members ?? null,
    isIncomplete: Boolean(basis.isIncomplete) || hasFewerFirms,
    achieved: atEnd.achieved(target).value,
  };
}

export const targetResults = defineField(clusterShape, 'targets', {
  description: `The targets of its plan with the figures so far, most of them computed from the log. Members can’t choose a period, and get savings and obligations kept rounded down. Their saving has the finished quarters, and is left out or withheld as in \`groupResults\`. With \`byQuarter\`, the role PROGRAMME gets the figures at the end of finished quarters, with the savings and commitments of its \`quarters\`. Null for others who may not see totals.`,
  type: [targetResultShape],
  nullable: true,
  args: TargetsArgs,
  cost: 2_000,
  // `facts` holds what `indicators` and `ties` read. `history` says when a joint action changed its cluster.
  waitsFor: [facts, directory, history, ...jointActions.waitsFor],
  async answer(viewer, { id, version, byQuarter, onlyWholeSums, ...period }, models): Promise<TargetResult[] | null> {
    const isMember = !viewer.seesTotals && (await viewer.ownEnterprises()).length > 0;
    const isAgency = seesOnlyQuarters(viewer) && byQuarter === true;
    const isFollower = viewer.seesTotals || isAgency;
    if (!isFollower && !isMember) return null;
    // Members can't choose a period. The figures at two close moments would reveal what one member did in between.
    const { start, end, isAsRecorded } = chooseReportPeriod(isFollower ? period : {});
    const cluster = await requireCluster(id, models);
    const plan = findPlan(cluster, version, end);
    if (!plan) return [];
    const scope = await withoutWithheld(viewer, await findClusterScope(viewer, id, models), models);
    const loadFigures = isFollower
      ? visibleFiguresAt.bind(undefined, viewer, { onlyWholeSums })
      : coarseFiguresAt.bind(undefined, viewer);
    const loadAt = (at: Instant | undefined) => loadFigures(cluster, scope, models, { end: at, isAsRecorded });
    // Without an end and without a later plan, the figures are those of now.
    const until = end ?? findPlan(cluster, plan.version + 1)?.adoptedAt;
    const now = models.clock.now();
    const at = isAgency ? await lastQuarterEnd(models, until) : earliest(until ?? now, now);
    // The agency gets a reported baseline once the plan's first quarter is over.
    const baselineAt = isAgency ? earliest(plan.startsAt, at) : plan.startsAt;
    const baselines = withEnteredFigures(await loadAt(plan.startsAt), cluster, baselineAt);
    const atStart = start ? await loadAt(start) : baselines;
    const exclusiveEnd = isAgency ? at : !isAsRecorded && end;
    const figures = await loadAt(until);
    const countedUntil = exclusiveEnd ? lastCountedAt(exclusiveEnd, plan) : at;
    const atEnd = exclusiveEnd ? withEnteredFigures(figures, cluster, countedUntil) : figures;
    const { timeZone } = await requireAssociation(models);
    return plan.targets.map((target) => {
      const measured = measureTarget(target, { baselines, atStart, atEnd });
      const baseline = measured.baseline ?? findLateBaseline(cluster, target, countedUntil);
      return { ...measured, baseline, ...judgeTarget({ ...measured, baseline }, plan, { at, timeZone }) };
    });
  },
});

export const declines = defineField(clusterShape, 'declined', {
  description: `Why members declined its joint actions, and how often. ${nullIfHidden}`,
  type: [declineCountShape],
  nullable: true,
  cost: 300,
  waitsFor: targetResults.waitsFor,
  async answer(viewer, { id }, models): Promise<Participation['declined'] | null> {
    if (!viewer.seesTotals) return null;
    const scope = await findClusterScope(viewer, id, models);
    const { figure } = await models.indicators.participation(scope);
    return orderBy(figure.declined, ['count'], ['desc']);
  },
});

export const reportedFigures = defineField(clusterShape, 'figures', {
  description: `What people reported because the log can’t know it, such as jobs. ${nullIfHidden}`,
  type: [clusterFigureShape],
  nullable: true,
  waitsFor: [directory],
  answer: async ({ seesTotals }, { id }, models) => (seesTotals ? (await requireCluster(id, models)).figures : null),
});

export const stuckTasks = defineField('Query', 'stuck', {
  description:
    'The tasks of other people with a role that have no deadline or a past one, the longest wait first. Covers the 50 people who have had their roles longest. For people with a role.',
  type: [toDoShape],
  cost: 3_000,
  ...stuck,
});
