// What the read model stores and the API shows of bookings and waiting lists.
import { Type } from '@sinclair/typebox';
import {
  billFields,
  bookingFields,
  bookingLinks,
  bookingStatuses,
  chargeFields,
  comparisonFields,
  confirmedBySchema,
  displacementFields,
  exchangeFields,
  feeCauseSchema,
  idSchema,
  instantSchema,
  memberIdSchema,
  RecurringBookingRequested,
  recurrenceFields,
  returnFields,
} from '@jointly/domain';
import { moneySchema, nullable, described, enumSchema, type Instant, optional } from '@jointly/kernel';
import { id, sealedText, defineDocument, type DocumentOf } from '../document';

const assetId = described(idSchema, 'The asset, as `sharedAssets` lists it.');
const recordedById = described(idSchema, 'The person who recorded it.');

const displacement = defineDocument(
  'Displacement',
  'Why a booking was displaced, and which slots were free instead.',
  displacementFields,
);

const ending = defineDocument('BookingEnding', 'How a booking ended without a use.', {
  at: described(instantSchema, 'When the booking stopped holding its slot.'),
  late: described(Type.Boolean(), 'It was released after the cut-off.'),
  cause: nullable(
    enumSchema('EndingCause', 'How a booking lapsed, or its place on the waitlist ended.', {
      HOLD_EXPIRED: 'The hold expired.',
      NOT_DECIDED: 'Nobody decided on it in time.',
      MAY_NOT_BOOK: 'The enterprise may not book any more, since its membership ended.',
      LEFT: 'The enterprise left the waitlist.',
      TIME_CAME: 'The slot’s time came.',
      RETIREMENT: 'The asset was retired.',
    }),
    'The cause of a lapse, or of the end on the waitlist.',
  ),
  reason: nullable(sealedText, 'The reason in somebody’s words. Null if none was given or it was erased.'),
});
export type BookingEnding = DocumentOf<typeof ending>;

const excuse = defineDocument('BookingExcuse', 'The excuse for a no-show or a late release.', {
  at: described(instantSchema, 'When the excuse was granted.'),
  reason: described(sealedText, 'The reasons. Null if they were erased.'),
});

const dispute = defineDocument('UseDispute', 'An enterprise’s objection to the record of its use.', {
  at: described(instantSchema, 'When the enterprise objected.'),
  reason: nullable(sealedText, 'What it finds wrong. Null if it gave no reason or that was erased.'),
  upheldAt: nullable(instantSchema, 'When the record was found right. Null while nobody has answered.'),
  answer: nullable(sealedText, 'What was checked. Null while nobody has answered, or if it was erased.'),
});

const bill = defineDocument(
  'UsageBill',
  'The bill of a use. If its times or a meter reading are corrected, the use is billed again.',
  {
    ...chargeFields,
    ...billFields,
    billedAt: described(instantSchema, 'When the use was charged to the enterprise’s account.'),
    comparisons: described(
      Type.Array(
        defineDocument('UsageComparison', 'What the same use would have cost elsewhere, or alone.', comparisonFields),
      ),
      'What saving is measured against.',
    ),
    replaced: nullable(
      moneySchema,
      'The amount before the last correction of a time or a meter reading. Null if there was none.',
    ),
  },
);
export interface BillDocument extends DocumentOf<typeof bill> {
  /** The meter readings, if the asset has a meter. */
  readonly interval?: { readonly from: string; readonly to: string };
}

const fee = defineDocument('BookingFee', 'A fee.', {
  cause: feeCauseSchema,
  ...chargeFields,
  waivedAt: nullable(instantSchema, 'When it was returned. Null if it was not.'),
});

