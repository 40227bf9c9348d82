// The state of a shared asset: its rules, its calendar and its bookings.
import type { List, Map, Set } from 'immutable';
import type { EnterpriseId, EventId, Instant, Money, PersonId, Quantity } from '@jointly/kernel';
import type { TradeDay } from '../../../accounts/settlement/trade-day';
import type { Delegates } from '../../../authority/delegates';
import type { UnconfirmedCommands } from '../../../authority/unconfirmed-commands';
import type { HireBill } from '../../../billing/hire';
import type { TaxedAction } from '../../../invoices/decision-lines';
import type { UnitPrice } from '../../../framework/price';
import type { Calendar } from './calendar';
import type { RecordedSharedAssetEvent, WriteDown } from '../events';
import type { Slot, TariffTerms } from '../events/schemas';
import type { BookingStatus, FeeCause, HireBasis } from '../events/enums';
import type { Absent } from '../../../framework/existing';

/** The values that were fixed when the booking was requested. */
export type BookingTerms = Omit<
  RecordedSharedAssetEvent<'BookingRequested'>['data'],
  'assetId' | 'rulesVersion' | 'purpose' | 'consent' | 'decideBy' | 'insteadOf'
>;

/** The hand-over and the return, with the meter's readings if the asset has a meter. */
interface Usage {
  readonly handedOverAt: Instant;
  /** Set if nobody recorded the hand-over. The booked time then counts as the time of use. */
  readonly isAsBooked?: boolean;
  readonly outReadingId?: string;
  readonly returnedAt?: Instant;
  readonly inReadingId?: string;
  readonly usedMinutes?: number;
  /** After the return: when the use is billed. */
  readonly reviewEndsAt?: Instant;
}

interface Bill extends TradeDay, HireBill {
  readonly chargeId: string;
  /** The `billingId` of the use's first invoice of its own. */
  readonly invoiceId?: string;
  readonly quantity: Quantity;
  /** The event with the latest bill or comparison. */
  readonly billedBy: EventId;
  /** The dated bills that this one corrects. */
  readonly earlierChargeIds?: readonly string[];
}

/** An invoice that has raised a use, and the bill of the use before that (`base`). */
export type Increase = NonNullable<RecordedSharedAssetEvent<'UsageBilled'>['data']['cancelledIncreases']>[number];

/** A bill that waits for a monthly invoice, with the time of its use. */
export type UninvoicedUse = RecordedSharedAssetEvent<'UsageBilled'>['data'] & Slot;

/** The fee for a no-show or a late release, until it is waived. */
interface Fee {
  readonly chargeId: string;
  readonly amount: Money;
}

export interface Booking extends BookingTerms {
  readonly status: BookingStatus;
  /** When a request lapses, or a held time becomes free. */
  readonly expiresAt?: Instant;
  /** The person who joined the waiting list; absent for all other bookings. */
  readonly requestedBy?: PersonId;
  /** Whether a release counts as late from now on. */
  readonly cutOffPassed: boolean;
  /** The tariff that priced it at its request or extension, or the latest correction of that tariff. */
  readonly pricedBy?: string;
  readonly usage?: Usage;
  readonly bill?: Bill;
  /** The id of the first monthly invoice that lists the use. */
  readonly billingId?: string;
  /** The later invoices that have raised the use, the latest first. */
  readonly increases?: readonly Increase[];
  readonly fee?: Fee;
  /** The latest event that judged whether the booking was kept: a no-show, a late release or an excuse. */
  readonly blamedBy?: EventId;
  readonly excused?: true;
  /** Set while a use from the logbook has replaced its no-show. */
  readonly wasMissed?: true;
  /** Set for a use that was entered without a booking. */
  readonly isFromLogbook?: true;
  /** Set once the enterprise has disputed the record of its use, until that is corrected. */
  readonly dispute?: 'OPEN' | 'UPHELD';
  /** When it reached a final status. Only corrections can follow. */
  readonly closedAt?: Instant;
  /** The booking's next deadline; `withBooking` sets it. */
  readonly dueAt?: Instant;
  /** The event that confirmed or last extended the booking. A release needs its id to supersede the commitment. */
  readonly confirmedBy?: EventId;
  /**
   * The highest possible fees for each piece in minor units, by the tariff for its start at the time of the
   * confirmation. A later tariff can't increase them.
   */
  readonly feesAtMost?: Readonly<Record<FeeCause, number>>;
  /**
   * The latest event that judged whether the asset came back in time. The next judgement needs its id to supersede it.
   */
  readonly returnJudgedBy?: EventId;
}

