// Events about uses that are over: entered from a logbook, confirmed by it, disputed or withdrawn.
import { Type } from '@sinclair/typebox';
import { defineEvent, optional, personal } from '@jointly/kernel';
import { consentSchema } from '../../../parts/evidence';
import {
  dayCountSchema,
  idSchema,
  objectSchema,
  optionalFlag,
  personIdSchema,
  reasonSchema,
} from '../../../framework/schemas';
import { billingChoices, bookingIdFields, piecesField, readingSchema, slotSchema } from './schemas';

const reason = personal(reasonSchema, 'enterpriseId');
const reading = objectSchema({ readingId: idSchema, value: readingSchema });

export const UseEntered = defineEvent(
  'UseEntered',
  'A past use without a booking was entered from the logbook. It is kept like a booking, and its bill follows.',
  {
    ...bookingIdFields,
    ...slotSchema.properties,
    ...piecesField,
    /** Whether the enterprise was a member when the use was entered. This decides which price it pays. */
    member: Type.Boolean(),
    /** The meter at the start and at the end, if the logbook has it. */
    readings: optional(objectSchema({ first: reading, last: reading })),
    paymentDueDays: dayCountSchema,
    isInvoicedMonthly: billingChoices.isInvoicedMonthly,
    /** The wrong use that was withdrawn for this one. */
    corrects: optional(idSchema),
    /** The enterprise's delegates that the asset's state does not have yet. They may decide nothing about this use. */
    otherDelegateIds: optional(Type.Array(personIdSchema, { minItems: 1 })),
  },
);

export const UseConfirmed = defineEvent(
  'UseConfirmed',
  'The logbook confirmed a use that counted as booked, without a hand-over. Its bill stays.',
  { ...bookingIdFields, ...slotSchema.properties, readings: UseEntered.schema.properties.readings },
);

export const UseWithdrawn = defineEvent(
  'UseWithdrawn',
  'A use did not take place as recorded. It costs nothing, its readings no longer count, and its time is free.',
  {
    ...bookingIdFields,
    reason: optional(reason),
    isReplaced: optionalFlag('Set for a missed or open booking whose place a use from the logbook takes.'),
  },
);

export const UseDisputed = defineEvent('UseDisputed', 'An enterprise said that the record of its use is wrong.', {
  ...bookingIdFields,
  reason: optional(reason),
  consent: consentSchema,
});

export const UseUpheld = defineEvent('UseUpheld', 'A disputed use was checked, and its record stays.', {
  ...bookingIdFields,
  reason,
});
