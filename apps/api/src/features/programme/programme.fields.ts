// The targets of a cluster's plan, with the figures so far.
import { ArgsType, Int } from '@nestjs/graphql';
import type { Static } from '@sinclair/typebox';
import { IsInt, Min } from 'class-validator';
import { mapAsync, orderBy } from 'es-toolkit';
import { declineCountShape, type Participation } from '@jointly/indicators';
import { targetSchema } from '@jointly/domain';
import { nullable, quantityValueSchema } from '@jointly/kernel';
import { clusterFigureShape, clusterShape, defineDocument, directory, facts } from '@jointly/read-models';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { defineField } from '../../core/fields/define-field';
import { jointActions } from '../joint-actions/joint-action.fields';
import { stuck } from '../joint-actions/stuck.queries';
import { toDoShape } from '../joint-actions/to-do.queries';
import { figuresAt } from './figures';
import { nullIfHidden, SomePeriodArgs } from './period.args';
import { requireCluster, findClusterScope } from './cluster-actions';

const targetResultShape = defineDocument('TargetResult', 'A target beside the figures so far.', {
  ...targetSchema.properties,
  first: nullable(quantityValueSchema, 'The figure when the plan started. Null if there was none.'),
  reached: nullable(
    quantityValueSchema,
    'The latest figure or, in an earlier version of the plan, the one when it was replaced. Null if there is none.',
  ),
});
type TargetResult = Static<typeof targetResultShape>;

@ArgsType()
class TargetsArgs extends SomePeriodArgs {
  @OptionalArg(Int, 'The version of the plan. Absent for the latest, or the latest before the end of the period.')
  @IsInt({ message: 'must be a whole number' })
  @Min(1, { message: 'must be 1 or more' })
  version?: number | null;
}

export const targetResults = defineField(clusterShape, 'targets', {
  description: `The targets of its plan with the figures so far, most of them computed from the log. ${nullIfHidden}`,
  type: [targetResultShape],
  nullable: true,
  args: TargetsArgs,
  cost: 2_000,
  // `facts` holds what `indicators` and `ties` read.
  waitsFor: [facts, directory, ...jointActions.waitsFor],
  async answer(viewer, { id, version, start, end }, models): Promise<TargetResult[] | null> {
    if (!viewer.seesTotals) return null;
    const cluster = await requireCluster(id, models);
    // The requested version of the plan, or the latest one that was adopted before the end of the period.
    const planIndex = cluster.plans.findLastIndex((one) =>
      version ? one.version === version : !end || one.adoptedAt < end,
    );
    const plan = cluster.plans[planIndex];
    if (!plan) return [];
    const scope = await findClusterScope(viewer, id, models);
    const until = end ?? cluster.plans[planIndex + 1]?.adoptedAt;
    const [figureAtStart, latestFigure] = await mapAsync([start ?? plan.startsAt, until], (asOf) =>
      figuresAt(cluster, scope, models, asOf),
    );
    return plan.targets.map((target) => ({ ...target, first: figureAtStart!(target), reached: latestFigure!(target) }));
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
