// Records where a cluster stands, what it plans, and figures that the log can’t know.
import { accept, newIdOf, optional, described, recordAs } from '@jointly/kernel';
import { requiresRole } from '../authority';
import { evidenceSchema } from '../parts/evidence';
import { isPast } from '../parts/baseline';
import { idSchema, instantSchema, reasonSchema } from '../framework/schemas';
import { clusterCommand, isRecorded } from './commands';
import { figureFields, planFields, studyFields } from './plan';

export const requiresPlanner = requiresRole('COORDINATOR', 'CDA', 'COMMISSION');
export const plannersOnly = [requiresPlanner];

export const RecordClusterStudy = clusterCommand({
  type: 'RecordClusterStudy',
  description:
    'A coordinator, a development agent or the commission records where a cluster stands. It replaces the previous study.',
  fields: { ...studyFields, evidence: described(evidenceSchema, 'The study.') },
  allowed: plannersOnly,
  decide: recordAs('ClusterStudied'),
});

export const AdoptClusterPlan = clusterCommand({
  type: 'AdoptClusterPlan',
  description:
    'A coordinator, a development agent or the commission records the plan that a cluster has adopted. It replaces the previous version, which can still be read.',
  fields: {
    ...planFields,
    startsAt: optional(instantSchema, 'Targets begin with their figures at this time. Absent for now.'),
  },
  allowed: plannersOnly,
  decide: ({ occurredAt, data }, { plans }) =>
    accept({ type: 'ClusterPlanAdopted', data: { startsAt: occurredAt, ...data, version: plans + 1 } }),
});

/** The id of the figure that this command reports. */
export const newFigureId = newIdOf('figure');

export const ReportClusterFigure = clusterCommand({
  type: 'ReportClusterFigure',
  description:
    'A coordinator, a development agent or the commission reports a figure that the log can’t know, such as jobs.',
  fields: {
    ...figureFields,
    method: described(reasonSchema, 'How it was found, such as a survey of all workshops.'),
    evidence: described(evidenceSchema, 'The source.'),
  },
  allowed: plannersOnly,
  rules: [isPast('countedAt')],
  decide: ({ id, data }) => accept({ type: 'ClusterFigureReported', data: { ...data, figureId: newFigureId(id) } }),
});

export const VoidClusterFigure = clusterCommand({
  type: 'VoidClusterFigure',
  description: 'A wrong figure is voided. The one before it applies again.',
  fields: { figureId: described(idSchema, 'The figure.'), reason: described(reasonSchema, 'Why it is wrong.') },
  allowed: plannersOnly,
  rules: [isRecorded('figure')],
  decide: recordAs('ClusterFigureVoided'),
});
