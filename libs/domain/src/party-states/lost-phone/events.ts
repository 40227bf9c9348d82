// The events of a telephone that was reported lost.
import { defineEvent, type EventOf } from '@jointly/kernel';
import { idSchema, personIdSchema } from '../../framework/schemas';

const report = { personId: personIdSchema, reportId: idSchema };

export const LostPhoneReported = defineEvent(
  'LostPhoneReported',
  'An officer reported that a person has lost their phone. Another person has to confirm it.',
  report,
);

export const LostPhoneConfirmed = defineEvent(
  'LostPhoneConfirmed',
  'Another person confirmed that a person has lost their phone. No codes are sent to their contacts any more. A day later, the two can hand out a new code.',
  report,
);

export const LostPhoneCancelled = defineEvent(
  'LostPhoneCancelled',
  'The report of a lost phone was cancelled. Its code is not valid, and codes are sent to the person’s contacts again.',
  report,
);
export type LostPhoneEvent = EventOf<typeof import('./events')>;
