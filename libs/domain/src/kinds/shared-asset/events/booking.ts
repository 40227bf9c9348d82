// Events about bookings, from the request until the asset is handed over.
import { Type } from '@sinclair/typebox';
import { defineEvent, defineInertEvent, named, optional, personal, described } from '@jointly/kernel';
import { consentSchema } from '../../../parts/evidence';
import {
  amountSchema,
  dayCountSchema,
  enterpriseIdSchema,
  idSchema,
  instantSchema,
  integerBetween,
  listSchema,
  nameSchema,
  oneOfSchema,
  personIdSchema,
  positiveIntegerSchema,
  reasonSchema,
  objectSchema,
  refusalCodeSchema,
} from '../../../framework/schemas';
import {
  accessRulesSchema,
  occurrenceLimit,
  bookingIdFields,
  recurrenceFields,
  rulesVersionSchema,
  slotSchema,
  billingChoices,
  piecesField,
} from './schemas';
import { confirmedBySchema, displacementCauseSchema } from './enums';

/** The fields that the event of a request and the read model of a booking have in common. */
export const bookingFields = {
  ...slotSchema.properties,
  ...piecesField,
  member: described(
    Type.Boolean(),
    'Whether the enterprise was a member at that time, which decides which price it pays.',
  ),
  cutOffAt: described(instantSchema, 'Until when it can be released without a fee and without effect on reliability.'),
  graceEndsAt: optional(
    instantSchema,
    'Until when a booking that was made after its cut-off can be taken back without a fee, unless its use has begun.',
  ),
  noShowAt: described(instantSchema, 'When the booking becomes a no-show if the asset was not handed over.'),
  purpose: optional(personal(nameSchema, 'enterpriseId'), 'The purpose. Null if none was given or it was erased.'),
  ...billingChoices,
};

const reason = personal(reasonSchema, 'enterpriseId');

/** The pattern matches a day, an ISO week or a month: 2026-11-25, 2026-W48 or 2026-11. */
const quotaPeriod = Type.String({ pattern: '^\\d{4}-(\\d\\d-\\d\\d|W\\d\\d|\\d\\d)$' });

/**
 * Values that are fixed when a time or a place on the waiting list is requested. Later changes of the rules do not
 * affect them.
 */
const requestTerms = {
  ...bookingIdFields,
  ...bookingFields,
  /** The quota period of the start in the asset's time zone: 2026-11-25, 2026-W48 or 2026-11. */
  quotaPeriod: optional(quotaPeriod),
  /** The booked minutes in each quota period. Absent if all of them fall in `quotaPeriod`. */
  quotaParts: optional(Type.Array(objectSchema({ period: quotaPeriod, minutes: positiveIntegerSchema }))),
  rulesVersion: rulesVersionSchema,
  /** How a late release and a late return will count, by the rules at this time. */
  lateReleaseOutcome: accessRulesSchema.properties.lateReleaseOutcome,
  returnGraceHours: accessRulesSchema.properties.returnGraceHours,
  /** The cost as booked, by the tariff at this time: 0 if use is free, null if it depends on the actual use. */
  expectedCharge: Type.Union([amountSchema, Type.Null()]),
  /** The days from a bill to its due date, by the association's rules at this time. */
  paymentDueDays: dayCountSchema,
  /** A use of this value or more has the weight 1 for reliability, by the association's rules at this time. */
  reference: amountSchema,
  consent: consentSchema,
};

/** The series that a booking belongs to, and the booking that it replaces. */
export const bookingLinks = {
  seriesId: optional(idSchema, 'The series that it belongs to.'),
  insteadOf: optional(idSchema, 'The booking that it replaces, which was displaced or changed.'),
};

export const BookingRequested = defineEvent(
  'BookingRequested',
  'An enterprise requested the asset from start to end. Nobody else can have its pieces in that time.',
  {
    ...requestTerms,
    /** The time at which the request lapses unless it is approved. Absent if no approval is needed. */
    decideBy: optional(instantSchema),
    ...bookingLinks,
  },
);

export const BookingHeld = defineEvent(
  'BookingHeld',
  'The slot is held for the enterprise until it confirms or the hold expires.',
  { ...bookingIdFields, expiresAt: instantSchema },
);

export const BookingConfirmed = defineEvent(
  'BookingConfirmed',
  'The booking was confirmed. The enterprise has to use it or release it.',
  {
    ...bookingIdFields,
    by: confirmedBySchema,
    /** Present if the enterprise confirmed it. */
    consent: optional(consentSchema),
  },
);

export const BookingExtended = defineEvent('BookingExtended', 'A confirmed or running booking got a later end.', {
  ...bookingIdFields,
  end: instantSchema,
  /** This field and the next two have the values for the whole extended booking, as in BookingRequested. */
  expectedCharge: requestTerms.expectedCharge,
  quotaPeriod: requestTerms.quotaPeriod,
  quotaParts: requestTerms.quotaParts,
  /** The id of the enterprise's next booking, if this use takes over its time. That booking ends without a fee. */
  joins: optional(idSchema),
  /** Present if the enterprise asked for it. */
  consent: optional(consentSchema),
});

