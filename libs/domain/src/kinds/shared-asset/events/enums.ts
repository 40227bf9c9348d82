// The enums of a shared asset, with their descriptions.
import type { Static } from '@sinclair/typebox';
import { enumSchema } from '@jointly/kernel';

export const assetKindSchema = enumSchema('AssetKind', 'Whether a machine, a place or a specialist’s time is shared.', {
  EQUIPMENT: 'Equipment, such as a machine, a vehicle or a tool.',
  FACILITY: 'A facility, such as a hall, a nursery or a laboratory.',
  SPECIALIST: 'A specialist’s time, such as that of a textile engineer or an agronomist.',
});
export type AssetKind = Static<typeof assetKindSchema>;

export const assetPhases = enumSchema(
  'AssetPhase',
  'The phase of a shared asset. It follows from what happened and is never set.',
  {
    PROPOSED: 'It is proposed to be shared.',
    FUNDING: 'Members pledge towards it.',
    ACQUIRED: 'It was acquired and is not in service yet.',
    AVAILABLE: 'It can be booked.',
    OUT_OF_SERVICE: 'It is out of service for a time.',
    RETIRED: 'It is no longer shared.',
  },
);
export type AssetPhase = Static<typeof assetPhases>;

export const ownerKindSchema = enumSchema(
  'OwnerKind',
  'The legal owner of an asset, who need not be one of its users.',
  {
    ASSOCIATION: 'The association itself.',
    CONSORTIUM: 'The consortium in whose book it is.',
    SHAREHOLDERS: 'The holders of its shares.',
    ENTERPRISE: 'One enterprise, which lets others use the asset.',
    INSTITUTION: 'An institution, such as a chamber, a municipality or a school.',
  },
);

export const approvalRuleSchema = enumSchema('ApprovalRule', 'Whether a booking needs approval.', {
  NONE: 'No: a booking that follows the rules is confirmed at once.',
  REQUIRED: 'Yes: a custodian or coordinator approves it. It keeps its slot while it waits.',
});

export const weekdaySchema = enumSchema('Weekday', 'A day of the week, by the two letters of RFC 5545.', {
  MO: 'Monday.',
  TU: 'Tuesday.',
  WE: 'Wednesday.',
  TH: 'Thursday.',
  FR: 'Friday.',
  SA: 'Saturday.',
  SU: 'Sunday.',
});
export type Weekday = Static<typeof weekdaySchema>;

export const calendarPeriodSchema = enumSchema('CalendarPeriod', 'A calendar period in the asset’s time zone.', {
  DAY: 'A day.',
  WEEK: 'A week of ISO 8601, from Monday on.',
  MONTH: 'A month.',
});

export const tariffBasisSchema = enumSchema('TariffBasis', 'The unit by which use is charged.', {
  HOUR: 'By the hour.',
  METER: 'By the unit on the meter.',
  BOOKING: 'By the booking, regardless of its length.',
});

export const hireBasisSchema = enumSchema('HireBasis', 'The alternative that use is compared with.', {
  HIRE_RATE: 'Hiring such an asset elsewhere.',
  OWN_OWNERSHIP: 'Owning such an asset alone.',
});
export type HireBasis = Static<typeof hireBasisSchema>;

export const hireUnitSchema = enumSchema('HireUnit', 'The unit of a rate of comparison.', {
  HOUR: 'The hour of use.',
  METER: 'By the unit on the meter.',
  BOOKING: 'For each use, however long it lasts.',
});

export const conditionSchema = enumSchema('AssetCondition', 'The condition of an asset.', {
  GOOD: 'In good condition.',
  DAMAGED: 'Damaged.',
});

export const bookingStatuses = enumSchema('BookingStatus', 'How far a booking has come, from its request to its end.', {
  REQUESTED: 'It waits for approval and keeps its slot.',
  HELD: 'Its slot is held until it is confirmed or the hold expires.',
  CONFIRMED: 'It is confirmed.',
  IN_USE: 'The enterprise has the asset.',
  RETURNED: 'The asset was returned, and the bill follows.',
  BILLED: 'It is billed.',
  WAITLISTED: 'It waits for a slot that is taken.',
  RELEASED: 'The enterprise released it or left the waitlist.',
  DECLINED: 'It was not approved.',
  LAPSED: 'Its hold expired, nobody decided on it in time, or its start came while it was on the waitlist.',
  NO_SHOW: 'The enterprise did not come for the asset.',
  DISPLACED: 'The asset was not available after all. This has no effect on the enterprise’s reliability.',
});
export type BookingStatus = Static<typeof bookingStatuses>;

export const confirmedBySchema = enumSchema('ConfirmedBy', 'How a booking was confirmed.', {
  RULE: 'The access rules needed no approval, or it is a part of a booking that was confirmed before.',
  ENTERPRISE: 'The enterprise confirmed its hold.',
  APPROVAL: 'Somebody approved it.',
});

export const displacementCauseSchema = enumSchema('DisplacementCause', 'Why a booking was displaced.', {
  DOWNTIME: 'The asset is out of service in that time.',
  MAINTENANCE: 'Maintenance takes place in that time.',
  RETIREMENT: 'It is no longer shared.',
  LATE_RETURN: 'The previous user returned it late.',
});

export const feeCauseSchema = enumSchema('FeeCause', 'The reason for a fee.', {
  NO_SHOW: 'The enterprise did not come for the asset.',
  LATE_RELEASE: 'The booking was released after the cut-off.',
});
/** Why a fee is charged for a booking that was not used. */
export type FeeCause = Static<typeof feeCauseSchema>;

export const onConflictSchema = enumSchema(
  'OnConflict',
  'What to do if some occurrences of a series are not available.',
  {
    REFUSE: 'Book nothing, and name each conflict.',
    SKIP: 'Book the others.',
  },
);

export const downtimeCauseSchema = enumSchema('DowntimeCause', 'Why an asset is out of service.', {
  BREAKDOWN: 'It broke down.',
  MAINTENANCE: 'It is being maintained.',
  INSPECTION: 'It is being inspected.',
  OTHER: 'Another cause.',
});

export const costCategorySchema = enumSchema('AssetCostCategory', 'The kind of a cost of an asset.', {
  MAINTENANCE: 'Upkeep and repair.',
  ENERGY: 'Power and fuel.',
  OPERATOR: 'The operator.',
  RENT: 'Rent and housing.',
  INSURANCE: 'Its insurance.',
  OTHER: 'Anything else.',
});

export const runSharingSchema = enumSchema('RunSharing', 'How a joint run’s cost is shared.', {
  PROPORTIONAL: 'In proportion to the quantity that each member brought.',
  EQUAL: 'The same amount for each member.',
});

export const runCancellationSchema = enumSchema('RunCancellation', 'Why a joint run was cancelled.', {
  BELOW_MINIMUM: 'The minimum was not reached when joining ended.',
  COORDINATOR: 'A coordinator cancelled it.',
  DOWNTIME: 'The asset is out of service in that time.',
  MAINTENANCE: 'Maintenance takes place in that time.',
  RETIREMENT: 'It is no longer shared.',
});
