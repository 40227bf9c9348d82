// Facts say what an event means for participation, savings or reliability, in words that all kinds of joint action
// share. For example, an enterprise is `invited`, has `responded`, and has `committed` itself. What it then has to do
// is an obligation: `obligationDue` announces it, and `obligationDischarged` says how well it was kept.
import type { ActionKind } from '../values/action-kinds';
import type { Instant } from '../values/clock';
import type { AssociationId, EnterpriseId } from '../values/ids';
import type { Money } from '../values/money';
import type { Quantity } from '../values/quantity';

/** What belongs to no joint action names its dues, its opening list, its enterprise or its book instead. */
export type ActionRefKind = ActionKind | 'dues' | 'openingList' | 'enterprise' | 'book';

/** The joint action that a fact belongs to. */
export interface ActionRef {
  readonly kind: ActionRefKind;
  readonly id: string;
  /**
   * The part of the action that the fact is about, such as one booking or run of a shared asset, where an enterprise
   * takes part again and again. Facts about one part do not change those about others.
   */
  readonly part?: string;
}

/** What is open or written off of the part of a debt that has one due date, in minor units. */
export interface UnpaidPart {
  readonly dueAt: Instant;
  /** The last moment at which a payment is on time: the end of the local due day. */
  readonly lateAfter: Instant;
  /** For an unconfirmed bill: the end of the member's time to answer. */
  readonly countsAfter?: Instant;
  readonly minor: number;
  readonly writtenOff: number;
}

export type SavingStage = 'ESTIMATED' | 'CONTRACTED' | 'REALISED' | 'VERIFIED';

/**
 * The basis that joint sales are compared with: what traders pay at the gate. Here more is better, and the
 * `baselineCost` and `jointCost` of a saving hold income instead of costs.
 */
export const gatePrice = 'GATE_PRICE';

/** The basis for what members sold because of a campaign. It is compared with zero, and more is better. */
export const campaignSales = 'CAMPAIGN_SALES';

/**
 * The vocabulary that participation, savings and reliability are computed from. Each kind of joint action translates
 * its events into facts, and the indicators read nothing else.
 */
