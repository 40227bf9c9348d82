// Records who came to the trainings and visits of a cluster.
import { accept, newIdOf, optional, described, recordAs } from '@jointly/kernel';
import { evidenceSchema } from '../parts/evidence';
import { isPast } from '../parts/baseline';
import { idSchema, reasonSchema } from '../framework/schemas';
import { clusterCommand, isRecorded } from './commands';
import { plannersOnly } from './planning';
import { trainingFields } from './training';

/** The id of the training that this command records. */
export const newTrainingId = newIdOf('training');

const trainingIdField = { trainingId: described(idSchema, 'The training or visit.') };

export const RecordTraining = clusterCommand({
  type: 'RecordTraining',
  description: 'A coordinator, a development agent or the commission records a training or a visit, and who came.',
  fields: { ...trainingFields, evidence: described(evidenceSchema, 'The list that those who came signed.') },
  allowed: plannersOnly,
  rules: [isPast('heldAt')],
  decide: ({ id, data }) => accept({ type: 'TrainingRecorded', data: { ...data, trainingId: newTrainingId(id) } }),
});

export const CorrectTraining = clusterCommand({
  type: 'CorrectTraining',
  description: 'The record of a training or a visit is replaced by a correct one.',
  fields: {
    ...trainingIdField,
    ...trainingFields,
    evidence: optional(evidenceSchema, 'Another signed list. Absent if it stays the same.'),
  },
  allowed: plannersOnly,
  rules: [isRecorded('training'), isPast('heldAt')],
  decide: recordAs('TrainingCorrected'),
});

export const RemoveTraining = clusterCommand({
  type: 'RemoveTraining',
  description: 'The record of a training or a visit that did not take place is removed.',
  fields: { ...trainingIdField, reason: described(reasonSchema, 'Why it is wrong.') },
  allowed: plannersOnly,
  rules: [isRecorded('training')],
  decide: recordAs('TrainingRemoved'),
});
