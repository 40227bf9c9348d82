// Who would take part in what a cluster plans.
import { Type, type Static } from '@sinclair/typebox';
import { enterpriseIdSchema, nameSchema } from '@jointly/domain';
import { groupBy, nullable, described } from '@jointly/kernel';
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
    const { ready: all, plans } = await requireCluster(id, models);
    const planned = new Set(plans.at(-1)?.activities.map(({ name }) => name));
    const ready = all.filter(({ activity }) => planned.has(activity));
    const own = await viewer.ownEnterprises();
    const found = await models.directory.enterprisesById(ready.map(({ enterpriseId }) => enterpriseId));
    const members = new Set(found.flatMap(({ id, membership }) => (membership === 'MEMBER' ? id : [])));
    const visibleMembers = ready.filter(
      ({ enterpriseId: one }) => members.has(one) && (viewer.seesTotals || own.includes(one)),
    );
    return [...groupBy(visibleMembers, ({ activity }) => activity)].map(([activity, entries]) => {
      const ids = entries.map(({ enterpriseId }) => enterpriseId);
      return {
        activity,
        members: viewer.seesTotals ? ids.length : null,
        enterpriseIds: viewer.seesMembers ? ids : ids.filter((one) => own.includes(one)),
      };
    });
  },
});