export interface Tariff extends TariffTerms {
  readonly tariffId: string;
  /** The wrong tariff that it replaced. */
  readonly corrects?: string;
}

export interface MeterReading {
  readonly readingId: string;
  readonly at: Instant;
  /** A canonical decimal in the unit of the asset's meter. */
  readonly value: string;
  /** The booking at whose hand-over or return it was read. */
  readonly bookingId?: string;
}

/** What the same use would cost elsewhere or alone. Savings are measured against it. */
export interface HireBaseline {
  readonly baselineId: string;
  readonly basis: HireBasis;
  readonly per: TariffTerms['basis'];
  readonly rate: UnitPrice;
  readonly includedTaxRate?: string;
  readonly declaredBy: PersonId;
  readonly isEstimate?: boolean;
  /** From when it applies. A correction gets the time of the rate that it replaces. */
  readonly verifiedAt?: Instant;
  /** For a correction: from when the wrong rate applied. */
  readonly correctsFrom?: Instant;
  /** Set once a use was compared with this baseline, or with the wrong baseline that it replaces. */
  readonly isCompared?: true;
}

export interface Downtime {
  readonly downtimeId: string;
  readonly start: Instant;
  readonly expectedEndAt: Instant;
  /** Everybody who reported or extended it. */
  readonly reporters: readonly PersonId[];
  /** Set while only the user of the asset has reported it. */
  readonly isUnconfirmed?: true;
}

export interface Maintenance extends Slot {
  readonly maintenanceId: string;
}

/** Maintenance falls due after so much use or after so many days, whichever comes first. */
export interface MaintenancePlan {
  /** A decimal in the unit of the asset's meter, as is `lastReading`. */
  readonly everyUnits?: string;
  readonly everyDays?: number;
  readonly lastReading?: string;
  readonly lastDoneAt: Instant;
  /** Why maintenance is due, while it is neither planned nor done. */
  readonly due: 'DATE' | 'METER' | null;
}

/** A cost as it was recorded. Voided costs are kept. */
type AssetCost = Omit<RecordedSharedAssetEvent<'AssetCostRecorded'>['data'], 'assetId' | 'costId' | 'evidence'> & {
  readonly by: PersonId;
  readonly isApproved?: true;
  readonly voided?: true;
};

export interface Acquisition extends Omit<
  RecordedSharedAssetEvent<'AssetAcquired'>['data'],
  'assetId' | 'isOthers' | 'replaces' | 'replacesGift' | 'replacesOpeningValue' | 'evidence'
> {
  /** The account's item for its price; absent if somebody else owns the asset. */
  readonly itemId?: string;
  /** The time up to which the loss in value is in the books; absent if somebody else owns the asset. */
  readonly depreciatedUntil?: Instant;
}

interface Participant {
  readonly quantity: Quantity;
  readonly joinedBy: EventId;
  readonly joinedAt: Instant;
}

/** A joint production or test on the asset, which members join with a quantity. */
export interface Run extends Omit<RecordedSharedAssetEvent<'RunScheduled'>['data'], 'assetId' | 'title'> {
  readonly participants: Map<EnterpriseId, Participant>;
  readonly joiningClosed: boolean;
  /** When the run was recorded as completed or cancelled. Only its cost can follow. */
  readonly closedAt?: Instant;
  /** Present if the run took place. */
  readonly completed?: { readonly at: Instant; readonly absent: readonly EnterpriseId[] };
  /** The cost that its participants share. */
  readonly bill?: RunBill;
  /** Set once another person has approved a cost of it. */
  readonly isCostApproved?: true;
  /** A cost that another person still has to approve, or that was rejected. `by` is the person who entered it. */
  readonly stated?: RunBill & { readonly by: PersonId; readonly isRejected?: true };
}

export type RunBill = Omit<RecordedSharedAssetEvent<'RunCostApproved'>['data'], 'assetId' | 'runId' | 'replaces'>;

