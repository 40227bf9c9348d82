// The trainings and visits of a cluster, as events store them.
import { Type } from '@sinclair/typebox';
import { defineEvent, optional, personal, described } from '@jointly/kernel';
import { evidenceAbout } from '../../parts/evidence';
import {
  enterpriseIdSchema,
  idSchema,
  instantSchema,
  nameSchema,
  personIdSchema,
  reasonSchema,
} from '../../framework/schemas';

const maxMembers = 300;
export const maxGuests = 100;

export const trainingFields = {
  topic: described(nameSchema, 'What it was about.'),
  place: described(nameSchema, 'The town or venue, as plain text.'),
  heldAt: described(instantSchema, 'The time at which the training or visit took place.'),
  activity: optional(nameSchema, 'The activity of the cluster’s plan that it belongs to, by its name.'),
  enterpriseIds: described(
    Type.Array(enterpriseIdSchema, { maxItems: maxMembers, uniqueItems: true, default: [] }),
    `The members that came, ${maxMembers} at most.`,
  ),
  guestIds: optional(
    Type.Array(personIdSchema, { maxItems: maxGuests, uniqueItems: true }),
    `Trainers and workers who came and speak for no member, ${maxGuests} at most.`,
  ),
  trainerId: optional(personIdSchema, 'Who led it, such as somebody who was trained before.'),
};

const recordFields = { clusterId: idSchema, trainingId: idSchema, ...trainingFields };
/** The signed attendance list as evidence. The link to the document is encrypted with the cluster's key. */
const signedList = evidenceAbout('clusterId');

export const TrainingRecorded = defineEvent(
  'TrainingRecorded',
  'Members of a cluster came to a training or a visit, and signed a list.',
  { ...recordFields, evidence: signedList },
);

export const TrainingCorrected = defineEvent(
  'TrainingCorrected',
  'The record of a training or a visit was corrected. It replaces the previous one.',
  { ...recordFields, evidence: optional(signedList, 'Absent if the signed list stays the same.') },
);

export const TrainingRemoved = defineEvent('TrainingRemoved', 'A wrong record of a training or a visit was removed.', {
  clusterId: idSchema,
  trainingId: idSchema,
  reason: personal(reasonSchema, 'clusterId'),
});
