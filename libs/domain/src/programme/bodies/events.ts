// The commission and the steering committee of a cluster, as events store them.
import { Type, type TSchema } from '@sinclair/typebox';
import { defineEvent, named, optional, personal, described, enumSchema } from '@jointly/kernel';
import { evidenceAbout } from '../../parts/evidence';
import { stakeholderSchema } from '../../parts/stakeholder';
import {
  idSchema,
  instantSchema,
  integerBetween,
  nameSchema,
  reasonSchema,
  objectSchema,
} from '../../framework/schemas';

const clusterBodySchema = enumSchema('ClusterBody', 'A body that guides a cluster.', {
  COMMISSION: 'People from the cluster, who agree on its plan and on joint actions.',
  STEERING_COMMITTEE: 'Institutions that support it, who decide on its direction.',
});

const whichBody = described(clusterBodySchema, 'Which of the cluster’s governing groups it concerns.');

/**
 * Builds the fields for the seats of a body. The schema of a name is a parameter, because names are plain text in
 * commands and encrypted in events.
 */
export const seatsWith = <Name extends TSchema>(name: Name) => ({
  body: whichBody,
  seats: described(
    Type.Array(
      named(
        'ClusterSeat',
        'A seat in a body of a cluster.',
        objectSchema({
          stakeholder: described(stakeholderSchema, 'The group of stakeholders that the seat represents.'),
          name: described(name, 'The person or institution that has it.'),
        }),
      ),
      { maxItems: 50, default: [] },
    ),
    'All its seats. Empty if it was dissolved.',
  ),
});
export const seatFields = seatsWith(nameSchema);

/** Builds the fields of minutes. `text` is the schema of the decisions: plain in commands, and encrypted in events. */
export const minutesWith = <Text extends TSchema>(text: Text) => ({
  body: whichBody,
  heldAt: described(instantSchema, 'When it met.'),
  decided: described(text, 'The decisions of the meeting, as plain text.'),
  present: optional(integerBetween(0, 10_000), 'How many people came. Absent if they were not counted.'),
  invited: optional(integerBetween(1, 10_000), 'How many people were invited, such as one for each seat.'),
});
export const minutesFields = minutesWith(reasonSchema);

const minutesIds = { clusterId: idSchema, minutesId: idSchema };

export const ClusterBodySeated = defineEvent(
  'ClusterBodySeated',
  'The seats of a commission or a steering committee were filled. They replace the previous ones.',
  { clusterId: idSchema, ...seatsWith(personal(nameSchema, 'clusterId')) },
);

export const ClusterMinutesRecorded = defineEvent(
  'ClusterMinutesRecorded',
  'A commission or a steering committee met, and its minutes were recorded.',
  { ...minutesIds, ...minutesWith(personal(reasonSchema, 'clusterId')), evidence: evidenceAbout('clusterId') },
);

export const ClusterMinutesVoided = defineEvent('ClusterMinutesVoided', 'Wrong minutes were voided.', {
  ...minutesIds,
  reason: personal(reasonSchema, 'clusterId'),
});
