// What the table `observed` keeps for the rules. It grows with purchases and with unusual events, and not with the log.
import type { UnitPrice } from '@jointly/domain';
import type { Instant, Money, SealedAt } from '@jointly/kernel';

/** An event: its number in the log, and when it was recorded. */
export interface Step {
  readonly sequence: number;
  readonly at: Instant;
}

/** The most events that one finding lists. */
export const mostSteps = 50;

export const toStep = ({ sequence, recordedAt }: { sequence: number; recordedAt: Instant }): Step => ({
  sequence,
  at: recordedAt,
});

/** The latest step is always kept, since it decides whether a note still answers a finding. */
export const withStep = <One extends Step>(steps: readonly One[], step: One): readonly One[] => [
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
}

export interface Award extends Offer {
  readonly value: Money;
  readonly limits: LimitsKept;
  readonly reason: SealedAt;
  /** The valid offers at that time, the cheapest first, each with its total and its price list as a text. */
  readonly compared: readonly (Offer & { readonly total: Money; readonly priceList: string })[];
  readonly isCheapest: boolean;
}

export interface Purchase {
  readonly kind: 'purchase';
  readonly id: string;
  readonly title: string;
  readonly opened: Step;
  readonly goods: string;
  readonly unit: string;
  readonly isCalledOff?: true;
  readonly baselines: readonly (Priced & { readonly baselineId: string })[];
  readonly offers: readonly Offer[];
  readonly bidding?: (Step & { readonly closesAt: Instant }) | undefined;
  readonly award?: Award | undefined;
  readonly paid?: Priced;
}

/** Only rounds whose agreement has a ceiling below a limit are kept. A higher ceiling was approved as a whole. */
interface Round {
  readonly kind: 'round';
  readonly id: string;
  readonly title: string;
  readonly supplierId: string;
  readonly priceListId: string;
  readonly limits: LimitsKept;
  readonly order?:
    | (Step & { readonly lines: readonly { readonly goods: string; readonly value: Money }[] })
    | undefined;
}

/** Payments that belong together, with the events of the first ones. */
export interface Payments {
  readonly count: number;
  readonly total: Money;
  readonly steps: readonly Step[];
}

/** The late payments that were entered in one month. */
interface LatePayments extends Payments {
  readonly kind: 'late';
  readonly hasPaper: boolean;
}

/** The payments that followed a change. */
interface PaymentsAfterChange extends Payments {
  readonly kind: 'change';
  readonly change: Change;
}

/** A new contact of a person or a supplier. Without either, a new account that members pay to. */
export interface Change extends Step {
  readonly personId?: string;
  readonly supplierId?: string;
}

/** A change of one of the association's rules. */
interface RuleChange extends Step {
  readonly kind: 'rule';
  readonly name: string;
  readonly isLooser: boolean;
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
  /** Uses with the same `as` and the same `thing` are one. */
  readonly thing: string;
}

export interface Paper {
  readonly kind: 'paper';
  readonly sha256: string;
  readonly uses: readonly PaperUse[];
}

/** The approvals of one year in which two officers acted, while there were more. */
interface Approvals {
  readonly kind: 'approvals';
  readonly year: string;
  readonly personIds: readonly string[];
  readonly count: number;
  readonly steps: readonly Step[];
}

/** The decisions of one month in which an officer had an interest. `variant` says who the other person was. */
interface OwnMatters {
  readonly kind: 'ownMatters';
  readonly key: string;
  readonly variant: 'INTERESTED_OFFICER' | 'DELEGATE';
  readonly steps: readonly Step[];
}

export type Observation =
  | OwnMatters
  | Purchase
  | Round
  | LatePayments
  | PaymentsAfterChange
  | RuleChange
  | Relief
  | Paper
  | Approvals;

/** An association's observations by their kind. */
export type Observed = {
  readonly [Kind in Observation['kind']]?: readonly Extract<Observation, { kind: Kind }>[];
};
