// Records who sits in the bodies of a cluster, and what they decided.
import { accept, defineIdKind, described, recordAs } from '@jointly/kernel';
import { evidenceSchema } from '../../parts/evidence';
import { isPast } from '../../joint-action/baseline';
import { idSchema, reasonSchema } from '../../framework/schemas';
import { minutesFields, seatFields } from './events';
import { clusterCommand, correctionReason, correctsField, correctsRecorded, isRecorded } from '../commands';
import { plannersOnly } from '../plan/commands';
import { refusal } from '../refusals';
import type { ClusterEvent } from '../state';

export const SeatClusterBody = clusterCommand({
  type: 'SeatClusterBody',
  description:
    'The seats of a commission or a steering committee are filled. They replace the previous ones. One person is enough: it moves no money and gives no right, and earlier records stay in the log.',
  fields: seatFields,
  allowed: plannersOnly,
  decide: recordAs('ClusterBodySeated'),
});

/** The id of the minutes that this command records. */
export const newMinutesId = defineIdKind('minutes');

export const RecordClusterMinutes = clusterCommand({
  type: 'RecordClusterMinutes',
  description:
    'The minutes of a commission or a steering committee are recorded. One person is enough: it moves no money and gives no right, and earlier records stay in the log.',
  fields: { ...minutesFields, evidence: described(evidenceSchema, 'The signed minutes.'), ...correctsField },
  allowed: plannersOnly,
  rules: [
    isPast('heldAt'),
    correctsRecorded('minutes'),
    (_cluster, { data: { present = 0, invited = present } }) =>
      present > invited ? refusal('PART_ABOVE_WHOLE', { field: 'present' }) : undefined,
  ],
  decide: ({ id, data: { corrects, ...data } }) => {
    const recorded: ClusterEvent = { type: 'ClusterMinutesRecorded', data: { minutesId: newMinutesId(id), ...data } };
    if (!corrects) return accept(recorded);
    const voided = { clusterId: data.clusterId, minutesId: corrects, reason: correctionReason };
    return accept<ClusterEvent>({ type: 'ClusterMinutesVoided', data: voided }, recorded);
  },
});

export const VoidClusterMinutes = clusterCommand({
  type: 'VoidClusterMinutes',
  description:
    'Wrong minutes of a body are voided. One person is enough: it moves no money and gives no right, and earlier records stay in the log.',
  fields: {
    minutesId: described(idSchema, 'The minutes, by the id that they got when they were recorded.'),
    reason: described(reasonSchema, 'Why they are wrong.'),
  },
  allowed: plannersOnly,
  rules: [isRecorded('minutes')],
  decide: recordAs('ClusterMinutesVoided'),
});