export type FactBody =
  | { readonly fact: 'invited'; readonly enterprise: EnterpriseId }
  | {
      readonly fact: 'responded';
      readonly enterprise: EnterpriseId;
      /** NONE takes back an answer that was entered for the wrong enterprise. */
      readonly response: 'JOINED' | 'DECLINED' | 'NONE';
      readonly reason?: string;
    }
  /** The days on which the enterprise took part, by a record that was made afterwards. Empty if it did not after all. */
  | { readonly fact: 'recorded'; readonly enterprise: EnterpriseId; readonly times: readonly Instant[] }
  | { readonly fact: 'intended'; readonly enterprise: EnterpriseId; readonly quantity?: Quantity }
  | {
      readonly fact: 'committed';
      readonly enterprise: EnterpriseId;
      readonly quantity?: Quantity;
      /** The most that the enterprise binds itself to pay; null where no money is involved. */
      readonly value: Money | null;
      /** False when this fact withdraws an earlier commitment, which `Fact.supersedes` names. */
      readonly binding: boolean;
    }
  | {
      readonly fact: 'obligationDue';
      readonly obligation: string;
      readonly of: 'PAYMENT' | 'QUANTITY' | 'BOOKING' | 'RETURN' | 'CONTRIBUTION';
      readonly enterprise: EnterpriseId;
      readonly counterparty: string;
      /** Present where the counterparty is a member too. */
      readonly betweenMembers?: true;
      readonly dueAt: Instant;
      readonly graceDays: number;
      readonly value: Money | null;
      /** For a payment: the minor units that are open or were written off. Absent if there are none. */
      readonly unpaid?: number;
      /** The part of `unpaid` that was written off. Absent if there is none. */
      readonly writtenOff?: number;
      /** `unpaid` by its due dates, the earliest first. If absent, all of it is late after `dueAt`. */
      readonly unpaidParts?: readonly UnpaidPart[];
      /** Present if the enterprise could get the money back: a prepayment that is not billed yet, or use of its own asset. */
      readonly unbilled?: true;
    }
  /** Says how a booking, a run or a prepayment was billed. It also covers obligations whose ids begin with this one. */
  | {
      readonly fact: 'obligationInvoiced';
      readonly obligation: string;
      readonly enterprise: EnterpriseId;
      /** For a monthly invoice: the part of the joint action that it belongs to. */
      readonly invoice?: string;
      /** The amount of the bill, in minor units. */
      readonly billed?: number;
    }
  /** Corrects the value of an obligation. How it was kept stays as it is. */
  | {
      readonly fact: 'obligationRevalued';
      readonly obligation: string;
      readonly enterprise: EnterpriseId;
      readonly value: Money | null;
    }
  /** A debt that no indicator counts, such as dues. While it is overdue, the enterprise has no good record. */
  | {
      readonly fact: 'otherDebt';
      readonly obligation: string;
      readonly enterprise: EnterpriseId;
      readonly dueAt: Instant;
      readonly value: Money;
      /** The minor units that are open or were written off. */
      readonly unpaid: number;
      /** The part of `unpaid` that was written off. Absent if there is none. */
      readonly writtenOff?: number;
      /** `unpaid` by its due dates, the earliest first. If absent, all of it is late after `dueAt`. */
      readonly unpaidParts?: readonly UnpaidPart[];
    }
  | {
      readonly fact: 'obligationDischarged';
      readonly obligation: string;
      readonly enterprise: EnterpriseId;
      /** How well it was kept, from 0 (not at all) to 1 (fully), with at most 6 decimals. NEUTRAL does not count. */
      readonly outcome: string;
      /** The share of the obligation's value that this discharges, from 0 to 1, with at most 6 decimals. */
      readonly share: string;
      /** The time of discharge, or the due time plus the grace period if that is earlier. */
      readonly observedAt: Instant;
      /** Present if the enterprise paid this part itself: when it counts as paid. */
      readonly paidAt?: Instant;
      /** For a late payment: the last moment at which this part would have been on time. If absent, the due time. */
      readonly lateAfter?: Instant;
      /** Present if nobody has paid this part: its grace period has ended, or it was written off. */
      readonly unpaid?: true;
    }
  | {
      readonly fact: 'obligationSetAside';
      readonly obligation: string;
      readonly enterprise: EnterpriseId;
      /**
       * If true, the obligation is excused: a failure to keep it does not count from here on. If false, it counts. This
       * also holds for the parts of the obligation, whose ids begin with the obligation's id.
       */
      readonly aside: boolean;
      /** Present while a dispute about it is open. This changes no figure. */
      readonly disputed?: true;
    }
  /**
   * A price that savings are compared with was verified and can't change any more. It is `HARD` if it was quoted or paid
   * independently of the offers, and `SOFT` if somebody could have chosen it to suit.
   */
  | {
      readonly fact: 'baselineLocked';
      readonly baseline: string;
      /** What it is a price for, such as buying alone. Only savings on the same basis are added up. */
      readonly basis: string;
      readonly class: 'HARD' | 'SOFT';
    }
  | {
      readonly fact: 'saving';
      readonly stage: SavingStage;
      readonly enterprise: EnterpriseId;
      readonly baseline: string;
      readonly basis: string;
      readonly class: 'HARD' | 'SOFT';
      readonly quantity: Quantity;
      /** What the member would have paid alone: the baseline price times the quantity. */
      readonly baselineCost: Money;
      /** What the member pays in the joint action: the landed price times the quantity. */
      readonly jointCost: Money;
      /** The part of `jointCost` that others paid, such as a municipality. It is no saving. */
      readonly subsidy?: Money;
      /** The suppliers' tax that the member pays on top of `jointCost`, in minor units. Early statements count it. */
      readonly tax?: number;
      /** Set if this saving no longer counts, and no other takes its place. */
      readonly isWithdrawn?: true;
    }
  /** How much the enterprise has committed itself to pay, and the part of it that is secured. */
  | {
      readonly fact: 'exposure';
      readonly enterprise: EnterpriseId;
      readonly value: Money;
      readonly secured: Money;
    }
  /**
   * The enterprise becomes a member, or is no longer one. Rates are measured against the members. Its `action` is the
   * record of the enterprise.
   */
  | { readonly fact: 'membership'; readonly enterprise: EnterpriseId; readonly active: boolean }
  /** The enterprise was joined to another entry as its duplicate, or was separated again. */
  | { readonly fact: 'duplicate'; readonly enterprise: EnterpriseId; readonly isJoined: boolean }
  /** These parties acted together. One fact names all of them; readers derive the pairs. */
  | {
      readonly fact: 'tie';
      readonly parties: readonly string[];
      /** Set if these parties replace those of the joint action's earlier tie. */
      readonly isCorrection?: true;
      /** The day of a joint action that was recorded afterwards. */
      readonly happenedAt?: Instant;
      /** Set if one of the parties let its machine to the others. */
      readonly isHire?: true;
    };

/** A fact as it is stored. Facts are never changed: a correction names the fact that it supersedes. */
export type Fact = FactBody & {
  readonly id: string;
  readonly supersedes?: string;
  readonly association: AssociationId;
  readonly action: ActionRef;
  readonly occurredAt: Instant;
};

/** What a translation returns. The projection adds id, association and time from the event. */
export type NewFact = FactBody & { readonly action: ActionRef; readonly id?: string; readonly supersedes?: string };