export const bookingShape = defineDocument(
  'Booking',
  'An enterprise’s booking of an asset, or its place on the waitlist.',
  {
    id,
    assetId,
    enterpriseId: memberIdSchema,
    status: bookingStatuses,
    ...bookingFields,
    ...bookingLinks,
    expiresAt: nullable(instantSchema, 'When a request or a hold expires. Null if it does not.'),
    expectedCharge: nullable(
      moneySchema,
      'The expected cost of the booked time, which is an estimate if a meter counts hours. 0 if use is free, null if it depends on the use alone.',
    ),
    requestedAt: described(instantSchema, 'When the enterprise asked for the slot.'),
    confirmedBy: nullable(confirmedBySchema, 'How it was confirmed. Null before that.'),
    displacement: nullable(displacement, 'Set if it was displaced.'),
    ending: nullable(ending, 'Set if it ended without a use.'),
    excused: nullable(excuse, 'Set if a no-show or a late release was excused.'),
    enteredAt: nullable(instantSchema, 'When it was entered from the logbook. Null if it was booked.'),
    isConfirmedByLogbook: optional(Type.Boolean(), 'Set if it counted as booked, and the logbook has confirmed it.'),
    withdrawnAt: nullable(instantSchema, 'When its use was withdrawn as wrong. Its status is then RELEASED.'),
    dispute: nullable(dispute, 'Set if the enterprise disputed the use, until that is corrected or withdrawn.'),
    handOver: nullable(
      defineDocument('Exchange', 'A hand-over or return of an asset.', { ...exchangeFields, recordedById }),
      'Null until the asset was handed over.',
    ),
    overdueAt: nullable(
      instantSchema,
      'When the grace period after its end passed without a return. Null if the asset was returned by then.',
    ),
    return: nullable(
      defineDocument('ReturnExchange', 'The return of an asset.', { ...returnFields, recordedById }),
      'Null until it was returned.',
    ),
    bill: nullable(bill, 'Null until it is billed.'),
    fee: nullable(fee, 'For a no-show or a late release.'),
  },
);

interface Cause {
  readonly actor: string;
  readonly commandId: string | null;
}

/** A booking or a place on the waiting list, from its request to its bill. */
export interface BookingDocument extends Omit<DocumentOf<typeof bookingShape>, 'bill'> {
  readonly of: 'BOOKING';
  readonly bill: BillDocument | null;
  /** When it begins to occupy the asset: at its start, or at the hand-over if that was earlier. */
  readonly takenFrom: Instant;
  /**
   * When it stops occupying the asset: at its end, or at the return if that was earlier. Null if it does not occupy the
   * asset.
   */
  readonly takenUntil: Instant | null;
  /** Whether a release counts as late from now on. */
  readonly cutOffPassed: boolean;
  /** The command that displaced it; null if there was none. */
  readonly displacedBy: string | null;
  /** Who requested it and who released it. A move releases one booking and requests another in the same command. */
  readonly requestedIn?: Cause;
  readonly releasedIn?: Cause;
  /** When its last change was recorded. */
  readonly changedAt: Instant;
  /** When the time that it occupies was last changed. */
  readonly movedAt: Instant;
  /** The number of the first event about it. */
  readonly since: number;
}

const { timeZone, skipped } = RecurringBookingRequested.schema.properties;

export const seriesShape = defineDocument(
  'BookingSeries',
  'A series of bookings that were requested together. Each is a booking like any other.',
  {
    id,
    assetId,
    enterpriseId: memberIdSchema,
    ...recurrenceFields,
    timeZone,
    bookings: described(Type.Array(bookingShape), 'All of them, in the order of their time.'),
    skipped,
  },
);

export interface SeriesDocument extends Omit<DocumentOf<typeof seriesShape>, 'bookings'> {
  /** The reason that was given when the rest of the series was released. */
  readonly releasedBecause: DocumentOf<typeof sealedText> | null;
}

export const waitlistPlaceShape = defineDocument('WaitlistPlace', 'A place on a waitlist.', {
  place: described(Type.Integer(), 'The position among those that wait for an overlapping slot. 1 is the next.'),
  booking: described(bookingShape, 'The booking that waits.'),
});