type Registered = RecordedSharedAssetEvent<'AssetRegistered'>['data'];

/**
 * The state of a shared asset: equipment, a facility or a specialist's time that members book.
 * Its phase is derived by `assetPhase`. Old bookings are removed (see
 * `withoutOldBookings`), so that the size depends on future bookings and not on the asset's age.
 */
export interface Asset
  extends Omit<Registered, 'title' | 'custodians'>, Pick<TaxedAction, 'taxedItems' | 'taxedIncreases'> {
  readonly status: 'SHARED' | 'RETIRED';
  readonly custodians: Set<PersonId>;
  readonly registeredAt: Instant;
  readonly retiredAt?: Instant;
  readonly acquisition?: Acquisition;
  /** The depreciation that was posted, as one sum for each month and ledger account. */
  readonly writeDowns?: readonly WriteDown[];
  readonly sale?: Pick<RecordedSharedAssetEvent<'AssetSold'>['data'], 'itemId' | 'salePrice' | 'buyerId' | 'dueAt'>;
  /** An acquisition whose price another person still has to approve. `by` is the person who entered it. */
  readonly recorded?: Omit<RecordedSharedAssetEvent<'AssetAcquired'>['data'], 'evidence'> & { readonly by: PersonId };
  readonly commissionedAt?: Instant;
  /** The revision of the event that last changed the access rules. */
  readonly rulesRevision?: number;
  /** The number of pieces before each time that it was lowered. */
  readonly formerPieces?: readonly { readonly pieces: number; readonly until: Instant }[];
  /** In the order of `startsAt`. Old tariffs that no bill can need are removed, except the current one. */
  readonly tariffs: List<Tariff>;
  /** All occupied times: bookings, maintenance, downtime and runs. */
  readonly calendar: Calendar;
  /** Future and current bookings, those that ended recently, and the uses of about a year. */
  readonly bookings: Map<string, Booking>;
  /** Bookings with a deadline, by the UTC day of their `dueAt`. */
  readonly agenda: Map<number, Set<string>>;
  /** The UTC day on which old bookings were last removed. */
  readonly day: number;
  /** The ids of the bookings on the waiting list, in the order in which they joined it. */
  readonly waitlist: List<string>;
  /** The minutes that an enterprise has used of its quota, by `<enterprise>|<period>`. */
  readonly quotaUse: Map<string, number>;
  /** In order of time. Readings that can no longer be corrected are removed. */
  readonly readings: List<MeterReading>;
  readonly baselines: Map<string, HireBaseline>;
  readonly downtime?: Downtime;
  /** Downtimes that have ended, as far as a bill may need them. */
  readonly pastDowntimes: List<Slot & Pick<Downtime, 'reporters'>>;
  readonly maintenance: Map<string, Maintenance>;
  readonly plan?: MaintenancePlan;
  /** The number of ownership shares of each holder. */
  readonly shares: Map<EnterpriseId, number>;
  /** The shares that were issued to each enterprise and not withdrawn, with the events that issued them. */
  readonly issues?: Map<EnterpriseId, { readonly shares: number; readonly eventIds: readonly EventId[] }>;
  /** Reports of damage by id, with the reporter and the enterprise whose booking it names. */
  readonly damages?: Map<string, { readonly by: PersonId; readonly enterpriseId?: EnterpriseId }>;
  /**
   * The latest record of maintenance, which is the only one that can be withdrawn. `planBefore` has the values of the
   * plan that a withdrawal restores.
   */
  readonly lastMaintenance?: {
    readonly maintenanceId: string;
    readonly planBefore?: Pick<MaintenancePlan, 'lastDoneAt' | 'lastReading'>;
  };
  /** Costs by id, since each can be voided. */
  readonly costs: Map<string, AssetCost>;
  /** The bills that wait for a monthly invoice, in the order of billing. */
  readonly uninvoiced?: readonly UninvoicedUse[];
  readonly runs: Map<string, Run>;
  /** The people who are known to act, or to have acted, for each enterprise. */
  readonly delegates: Delegates;
  /** Members' commands from signed papers that another person still has to confirm. */
  readonly words: UnconfirmedCommands;
}

export type SharedAssetState = Absent | Asset;
