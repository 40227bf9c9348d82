// The facts from which the results of a period are computed: what members were billed, what they saved, and what the
// association bore. Each fact says how something stands, and replaces the earlier fact about the same thing. So a
// corrected mistake leaves nothing behind. Amounts are in minor units, such as cents.
//
// Closed statements are computed again from these facts. So a field keeps its meaning, and a new meaning gets a new one.
import type { Instant } from '../values/clock';
import type { EnterpriseId } from '../values/ids';
import type { ActionRef } from './fact';

/** A baseline: what a member would have paid for the same things alone or, in a sale, would have earned alone. */
export interface AmountAlone {
  /** What it is a price for, such as buying alone. */
  readonly basis: string;
  /** A price is `HARD` if it was quoted or paid independently, and `SOFT` if somebody could have chosen it to suit. */
  readonly class: 'HARD' | 'SOFT';
  readonly minor: number;
}

/** What a sale in the books has credited to its sellers. It counts as far as the buyer has paid. */
export interface SaleProceeds {
  /** What the buyer was billed for the goods, and as tax on top. */
  readonly price: number;
  readonly tax: number;
  /** The part of the price that was shared, before costs. */
  readonly shared: number;
  /** The part of the costs that the association keeps. */
  readonly commission: number;
  readonly sellers: readonly {
    readonly enterprise: EnterpriseId;
    /** Its part of what was shared, after costs. */
    readonly earned: number;
    readonly baselines: readonly AmountAlone[];
  }[];
  /**
   * Set if deliveries were corrected after a sharing, so that sellers were credited the wrong amounts. It has the right
   * ones, which count from version 7 on.
   */
  readonly corrected?: Pick<SaleProceeds, 'shared' | 'sellers'>;
}

export const noProceeds: SaleProceeds = { price: 0, tax: 0, shared: 0, commission: 0, sellers: [] };

export type AccountHeading = 'billed' | 'earned' | 'invested' | 'dividends' | 'dues';

/** Facts about one member. Amounts have the sign of its account: positive if it owes them. */
interface MemberFacts {
  /** The times at which the member got goods, used a machine, delivered or voted. Empty if it did not after all. */
  tookPart: { times: readonly Instant[]; isUnconfirmed?: boolean };
  /** `bill` is the member's whole bill before disputes. `compared` is the part of it that the `baselines` cover. */
  compared: {
    bill: number;
    compared: number;
    baselines: readonly AmountAlone[];
    at: Instant;
    /** The suppliers' tax that is contained in `compared`. */
    tax?: number;
    /** For a machine: the tax in `bill` that the association owes. */
    owedTax?: number;
    /** In a round: the `net` bill for things without a hard baseline, and how much of it the association keeps. */
    uncompared?: { net: number; kept: number };
    /** In a record: what a grant paid for the member's things, beside its bill. */
    subsidy?: number;
    /** In a record: set if the bill is on no account. */
    isSettledOutside?: boolean;
    /** In a sale: set while no person who sells nothing stands behind the baseline, which then counts as soft. */
    isUnchecked?: boolean;
    /** Set if all of the bill is compared, even if it was zero before a dispute. */
    isWhollyCompared?: boolean;
  };
  /**
   * A charge that is posted only with a monthly `invoice`. `rent` is the part that the machine's owner gets, and `tax`
   * the part that the association owes.
   */
  accrued: { id: string; minor: number; rent: number; tax?: number; at: Instant; invoice?: string };
  /** What the member was asked to give to a machine's funding, before any money was returned. */
  called: { minor: number };
  /** The bill for a part of the action, such as a booking, is on a monthly invoice. That invoice is another part. */
  invoiced: { invoice: string };
  /** A correction of an invoiced bill is on the monthly invoice with this id. */
  invoicedAgain: { id: string };
  /**
   * A bill or a credit on the member's account. `open` is the amount that is not settled, and `lost` is the amount that
   * was written off. A contribution is money with which the member buys a share or joins a funding.
   */
  item: {
    id: string;
    heading: AccountHeading;
    minor: number;
    open: number;
    lost: number;
    at: Instant;
    isContribution: boolean;
  };
  /**
   * In a record: the part of the member's share that its outlay had settled, and that it owes again because the outlay
   * was wrong. It counts from version 7 on.
   */
  reopened: { open: number; lost: number; at: Instant };
  /** In a record whose payers are repaid directly: what was given up of the member's debts (`unpaid`) and claims (`borne`). */
  givenUp: { unpaid: number; borne: number };
  /** The amount that the member was asked to pay ahead, and that no bill has used yet. */
  prepaid: { minor: number };
  /** A decision on a dispute changed the member's bill. */
  disputed: { id: string; minor: number; decision?: string };
  /** A dispute was opened. `isNotOurs` says that the bill concerns somebody else. */
  claimed: { id: string; isNotOurs: boolean };
  /** The decision with this id ended a dispute. */
  decided: { id: string; dispute: string };
}

