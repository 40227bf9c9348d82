// Events from the hand-over of an asset to the bill.
import { Type } from '@sinclair/typebox';
import { defineEvent, optional, personal, quantitySchema, described, moneySchema } from '@jointly/kernel';
import { tradeDayField } from '../../../accounts/settlement/trade-day';
import { consentSchema, evidenceAbout } from '../../../parts/evidence';
import { unitPriceSchema } from '../../../framework/price';
import {
  amountSchema,
  countSchema,
  enterpriseIdSchema,
  idSchema,
  instantSchema,
  listSchema,
  nameSchema,
  oneOfSchema,
  optionalFlag,
  personIdSchema,
  reasonSchema,
  objectSchema,
  shareSchema,
} from '../../../framework/schemas';
import { chargeFields, bookingIdFields, readingSchema } from './schemas';
import { conditionSchema, feeCauseSchema, hireBasisSchema, tariffBasisSchema } from './enums';
import { memberInvoiceSchema } from '../../../invoices/content';
import { movedDaysField } from '../../../accounts/settlement/moved-days';

/** The meter reading and the remarks at a hand-over or return. */
export const exchangeFields = {
  at: described(instantSchema, 'When it was handed over or returned.'),
  readingId: optional(idSchema, 'The id of the reading, for a correction.'),
  reading: optional(readingSchema, 'The meter reading. Null if the asset has no meter.'),
  condition: conditionSchema,
  note: optional(personal(reasonSchema, 'enterpriseId'), 'What was noticed. Null if it was erased.'),
  isAsBooked: optional(Type.Boolean(), 'Set if nobody recorded it, so that the booked time counts.'),
};

export const AssetHandedOver = defineEvent(
  'AssetHandedOver',
  'The asset was handed over to the enterprise. The meter reading starts the interval to be billed.',
  {
    ...bookingIdFields,
    ...exchangeFields,
    /**
     * For a hand-over with `isAsBooked`, which nobody recorded: set if the booking counts as kept for reliability. Old
     * events lack this flag, and their bookings count neither for nor against the enterprise.
     */
    countsAsKept: optionalFlag(),
    /** The enterprise's delegates that the asset's state does not have yet. They may decide nothing about this use. */
    otherDelegateIds: optional(Type.Array(personIdSchema, { minItems: 1 })),
  },
);

export const ReturnOverdue = defineEvent(
  'ReturnOverdue',
  'The booking and its grace period are over, and no return was recorded.',
  {
    ...bookingIdFields,
    isJudgedAtReturn: optionalFlag('Set if it counts for reliability only once the time of the return is recorded.'),
  },
);

export const returnFields = {
  ...exchangeFields,
  usedMinutes: described(countSchema, 'The minutes from hand-over to return.'),
  lateMinutes: described(countSchema, 'The minutes after the booked end.'),
  reviewEndsAt: described(
    instantSchema,
    'When it is billed at the latest. Until then its meter readings can be corrected.',
  ),
};

export const AssetReturned = defineEvent(
  'AssetReturned',
  'The enterprise returned the asset. The meter reading ends the interval to be billed.',
  { ...bookingIdFields, ...returnFields },
);

/** The times between which an enterprise had the asset. */
export const timesOfUse = {
  start: described(instantSchema, 'When the asset was handed over.'),
  end: described(instantSchema, 'When it was returned.'),
};

const { usedMinutes, lateMinutes } = returnFields;

export const UseCorrected = defineEvent(
  'UseCorrected',
  'Two people corrected when the asset was handed over and returned. The wrong times stay on record.',
  { ...bookingIdFields, ...timesOfUse, usedMinutes, lateMinutes, consent: consentSchema },
);

export const UseCorrectedFromLogbook = defineEvent(
  'UseCorrectedFromLogbook',
  'Two people corrected the times of a booked use by the logbook, without a paper of the enterprise.',
  { ...bookingIdFields, ...timesOfUse, usedMinutes, lateMinutes },
);

export const MeterRead = defineEvent('MeterRead', 'Somebody read the meter outside a hand-over or a return.', {
  assetId: idSchema,
  readingId: idSchema,
  at: instantSchema,
  reading: readingSchema,
});

export const MeterReadingCorrected = defineEvent(
  'MeterReadingCorrected',
  'A wrong meter reading was corrected. The wrong one stays on record.',
  {
    assetId: idSchema,
    readingId: idSchema,
    was: readingSchema,
    reading: readingSchema,
    correctedBy: personIdSchema,
    reason: personal(reasonSchema, 'correctedBy'),
  },
);

const taxFields = {
  tax: optional(amountSchema, 'The association’s tax, which `amount` includes. Null if it adds none.'),
  taxRate: optional(shareSchema, 'As the tariff had it when the use was booked, such as 0.19.'),
};

/** The fields of a bill for a use, in the event and in the booking. */
export const billFields = {
  basis: optional(tariffBasisSchema, 'The unit that is charged. Null if no tariff was in force.'),
  rate: optional(unitPriceSchema, 'The rate by the tariff in force at the hand-over.'),
  quantity: described(quantitySchema, 'The quantity of all pieces: hours, units on the meter, or bookings.'),
  minimumApplied: described(
    Type.Boolean(),
    'Whether the tariff’s minimum charge applied, because it was more than the rate times the quantity.',
  ),
  amount: described(amountSchema, 'The amount owed for the use.'),
  ...taxFields,
};

