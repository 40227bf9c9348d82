// The events of the "rhythm", which is the schedule by which the rounds of a supply agreement open automatically. When
// its time comes, a round first falls due. It then either gets a number and opens, or is dropped.
import { Type } from '@sinclair/typebox';
import { defineEvent, described, enumSchema, optional, type EventOf } from '@jointly/kernel';
import { clusterIdSchema, idSchema, instantSchema, integerBetween, nameSchema } from '../../../framework/schemas';

export const rhythmFields = {
  closesAt: described(
    instantSchema,
    'The first deadline for baskets. Later ones have its weekday and its time of day in the association’s time zone.',
  ),
  everyWeeks: described(integerBetween(1, 12), 'The weeks from one deadline to the next.'),
  daysOpen: described(
    integerBetween(1, 84),
    'How many days before its deadline a round opens. At most the days from one deadline to the next.',
  ),
  deliveryAt: optional(
    instantSchema,
    'When the goods for the first deadline are expected. Later deliveries have its weekday and its time of day.',
  ),
  clusterId: optional(clusterIdSchema, 'The cluster of the agreement’s first round. Later rounds follow the last one.'),
  pickUp: optional(
    nameSchema,
    'Where members collect in the agreement’s first round. Later rounds follow the last one.',
  ),
};

const ofDate = { agreementId: idSchema, closesAt: instantSchema };

export const RoundRhythmSet = defineEvent(
  'RoundRhythmSet',
  'The rounds of a supply agreement were set to open by themselves, or their rhythm was changed.',
  { agreementId: idSchema, ...rhythmFields, timeZone: Type.String({ minLength: 1, maxLength: 64 }) },
);

export const RoundRhythmStopped = defineEvent(
  'RoundRhythmStopped',
  'The rounds of a supply agreement no longer open by themselves.',
  { agreementId: idSchema },
);

export const RoundDateSkipped = defineEvent(
  'RoundDateSkipped',
  'No round is to open by itself in the week of this deadline.',
  ofDate,
);

export const RoundDateRestored = defineEvent('RoundDateRestored', 'The skip of a week was taken back.', ofDate);

export const RoundFellDue = defineEvent('RoundFellDue', 'The time came to open the round with this deadline.', {
  ...ofDate,
  deliveryAt: optional(instantSchema),
});

export const DueRoundNumbered = defineEvent('DueRoundNumbered', 'A round that fell due got its number, and opens.', {
  ...ofDate,
  number: integerBetween(1, 1_000_000),
  clusterId: clusterIdSchema,
  deliveryAt: optional(instantSchema),
  pickUp: optional(nameSchema),
});

export const DueRoundDropped = defineEvent('DueRoundDropped', 'A round that fell due does not open.', {
  ...ofDate,
  ground: enumSchema('DroppedRoundGround', 'Why a round does not open by itself.', {
    WEEK_HAS_ROUND: 'Its week has a round already.',
    TOO_LATE: 'Its deadline passed while the server was not running.',
  }),
});

export type RhythmEvent = EventOf<typeof import('./events')>;
