// Who would take part in what a cluster plans.
import { Type, type Static } from '@sinclair/typebox';
import { enterpriseIdSchema, nameSchema } from '@jointly/domain';
import { described, groupBy, idsOf, nullable } from '@jointly/kernel';
import { clusterShape, defineDocument, directory } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { requireCluster } from './cluster-actions';

const readinessShape = defineDocument('Readiness', 'Who would take part in an activity of a cluster’s plan.', {
  activity: described(nameSchema, 'The activity, by its name in the plan.'),
  members: nullable(Type.Integer(), 'How many would. Null if the viewer may not see totals of all members.'),
  enterpriseIds: described(
    Type.Array(enterpriseIdSchema),
    'All for coordinators and treasurers; for others, their own.',
  ),
});

/**
 * Who would take part in each activity of the latest plan. Members see only their own enterprises. Enterprises that
 * left the association are left out.
 */
export const readiness = defineField(clusterShape, 'readiness', {
  description: 'Who would take part in the activities of its plan, before anything binds them.',
  type: [readinessShape],
  cost: 100,
  waitsFor: [directory],
  async answer(viewer, { id }, models): Promise<Static<typeof readinessShape>[]> {
    const cluster = await requireCluster(id, models);
    const plannedActivities = new Set(cluster.plans.at(-1)?.activities.map(({ name }) => name));
    const answers = cluster.ready.filter(({ activity }) => plannedActivities.has(activity));
    const ownEnterprises = await viewer.ownEnterprises();
    const enterprises = await models.directory.enterprisesById(answers.map(({ enterpriseId }) => enterpriseId));
    const memberIds = new Set(idsOf(enterprises.filter(({ membership }) => membership === 'MEMBER')));
    const visibleAnswers = answers
      .filter(({ enterpriseId }) => memberIds.has(enterpriseId))
      .filter(({ enterpriseId }) => viewer.seesTotals || ownEnterprises.includes(enterpriseId));
    const answersByActivity = groupBy(visibleAnswers, ({ activity }) => activity);
    return [...answersByActivity].map(([activity, entries]) => {
      const ids = entries.map(({ enterpriseId }) => enterpriseId);
      return {
        activity,
        members: viewer.seesTotals ? ids.length : null,
        enterpriseIds: viewer.seesMembers ? ids : ids.filter((enterpriseId) => ownEnterprises.includes(enterpriseId)),
      };
    });
  },
});