/** Facts about a joint action as a whole. */
interface ActionFacts {
  /** When the goods arrived, or the campaign ended. */
  happened: { at: Instant };
  /**
   * The members' contributions paid for something that they share. `spent` is its cost. `compared` is the part of that
   * cost which is compared with what each of the `users` would have paid alone.
   */
  pooled: {
    spent: number;
    compared: number;
    baselines: readonly AmountAlone[];
    users: readonly EnterpriseId[];
    /** The part of `spent` for which nobody got anything: lost advances, or all of it after a cancellation. */
    lost: number;
    /** The tax in `spent`. Members pay it, and grants only what their contributions don't cover. */
    tax?: number;
    /** The part of `spent` that the association bears. Releases up to 0.7 did not state it. */
    uncovered?: number;
  };
  /** A grant towards what was spent. */
  granted: { id: string; minor: number };
  /**
   * A cost or a loss of the association. Negative for a fee or other money that covers such costs. `isFinancing` is set
   * if only capital or a loan changed, and nothing was used up.
   */
  borne: { id: string; minor: number; at: Instant; isFinancing?: true };
  /** What the association charges a sale itself. A negative amount states what has been shared of all such charges. */
  charged: { id: string; minor: number; at: Instant };
  /** Unless it is `noProceeds`, this takes the place of the sellers' `compared` from version 6 on. */
  proceeds: SaleProceeds & { at: Instant };
  /** How much of a buyer's bill is `open`, and how much was written off (`lost`). Both include tax. */
  owedByBuyer: { id: string; open: number; lost: number };
  /** What a purchase or round leaves to the later rounds of its book, or takes from earlier ones. */
  stock: {
    book: string;
    at: Instant;
    /** The cost of the goods that nobody took. */
    leftovers: number;
    /** What the association keeps for things without a hard baseline, such as goods from its shelf. */
    margin?: number;
    /** The deposits on goods from the shelf, less their refunds. */
    deposits?: number;
    /** The refunds for the supplier's crates. */
    refunds?: number;
    /** The share of suppliers' credits to the association that falls on goods without a hard baseline. */
    credits?: number;
  };
  /** A machine's price without grants, the grants for it, and when it went into service. */
  acquired: { price: number; granted: number; commissionedAt?: Instant };
  /** A machine lost value. `isGranted` is set for the part that a grant or a gift paid. */
  worn: { id: string; minor: number; at: Instant; isGranted: boolean };
  /** What a machine was sold for. */
  sold: { id: string; minor: number; at: Instant };
  /** A running cost of a machine, such as a repair. */
  upkeep: { id: string; minor: number; at: Instant; dueAt: Instant };
  /** A machine's funding reached its target. `lost` is what its givers bear once the rest was returned. */
  raised: { id: string; openedAt: Instant; called: number; granted: number; lost?: number };
  /** What was left of the funding with this id went back to its givers. */
  returned: { id: string; at: Instant };
}

/** Turns a table of facts into a union, in which `fact` holds the name: `{ fact: 'prepaid', minor }` and so on. */
type Tagged<Facts> = { [Name in keyof Facts]: Readonly<{ fact: Name } & Facts[Name]> }[keyof Facts];

export type ResultFact = { readonly action: ActionRef } & (
  | (Tagged<MemberFacts> & { readonly enterprise: EnterpriseId })
  | (Tagged<ActionFacts> & { readonly enterprise?: undefined })
);
