// Records where a cluster stands, what it plans, and figures that the log can’t know.
import { accept, defineIdKind, optional, described, recordAs, type PersonId, type Policy } from '@jointly/kernel';
import { requiresRole, type AssociationLookups } from '../../authority';
import { evidenceSchema } from '../../parts/evidence';
import { isPast } from '../../joint-action/baseline';
import { noSuch } from '../../framework/refusals';
import { idSchema, instantSchema, reasonSchema } from '../../framework/schemas';
import { clusterCommand, correctionReason, correctsField, correctsRecorded, isRecorded } from '../commands';
import { definePeopleCheck, type PeopleLookups } from '../people';
import { activityStatusSchema, figureFields, planFields, readinessFields } from './events';
import type { Cluster, ClusterEvent } from '../state';
import { studyFields } from './study';

export const plannerRoles = ['COORDINATOR', 'CDA', 'COMMISSION'] as const;
export const requiresPlanner = requiresRole(...plannerRoles);
export const plannersOnly = [requiresPlanner];

export const RecordClusterStudy = clusterCommand({
  type: 'RecordClusterStudy',
  description:
    'A coordinator, a development agent or the commission records where a cluster stands. It replaces the previous study. One person is enough: it moves no money and gives no right, and earlier records stay in the log.',
  fields: { ...studyFields, evidence: described(evidenceSchema, 'The document with the findings of the study.') },
  allowed: plannersOnly,
  decide: recordAs('ClusterStudied'),
});

const reportersCheck = definePeopleCheck(
  ({ targets = [] }: { readonly targets?: readonly { readonly reporterId?: PersonId }[] }) =>
    targets.map(({ reporterId }) => reporterId),
);

export const AdoptClusterPlan = clusterCommand({
  type: 'AdoptClusterPlan',
  description:
    'A coordinator, a development agent or the commission records the plan that a cluster has adopted. It replaces the previous version, which can still be read. One person is enough: it moves no money and gives no right, and earlier records stay in the log.',
  fields: {
    ...planFields,
    startsAt: optional(instantSchema, 'Targets begin with their figures at this time. Absent for now.'),
  },
  allowed: plannersOnly,
  lookups: reportersCheck.lookups,
  rules: [reportersCheck.areKnown],
  decide: ({ occurredAt, data }, { plans }, _known: PeopleLookups) =>
    accept({ type: 'ClusterPlanAdopted', data: { startsAt: occurredAt, ...data, version: plans + 1 } }),
});

export const isPlannedActivity = (
  { activities }: Cluster,
  { data }: { readonly data: { readonly activity: string } },
) => (activities.includes(data.activity) ? undefined : noSuch('activity', 'activity'));

export const MarkClusterActivity = clusterCommand({
  type: 'MarkClusterActivity',
  description:
    'A coordinator, a development agent or the commission marks an activity of the plan as done, dropped or open again. The mark also applies to the activity of this name in later versions of the plan. One person is enough: it moves no money and gives no right, and earlier records stay in the log.',
  fields: {
    ...readinessFields,
    status: described(activityStatusSchema, 'What became of it. Send the same status again to correct its time.'),
    happenedAt: optional(instantSchema, 'Since when it has had this status. Absent for now.'),
  },
  allowed: plannersOnly,
  rules: [isPlannedActivity, isPast('happenedAt')],
  decide: ({ occurredAt, data }) =>
    accept({ type: 'ClusterActivityMarked', data: { happenedAt: occurredAt, ...data } }),
});

/** The id of the figure that this command reports. */
export const newFigureId = defineIdKind('figure');

/**
 * Allows planners, and the person whom the plan names as the reporter of the target with this `name`. That person needs
 * no role, but can't correct an earlier figure.
 */
const isReporterOrPlanner: Policy<
  { readonly name: string; readonly corrects?: string },
  unknown,
  AssociationLookups
> = (command, state, known) => {
  const actorsTargets = (state as Partial<Cluster>).reporters?.filter(({ reporterId }) => reporterId === command.actor);
  const isCorrection = Boolean(command.data.corrects);
  const reportsOwnTarget = !isCorrection && actorsTargets?.some(({ name }) => name === command.data.name);
  return reportsOwnTarget ? undefined : requiresPlanner(command, state, known);
};

export const ReportClusterFigure = clusterCommand({
  type: 'ReportClusterFigure',
  description:
    'A coordinator, a development agent, the commission or the person whom the plan names reports a figure that the log can’t know, such as jobs. One person is enough: it moves no money and gives no right, and earlier records stay in the log.',
  fields: {
    ...figureFields,
    method: described(reasonSchema, 'How it was found, such as a survey of all workshops.'),
    evidence: described(evidenceSchema, 'The source.'),
    ...correctsField,
  },
  allowed: [isReporterOrPlanner],
  rules: [isPast('countedAt'), correctsRecorded('figure')],
  decide: ({ id, data: { corrects, ...data } }) => {
    const reported: ClusterEvent = { type: 'ClusterFigureReported', data: { figureId: newFigureId(id), ...data } };
    if (!corrects) return accept(reported);
    const voided = { clusterId: data.clusterId, figureId: corrects, reason: correctionReason };
    return accept<ClusterEvent>({ type: 'ClusterFigureVoided', data: voided }, reported);
  },
});

export const VoidClusterFigure = clusterCommand({
  type: 'VoidClusterFigure',
  description:
    'A wrong figure is voided. The one before it applies again. One person is enough: it moves no money and gives no right, and earlier records stay in the log.',
  fields: {
    figureId: described(idSchema, 'The figure, by the id that it got when it was reported.'),
    reason: described(reasonSchema, 'Why it is wrong.'),
  },
  allowed: plannersOnly,
  rules: [isRecorded('figure')],
  decide: recordAs('ClusterFigureVoided'),
});