export const BookingDeclined = defineEvent('BookingDeclined', 'A booking was declined. Its slot is free again.', {
  ...bookingIdFields,
  reason,
});

export const BookingLapsed = defineEvent(
  'BookingLapsed',
  'A hold expired, nobody decided on a request in time, or the enterprise may not book any more. The slot is free again.',
  { ...bookingIdFields, cause: oneOfSchema(['HOLD_EXPIRED', 'NOT_DECIDED', 'MAY_NOT_BOOK']) },
);

export const ReleaseCutOffPassed = defineEvent(
  'ReleaseCutOffPassed',
  'The cut-off of a booking passed. A release is now a late one.',
  bookingIdFields,
);

export const BookingReleased = defineEvent(
  'BookingReleased',
  'The enterprise released its booking. The slot is free again.',
  {
    ...bookingIdFields,
    late: Type.Boolean(),
    /** When the enterprise cancelled, if an officer recorded that later from its signed paper. */
    askedAt: optional(instantSchema),
    /** The part of its time and pieces that the enterprise keeps, with another booking. Only the rest counts as released. */
    kept: optional(objectSchema({ ...slotSchema.properties, ...piecesField })),
    /** The series with which it was released. `SeriesReleased` has the reason and the consent. */
    seriesId: optional(idSchema),
    reason: optional(reason),
    consent: optional(consentSchema),
  },
);

export const SeriesReleased = defineInertEvent(
  'SeriesReleased',
  'An enterprise released the future bookings of a series. A BookingReleased follows for each.',
  {
    assetId: idSchema,
    seriesId: idSchema,
    enterpriseId: enterpriseIdSchema,
    released: integerBetween(1, occurrenceLimit),
    reason: optional(reason),
    consent: consentSchema,
  },
);

export const BookingMissed = defineEvent(
  'BookingMissed',
  'The asset was not handed over in time, so the booking is a no-show. The rest of the slot is free.',
  bookingIdFields,
);

export const BookingExcused = defineEvent(
  'BookingExcused',
  'A no-show or a late release was excused. It stays on record but has no effect on reliability.',
  { ...bookingIdFields, reason },
);

export const displacementFields = {
  cause: displacementCauseSchema,
  causeId: optional(idSchema, 'The downtime, the maintenance, or the booking whose asset was not returned in time.'),
  alternatives: described(listSchema(slotSchema, 5), 'Slots of the same length that were free at that time.'),
};

export const BookingDisplaced = defineEvent(
  'BookingDisplaced',
  'The asset is not available for a booking after all. The enterprise is told and offered other slots, and its reliability is not affected.',
  {
    ...bookingIdFields,
    ...displacementFields,
  },
);

const skippedOccurrenceSchema = named(
  'SkippedOccurrence',
  'An occurrence of a series that was not available.',
  objectSchema({
    ...slotSchema.properties,
    code: described(refusalCodeSchema, 'The refusal that a single booking of this slot would get.'),
  }),
);

export const RecurringBookingRequested = defineInertEvent(
  'RecurringBookingRequested',
  'An enterprise requested a series of bookings. A BookingRequested follows for each that was available.',
  {
    assetId: idSchema,
    seriesId: idSchema,
    enterpriseId: enterpriseIdSchema,
    ...recurrenceFields,
    timeZone: described(
      Type.String({ minLength: 1, maxLength: 64 }),
      'The IANA time zone in which the local time stays the same.',
    ),
    first: slotSchema,
    booked: integerBetween(1, occurrenceLimit),
    skipped: described(
      listSchema(skippedOccurrenceSchema, occurrenceLimit),
      'The occurrences that were not available, if the others were booked.',
    ),
  },
);

export const WaitlistJoined = defineEvent(
  'WaitlistJoined',
  'An enterprise waits for a slot that is taken. First come, first served.',
  requestTerms,
);

export const WaitlistLeft = defineEvent('WaitlistLeft', 'An enterprise left the waitlist, or the slot’s time came.', {
  ...bookingIdFields,
  cause: oneOfSchema(['LEFT', 'TIME_CAME', 'RETIREMENT']),
  /** Present if the enterprise itself left the waiting list. */
  consent: optional(consentSchema),
  reason: optional(reason),
});

export const BookingPromoted = defineEvent(
  'BookingPromoted',
  'A slot that an enterprise waited for became free. It is held until the enterprise confirms or, if bookings need approval, until another person approves.',
  {
    ...bookingIdFields,
    expiresAt: instantSchema,
    requestedBy: optional(personIdSchema, 'The person who joined the waitlist. Absent if no approval is needed.'),
  },
);