/** The cost of the same use elsewhere or alone. */
export const comparisonFields = {
  basis: hireBasisSchema,
  quantity: described(quantitySchema, 'The quantity of use.'),
  cost: described(amountSchema, 'The cost that it would have had.'),
};

const bill = {
  /** Absent if there was no tariff, so that use was free. */
  tariffId: optional(idSchema),
  ...billFields,
  /** The comparisons with hiring elsewhere and with owning alone, if their rates were verified before the hand-over. */
  baselines: listSchema(objectSchema({ baselineId: idSchema, ...comparisonFields }), 2),
};

const earlierBillSchema = objectSchema({
  chargeId: idSchema,
  amount: amountSchema,
  ownersAmount: amountSchema,
  ...taxFields,
});

export const UsageBilled = defineEvent(
  'UsageBilled',
  'A use was billed. If its times or a meter reading are corrected later, it is billed again.',
  {
    ...bookingIdFields,
    ...chargeFields,
    ...tradeDayField,
    ...movedDaysField,
    /** Whether the user is a member. Members can get a part of the surplus for their use. */
    member: Type.Boolean(),
    /** If another enterprise owns the asset: its part of the amount. */
    owner: optional(objectSchema({ enterpriseId: enterpriseIdSchema, amount: amountSchema })),
    /** The earlier bill that this one replaces. */
    replaces: optional(earlierBillSchema),
    revises: optionalFlag('Set if what a dispute decided on the earlier bill still counts.'),
    /** The time of the monthly invoice that will charge this bill. Absent if the bill is charged by itself. */
    invoiceAt: optional(instantSchema),
    /** The `billingId` of an issued monthly invoice that this bill lowers. The credit note is issued at once. */
    credits: optional(idSchema),
    cancelledIncreases: optional(
      Type.Array(objectSchema({ billingId: idSchema, base: earlierBillSchema })),
      'The later invoices whose increases of this use are credited first, each with the bill that it had raised.',
    ),
    isLate: optionalFlag('Set if the month of the use was over. The bill is invoiced at the end of the day.'),
    isInvoicedAtOnce: optionalFlag('Set if the bill raises a use that was charged already, or takes the place of one.'),
    memberInvoice: optional(
      memberInvoiceSchema,
      'The invoice or credit note for a use with tax that is charged by itself.',
    ),
    /** The meter readings, if the asset has a meter. */
    interval: optional(objectSchema({ from: readingSchema, to: readingSchema })),
    ...bill,
  },
);

export const UsesInvoiced = defineEvent('UsesInvoiced', 'An enterprise got the invoice for its uses of a month.', {
  assetId: idSchema,
  enterpriseId: enterpriseIdSchema,
  member: Type.Boolean(),
  owner: optional(objectSchema({ enterpriseId: enterpriseIdSchema, amount: moneySchema })),
  memberInvoice: memberInvoiceSchema,
  ...tradeDayField,
});

export const BookingFeeCharged = defineEvent(
  'BookingFeeCharged',
  'A fee for a no-show or a late release was charged, by the tariff in force at the booking’s start. It is never higher than it was when the booking was confirmed.',
  {
    ...bookingIdFields,
    cause: feeCauseSchema,
    tariffId: idSchema,
    ...chargeFields,
  },
);

export const BookingFeeWaived = defineEvent(
  'BookingFeeWaived',
  'A fee was returned, because the no-show or late release was excused or did not happen.',
  {
    ...bookingIdFields,
    /** The id of the fee. */
    chargeId: idSchema,
    creditId: idSchema,
    amount: amountSchema,
    /** HANDED_OVER_IN_TIME: the hand-over or the whole use was recorded late, so there was no no-show. */
    cause: oneOfSchema(['HANDED_OVER_IN_TIME', 'EXCUSED']),
  },
);

/** The fields of a damage, in the event and in the asset's file. */
export const damageFields = {
  bookingId: optional(idSchema, 'The booking during or after which the damage was found.'),
  summary: described(personal(nameSchema, 'reportedBy'), 'What is damaged. Null if it was erased.'),
  evidence: optional(evidenceAbout('reportedBy'), 'Evidence, such as a photograph or a mechanic’s report.'),
};

export const DamageReported = defineEvent('DamageReported', 'Damage to the asset was reported.', {
  assetId: idSchema,
  damageId: idSchema,
  reportedBy: personIdSchema,
  ...damageFields,
});

export const DamageReportWithdrawn = defineEvent('DamageReportWithdrawn', 'A wrong report of damage was withdrawn.', {
  assetId: idSchema,
  damageId: idSchema,
});

export const UseComparedAgain = defineEvent(
  'UseComparedAgain',
  'A billed use was compared with a corrected rate. Its saving changes, and its bill stays.',
  {
    ...bookingIdFields,
    amount: billFields.amount,
    tax: billFields.tax,
    baselines: bill.baselines,
    continuesWith: optional(idSchema, 'The corrected rate, if more uses are still to be compared with it.'),
  },
);
