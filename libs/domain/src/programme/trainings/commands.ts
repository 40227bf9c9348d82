// Records who came to the trainings and visits of a cluster.
import { defineIdKind, optional, described, recordAs, recordWithId, type PersonId } from '@jointly/kernel';
import { evidenceSchema } from '../../parts/evidence';
import { isPast } from '../../joint-action/baseline';
import { idSchema, reasonSchema } from '../../framework/schemas';
import { clusterCommand, isRecorded } from '../commands';
import { plannersOnly } from '../plan/commands';
import { definePeopleCheck } from '../people';
import { refusal } from '../refusals';
import { trainingFields } from './events';

/** The id of the training that this command records. */
export const newTrainingId = defineIdKind('training');

const trainingIdField = { trainingId: described(idSchema, 'The training or visit.') };

interface Attending {
  readonly enterpriseIds: readonly string[];
  readonly guestIds?: readonly PersonId[];
  readonly trainerId?: PersonId;
}

const { lookups, areKnown } = definePeopleCheck(({ guestIds = [], trainerId }: Attending) => [...guestIds, trainerId]);

const somebodyCame = (_cluster: unknown, { data: { enterpriseIds, guestIds = [] } }: { readonly data: Attending }) =>
  enterpriseIds.length + guestIds.length > 0 ? undefined : refusal('NOBODY_CAME');

export const RecordTraining = clusterCommand({
  type: 'RecordTraining',
  description:
    'A coordinator, a development agent or the commission records a training or a visit, and who came. One person is enough: it moves no money and gives no right, and earlier records stay in the log.',
  fields: { ...trainingFields, evidence: described(evidenceSchema, 'The list that those who came signed.') },
  allowed: plannersOnly,
  lookups,
  rules: [isPast('heldAt'), somebodyCame, areKnown],
  decide: recordWithId('TrainingRecorded', 'trainingId', newTrainingId),
});

export const CorrectTraining = clusterCommand({
  type: 'CorrectTraining',
  description:
    'The record of a training or a visit is replaced by a correct one. One person is enough: it moves no money and gives no right, and earlier records stay in the log.',
  fields: {
    ...trainingIdField,
    ...trainingFields,
    evidence: optional(evidenceSchema, 'Another signed list. Absent if it stays the same.'),
  },
  allowed: plannersOnly,
  lookups,
  rules: [isRecorded('training'), isPast('heldAt'), somebodyCame, areKnown],
  decide: recordAs('TrainingCorrected'),
});

export const RemoveTraining = clusterCommand({
  type: 'RemoveTraining',
  description:
    'The record of a training or a visit that did not take place is removed. One person is enough: it moves no money and gives no right, and earlier records stay in the log.',
  fields: { ...trainingIdField, reason: described(reasonSchema, 'Why it is wrong.') },
  allowed: plannersOnly,
  rules: [isRecorded('training')],
  decide: recordAs('TrainingRemoved'),
});
