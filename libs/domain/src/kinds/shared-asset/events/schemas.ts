// Schemas that the commands and events of shared assets have in common.
import { Type, type Static } from '@sinclair/typebox';
import { named, optional, quantityValueSchema, described } from '@jointly/kernel';
import { unitPriceSchema } from '../../../framework/price';
import {
  amountSchema,
  dueAtSchema,
  enterpriseIdSchema,
  idSchema,
  instantSchema,
  integerBetween,
  listSchema,
  nameSchema,
  objectSchema,
  shareSchema,
  type FieldValues,
} from '../../../framework/schemas';
import { approvalRuleSchema, calendarPeriodSchema, ownerKindSchema, tariffBasisSchema, weekdaySchema } from './enums';

/** An enterprise is named by its id, and an institution by its name. `RegisterAsset` checks this. */
export const ownerSchema = named(
  'Owner',
  'The legal owner of an asset.',
  objectSchema({
    kind: ownerKindSchema,
    enterpriseId: optional(enterpriseIdSchema, 'The enterprise, if the owner is one.'),
    /** The name of a legal person, which is no personal data. */
    name: optional(nameSchema, 'The name of the institution, such as a chamber, a municipality or a school.'),
  }),
);
export type Owner = Static<typeof ownerSchema>;

export const shareCountSchema = integerBetween(1, 1_000_000);

export const shareCapitalSchema = named(
  'ShareCapital',
  'The number of ownership shares, and the maximum for one holder.',
  objectSchema({
    shares: described(shareCountSchema, 'The number of all shares.'),
    capPercent: described(integerBetween(1, 100), 'The maximum for one holder, in whole per cent of all shares.'),
  }),
);
export type ShareCapital = Static<typeof shareCapitalSchema>;

const timeOfDay = (pattern: string) =>
  Type.String({ title: 'LocalTime', pattern: `^(${pattern})$`, must: 'be a time of day, such as "18:30"' });

const openingSchema = named(
  'Opening',
  'When an asset can be used on one day of the week, in its time zone.',
  objectSchema({
    weekday: weekdaySchema,
    start: described(timeOfDay('([01]\\d|2[0-3]):[0-5]\\d'), 'The start, as a time of day: "08:00".'),
    end: described(
      timeOfDay('([01]\\d|2[0-3]):[0-5]\\d|24:00'),
      'The end on the same day: "18:30". "24:00" is midnight.',
    ),
  }),
);
export type Opening = Static<typeof openingSchema>;

/** A decimal from 0 to 1. */
const fractionSchema = Type.String({
  title: 'Decimal',
  isShare: true,
  pattern: '^(0(\\.\\d{0,5}[1-9])?|1)$',
  must: 'be a decimal from 0 to 1, such as "0.5", with 6 decimals at most',
});

const minutes = integerBetween(1, 525_600);
const hours = integerBetween(0, 8_760);

const quotaSchema = named(
  'Quota',
  'The maximum that an enterprise may book in a calendar period.',
  objectSchema({
    period: calendarPeriodSchema,
    minutes: described(minutes, 'The minutes booked in it, of all pieces together.'),
  }),
);

/** The options for billing uses. They are part of the access rules, and each booking keeps a copy from its request. */
export const billingChoices = {
  isBilledAsBooked: optional(
    Type.Boolean(),
    'Whether the booked time is billed unless an officer records otherwise. Prices by the meter still need readings.',
  ),
  isInvoicedMonthly: optional(Type.Boolean(), 'Whether one invoice a month lists a member’s uses.'),
};

export const mostPieces = 10_000;
export const piecesSchema = integerBetween(1, mostPieces);

/** How many of an asset's pieces something takes. */
export const piecesField = {
  pieces: optional(piecesSchema, 'How many of the asset’s pieces it takes. Without a number, a new entry takes one.'),
};
export type Pieces = FieldValues<typeof piecesField>;

