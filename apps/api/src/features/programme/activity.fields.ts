// What became of the activities of a cluster's plan, and which of them are due.
import { Type } from '@sinclair/typebox';
import { activityStatusSchema, instantSchema, nameSchema } from '@jointly/domain';
import { daysAfter, described, earliest, nullable, optional, type Instant } from '@jointly/kernel';
import { clusterShape, defineDocument, directory, sealedText } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { requireCluster } from './cluster-actions';
import { findPlan, PlanArgs } from './plan.args';

const daysOfNotice = 14;

const activityShape = defineDocument('ActivityProgress', 'An activity of a cluster’s plan, with what became of it.', {
  name: described(nameSchema, 'What is done.'),
  responsible: optional(sealedText, 'Who is responsible. Null if the plan names nobody.'),
  dueAt: described(instantSchema, 'Its deadline, or else the end of the plan. It is exclusive.'),
  status: described(activityStatusSchema, 'What became of it.'),
  statusChangedAt: nullable(instantSchema, 'Since when it has had this status. Null if it was never marked.'),
  isDue: described(Type.Boolean(), `Whether it is open, and its deadline is past or within ${daysOfNotice} days.`),
  isOverdue: described(Type.Boolean(), 'Whether it is open, and its deadline is past.'),
});

export const activities = defineField(clusterShape, 'activities', {
  description: 'The activities of its plan, with what became of them. Everybody in the association may see them.',
  type: [activityShape],
  args: PlanArgs,
  waitsFor: [directory],
  async answer(_viewer, { id, version, periodEndsAt: end }, models) {
    const cluster = await requireCluster(id, models);
    const isBeforeEnd = (at: Instant) => !end || at < end;
    const plan = findPlan(cluster, version, end);
    if (!plan) return [];
    const now = models.clock.now();
    const asOf = earliest(end ?? now, now);
    return plan.activities.map(({ name, responsible, dueAt = plan.endsAt }) => {
      const mark = cluster.activityMarks?.findLast(
        ({ activity, happenedAt }) => activity === name && isBeforeEnd(happenedAt),
      );
      const status = mark?.status ?? 'OPEN';
      const isDue = status === 'OPEN' && dueAt <= daysAfter(asOf, daysOfNotice);
      const isOverdue = isDue && dueAt <= asOf;
      return { name, responsible, dueAt, status, statusChangedAt: mark?.happenedAt ?? null, isDue, isOverdue };
    });
  },
});
