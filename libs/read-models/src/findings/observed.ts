// The types of observations. An observation is what the fold keeps of some events, so that the rules can later look
// for unusual patterns. Their table grows with purchases and with unusual events, and not with the log.
import type { UnitPrice } from '@jointly/domain';
import type { Instant, Money } from '@jointly/kernel';
import type { Recorded } from '@jointly/projections';
import type { Finding, FindingRule } from './documents';

/** An event: its number in the log, and when it was recorded. */
export interface Step {
  readonly sequence: number;
  readonly at: Instant;
  /** The day of a recorded action, by which it is compared with others. */
  readonly happenedAt?: Instant;
}

/** What a rule found. */
export interface Found extends Partial<Finding> {
  /** The finding's id is made from this. It stays the same when later events join, so notes stay attached. */
  readonly key: string | number;
  /** The keys of the smaller findings that this one combines, or those that its events had in earlier releases. */
  readonly formerKeys?: readonly Found['key'][];
  readonly steps: readonly Step[];
}

/** The most events that one finding lists. */
export const mostSteps = 50;

export const toStep = ({ sequence, recordedAt: at }: Recorded): Step => ({ sequence, at });

/** Appends a step, up to `mostSteps`. The latest is always kept, since it decides whether a note still applies. */
export const withStep = <AnyStep extends Step>(steps: readonly AnyStep[], step: AnyStep): readonly AnyStep[] => [
  ...steps.slice(0, mostSteps - 1),
  step,
];

/** The limits that a purchase stayed below, so that it needed no sealed bids or only one approval. */
export type LimitsKept = Partial<Record<'SEALED_BIDS' | 'APPROVALS', Money>>;

export interface Priced extends Step {
  readonly price: UnitPrice;
}

interface Offer extends Step {
  readonly offerId: string;
  readonly supplierId: string;
  /** The unit price of its first tier. */
  readonly price?: UnitPrice | undefined;
}

export interface Award extends Offer {
  readonly value: Money;
  /** The price of a unit, including freight and charges. */
  readonly unitPrice: number;
  readonly limits: LimitsKept;
  /** What each rule on competition found among the offers, or false if that rule found nothing. */
  readonly found: Partial<Record<FindingRule, Omit<Found, 'key'> | false>>;
}

export interface Purchase {
  readonly kind: 'purchase';
  readonly id: string;
  readonly title: string;
  readonly opened: Step;
  readonly goods: string;
  readonly unit: string;
  readonly isCalledOff?: true;
  readonly baselines: readonly (Priced & { readonly baselineId: string; readonly isAfterOffer?: true })[];
  /** The verified corrections that were declared after an offer, each with the baseline that it replaced. */
  readonly lateBaselines?: readonly { readonly before: Priced; readonly after: Priced }[];
  readonly offers: readonly Offer[];
  /** The offers that corrections have replaced. */
  readonly wrongOffers?: readonly Offer[];
  readonly bidding?: (Step & { readonly closesAt: Instant }) | undefined;
  readonly award?: Award | undefined;
  /** The confirmation of the purchase, with the unit price at which the goods were ordered. */
  readonly paid?: Priced;
}

/**
 * An order round. It is stored only if its supply agreement has a ceiling within a limit for sealed bids or approvals.
 * An agreement with a higher ceiling was approved as a whole, so its rounds can't evade a limit.
 */
interface Round {
  readonly kind: 'round';
  readonly id: string;
  readonly title: string;
  readonly supplierId: string;
  readonly priceListId: string;
  readonly limits: LimitsKept;
  readonly order?:
    | { readonly step: Step; readonly lines: readonly { readonly goods: string; readonly value: Money }[] }
    | undefined;
}

/** A joint action that was recorded afterwards. Its step is its last approval, or its withdrawal. */
export interface PastAction extends Step {
  readonly kind: 'record';
  readonly id: string;
  readonly title: string;
  readonly happenedAt: Instant;
  readonly value: Money;
  /** What `namePeriod` calls the month of its step. */
  readonly monthName: string;
  /** Whether it was recorded, corrected or withdrawn while its year was closed. */
  readonly isInClosedYear: boolean;
  readonly papers: readonly { readonly as: PaperUse['as']; readonly sha256: string }[];
  /** Set if a member entered it, so that its real title is encrypted and `title` is only a placeholder. */
  readonly hasSealedGoods?: true;
  /** Undefined for a sale, and after a withdrawal. */
  readonly bought: RecordedPurchase | undefined;
}

interface RecordedPurchase {
  readonly supplierId: string | undefined;
  readonly limits: LimitsKept;
  readonly needsSealedBids: boolean;
  readonly unit: string;
  readonly priceAlone: UnitPrice | undefined;
  readonly pricePaid: UnitPrice | undefined;
}

/** A finding that the fold counts up, event by event. */
interface Tally extends Found {
  readonly kind: 'tally';
  readonly rule: FindingRule;
  readonly count: number;
}

/** A change of one of the association's rules. */
interface RuleChange extends Step {
  readonly kind: 'rule';
  readonly name: string;
  readonly isLooser: boolean;
  readonly values: Pick<Finding, 'valueBefore' | 'valueAfter'>;
}

/** A write-off or an excuse. */
interface Relief extends Step {
  readonly kind: 'relief';
  readonly enterpriseId: string;
  readonly isUndone?: true;
}

export interface PaperUse extends Step {
  readonly as: 'BILL' | 'OFFER' | 'BASELINE';
  readonly actionId: string;
  /** What the paper proves, such as one bill. Uses with the same `as` and the same `thing` count as one use. */
  readonly thing: string;
  /** The same for all parts of an invoice that covers several rounds. */
  readonly wholeId?: string;
}

export interface Paper {
  readonly kind: 'paper';
  readonly sha256: string;
  readonly uses: readonly PaperUse[];
}

/** The meter of an asset, as it is now. */
export interface Meter {
  readonly assetId: string;
  readonly title: string;
  /** Absent if its readings are not followed. */
  readonly unit?: string | undefined;
  /** The id of the last reading, and so of the last `Stretch`. */
  readonly lastId?: string;
  /** The asset is handed over. */
  readonly isOut?: boolean;
  /** It was handed over, or made a joint run, at some time since the last reading. */
  readonly wasUsed?: boolean;
}

/** The stretch between two readings of a meter. It has the id, the value and the event of the later reading. */
export interface Stretch extends Step {
  readonly id: string;
  readonly value: string;
  readonly isInUse: boolean;
  /** The reading before. Absent for the first of a meter. */
  readonly from?: Step | undefined;
  readonly nextId?: string;
}

/** What the meter of an asset ran in a month: during uses, and in each gap between them. */
interface MeterMonth extends Step {
  readonly kind: 'meter';
  readonly id: string;
  readonly title: string;
  readonly unit: string;
  /** What `namePeriod` calls its year. */
  readonly yearName: string;
  readonly used: string;
  readonly gaps: readonly (Step & Pick<Stretch, 'from'> & { readonly units: string })[];
}

export type Observation = Purchase | Round | PastAction | Tally | RuleChange | Relief | Paper | MeterMonth;

export const observedKinds = ['purchase', 'round', 'record', 'tally', 'rule', 'relief', 'paper', 'meter'] as const;

/** An association's observations by their kind. */
export type Observed = {
  readonly [Kind in Observation['kind']]?: readonly Extract<Observation, { kind: Kind }>[];
};