/** The access rules of an asset. Each change of them raises the asset's `rulesVersion`. */
export const accessRulesSchema = named(
  'AccessRules',
  'The access rules of an asset: who may book it, for how long and how far ahead, and what counts as a kept booking.',
  objectSchema({
    approval: approvalRuleSchema,
    pieces: optional(
      piecesSchema,
      'The number of equal pieces, such as 20 tables, of which a booking takes some. Everybody sees how many are free, and may infer what others have booked. Absent for one.',
    ),
    nonMembers: described(
      Type.Boolean(),
      'Whether enterprises that are not members may book, at the price for others.',
    ),
    openingHours: described(listSchema(openingSchema, 50), 'When it can be used. Empty for all hours.'),
    canBeKeptOvernight: optional(
      Type.Boolean(),
      'Whether opening hours limit only fetching and returning. The hours between are booked and billed like any other.',
    ),
    pauseMinutes: optional(
      integerBetween(0, 10_080),
      'The minutes that stay free between two bookings or joint runs, such as for cleaning. Nobody pays for them.',
    ),
    minimumMinutes: described(minutes, 'The shortest booking, in minutes.'),
    maximumMinutes: described(minutes, 'The longest booking, in minutes.'),
    horizonDays: described(integerBetween(1, 1_096), 'How many days ahead of its start a booking can be made.'),
    holdMinutes: described(
      minutes,
      'For how many minutes a slot is held until it is confirmed. This includes slots offered from the waitlist.',
    ),
    approvalHours: described(
      integerBetween(1, 8_760),
      'For how many hours a request waits for approval. It lapses at its start at the latest.',
    ),
    cutOffHours: described(
      hours,
      'Until how many hours before its start a booking can be released without a fee and without effect on reliability.',
    ),
    noShowMinutes: described(
      minutes,
      'After how many minutes from its start a booking becomes a no-show if the asset was not handed over. Its slot is then free.',
    ),
    quota: optional(quotaSchema, 'The maximum for one enterprise. Absent for no limit.'),
    lateReleaseOutcome: described(
      fractionSchema,
      'How far a late release is forgiven in reliability, from "0" to "1". With 0 it counts as a no-show, with 1 it has no effect.',
    ),
    returnGraceHours: described(
      hours,
      'After how many hours of delay a return counts as 0 in reliability. On time it counts as 1, and it falls in a straight line.',
    ),
    reviewDays: described(
      integerBetween(0, 3_650),
      'The number of days from the return to the bill, in which meter readings can be corrected. With 0, a use is billed with its return.',
    ),
    associationFee: optional(
      fractionSchema,
      'The share of each bill that the association keeps if an enterprise owns the asset: "0.1" is 10 %. Absent for nothing.',
    ),
    ...billingChoices,
  }),
);
export type AccessRules = Static<typeof accessRulesSchema>;

export const tariffTermsSchema = objectSchema({
  startsAt: described(
    instantSchema,
    'When the tariff starts. It applies until the next tariff starts, and a use is billed by the tariff in force at its hand-over.',
  ),
  basis: tariffBasisSchema,
  member: described(unitPriceSchema, 'The price for members.'),
  nonMember: described(unitPriceSchema, 'The price for others.'),
  minimumCharge: optional(amountSchema, 'The minimum charge for a use.'),
  noShowFee: optional(amountSchema, 'What an enterprise pays if it books and does not come. Null if there is no fee.'),
  lateReleaseFee: optional(amountSchema, 'The fee for a release after the cut-off.'),
  taxRate: optional(
    shareSchema,
    'The tax that a registered association adds to the price, such as "0.2". If an enterprise owns the asset, only the association’s fee bears it. "0" adds none.',
  ),
});
export type TariffTerms = Static<typeof tariffTermsSchema>;

export const lifeYearsSchema = integerBetween(1, 100);

/** `ownershipRate` calculates the cost of one unit from these figures. */
export const ownershipCostSchema = named(
  'OwnershipCost',
  'The cost of owning one alone without tax, from which the rate is calculated.',
  objectSchema({
    price: described(amountSchema, 'What a member would pay to buy one such machine alone.'),
    salvage: described(amountSchema, 'Its value at the end of its life.'),
    lifeYears: described(lifeYearsSchema, 'The number of years over which the price is written off.'),
    capitalRate: described(fractionSchema, 'The cost of capital per year: "0.12" is 12 %.'),
    fixedPerYear: described(amountSchema, 'The yearly costs, such as insurance and housing.'),
    variablePerUnit: described(unitPriceSchema, 'The cost of each unit of use, such as energy and the operator.'),
    annualUnits: described(quantityValueSchema, 'The yearly use by an owner, in hours or units of the meter.'),
  }),
);
export type OwnershipCost = Static<typeof ownershipCostSchema>;

export const slotSchema = named(
  'Slot',
  'A period of time. The end is not included: what ends at ten leaves room for what begins at ten.',
  objectSchema({
    start: described(instantSchema, 'The first moment of the period, which is included.'),
    end: described(instantSchema, 'The end, not included.'),
  }),
);
export type Slot = Static<typeof slotSchema>;

/** Some pieces for a period. */
export type Demand = Slot & Pieces;

/** How a series continues after its first booking. */
export const recurrenceFields = {
  every: described(calendarPeriodSchema, 'The interval at which it recurs, at the same local time.'),
  interval: optional(
    integerBetween(1, 52),
    'The number of days, weeks or months between occurrences: 2 for every second one. Absent for every one.',
  ),
  lastAt: optional(
    instantSchema,
    'The latest start of an occurrence. Absent for as far ahead as bookings are possible.',
  ),
};
export type Recurrence = FieldValues<typeof recurrenceFields>;

/** The most bookings of a series, since all of them are requested, and released, in one append. */
export const occurrenceLimit = 300;

export const bookingIdField = {
  bookingId: described(idSchema, 'The booking, by the id that it got when it was requested.'),
};

/** The fields that all events about a booking have: the asset, the booking and its enterprise. */
export const bookingIdFields = {
  assetId: idSchema,
  ...bookingIdField,
  enterpriseId: described(enterpriseIdSchema, 'The enterprise that booked.'),
};

/** The fields of an amount that an enterprise owes. */
export const chargeFields = {
  chargeId: described(idSchema, 'The charge on the enterprise’s account.'),
  amount: described(amountSchema, 'The amount that it owes.'),
  dueAt: dueAtSchema,
};

export const rulesVersionSchema = integerBetween(1, 1_000_000);
export const readingSchema = quantityValueSchema;
