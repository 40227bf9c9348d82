import type { Map } from 'immutable';
import type { BilledLine } from '../../../invoices/content';
import type { TaxedAction } from '../../../invoices/decision-lines';
import type { Waivers } from '../../../accounts/rules/waiver';
import type { EnterpriseId, EventId, Instant, Money, PersonId, Quantity } from '@jointly/kernel';
import type { TradeDay } from '../../../accounts/settlement/trade-day';
import type { Delegates } from '../../../authority/delegates';
import type { UnconfirmedCommands } from '../../../authority/unconfirmed-commands';
import type { Progress } from '../../../parts/progress';
import type { UnitPrice } from '../../../framework/price';
import type { Tender } from '../tender/tender';
import type { BaselineBasis } from '../../../joint-action/baseline';
import type { Tier } from '../../../parts/tiers';
import type { FrozenBaseline, InvoiceLine, MemberPrice, ReturnedGoods } from '../events/schemas';
import type { demandFields, offerFields, RecordedBulkPurchaseEvent } from '../events';
import type { Absent } from '../../../framework/existing';
import type { FieldValues } from '../../../framework/schemas';

// The state of a bulk purchase. Members state their demand, suppliers make offers, and one offer is awarded. Members
// then commit, and the confirmation orders the goods. These are delivered and inspected, and the invoices are shared.

export interface Invitation {
  readonly response: 'NONE' | 'JOINED' | 'DECLINED';
}

interface Demand extends Readonly<FieldValues<typeof demandFields>> {
  /** The last event with this demand. */
  readonly statedBy: EventId;
}

export interface Baseline {
  readonly basis: BaselineBasis;
  readonly schedule: readonly Tier[];
  readonly memberPrices: readonly MemberPrice[];
  readonly declaredBy: PersonId;
  readonly status: 'DECLARED' | 'VERIFIED';
  /** The verified baseline that it replaces once it is verified itself. */
  readonly corrects?: string;
}

/** A supplier's offer. All prices are in the purchase's currency, also if the supplier named them in another one. */
export interface Offer extends Readonly<FieldValues<typeof offerFields>> {
  readonly offerId: string;
  /** The currency of an offer with an `exchange` rate. Prices and charges are converted already. */
  readonly quotedCurrency?: string;
  readonly termsVersion: number;
  /** When a sealed bid was received. */
  readonly receivedAt?: Instant;
  /**
   * Whether it can't be chosen: it expired, the supplier will not deliver, or it is a bid on paper that nobody
   * confirmed.
   */
  readonly expired: boolean;
  /** Who entered it from paper, while it waits for another person. */
  readonly enteredBy?: PersonId | undefined;
  /** For a bid on paper: the hash of that paper. */
  readonly paperHash?: string;
  /** For a bid on paper: the bid that it replaces once it is confirmed. */
  readonly corrects?: string;
}

interface Award {
  readonly offerId: string;
  /** If one approval is enough: the largest amount that may be bought under this award. */
  readonly limit?: Money;
  readonly proposedBy: PersonId;
  readonly approvedBy: readonly PersonId[];
  readonly approvalsOutstanding: number;
}

export interface Commitment {
  readonly quantity: Quantity;
  readonly maximumLandedUnitPrice: UnitPrice;
  readonly baselines: readonly FrozenBaseline[];
  readonly estimatedCost: Money;
  /** Set if the price exceeded the member's maximum, or its order was corrected to zero. It is no longer committed. */
  readonly released?: true;
  /** The event that made the commitment. */
  readonly madeBy: EventId;
}

export interface Share {
  readonly quantity: Quantity;
  readonly cost: Money;
}

/** The order and the members' parts of it. */
interface Confirmation {
  readonly supplierId: string;
  readonly quantity: Quantity;
  readonly landedCost: Money;
  readonly orderedAt: Instant;
  /** The members' parts that are recorded so far. They are complete once the purchase has no `sharing`. */
  readonly shares: Map<EnterpriseId, Share>;
}

/** The progress of a decision that has one event for each member. These events may take several appends to the log. */
export interface Sharing {
  /** What is shared: the order, the accepted goods, or the costs of an allocation. */
  readonly of: 'CONTRACT' | 'DELIVERY' | { readonly allocationId: string };
  /** The number of the members' events. */
  readonly all: number;
  /** How many of these events are recorded so far. */
  readonly told: number;
}

export interface Delivery extends Pick<RecordedBulkPurchaseEvent<'DeliveryRecorded'>['data'], 'fillsOrders'> {
  readonly arrivedAt: Instant;
  readonly quantity: Quantity;
  readonly freeQuantity?: Quantity | undefined;
  readonly recordedBy: PersonId;
  readonly inspection?: { readonly accepted: Quantity; readonly rejected: Quantity };
  /** Set while a corrected delivery, of which goods had been accepted, waits for its new inspection. */
  readonly wasAccepted?: true;
}

/** Each member's quantity after the delivery is complete. */
export interface Accepted {
  /** The quantities that are recorded so far. */
  readonly accepted?: Map<EnterpriseId, Quantity>;
  /** The parts of these quantities that came for free, and bear no cost. */
  readonly free?: Map<EnterpriseId, Quantity> | undefined;
  /** The accepted quantity above all commitments. */
  readonly surplus?: Quantity;
  /** Where and when members collect the latest delivery. */
  readonly collection?: string;
}

/** What members took in place of their planned parts. */
interface HandOut {
  /** The accepted quantity that was handed out. */
  readonly of: Quantity;
  readonly taken: Map<EnterpriseId, Quantity>;
}

export interface Invoice extends TradeDay {
  readonly supplierId: string;
  readonly number: string;
  readonly lines: readonly InvoiceLine[];
  readonly total: Money;
  /** Its total in the currency of the offer, if it was written in that. */
  readonly foreignAmount?: Money;
  /** The part of the total that is tax which the association gets back. */
  readonly recovered?: Money;
  /** Its own date, if one was given. */
  readonly invoicedAt?: Instant;
  readonly dueAt: Instant;
  readonly recordedBy: PersonId;
  /** For a credit note: the invoice that it reduces. */
  readonly credits?: string;
  /** For a credit note: the goods that went back. */
  readonly returned?: readonly ReturnedGoods[];
  /** For a credit note that lowers the price: the earlier notes for goods that went back. Those goods get none of it. */
  readonly afterReturns?: readonly string[];
  /** The invoice that it replaces. That one stands while this one waits for approval. */
  readonly corrects?: string;
  /**
   * Absent if the invoice needs no second person. With `AWAITED`, it is not owed until it is approved. With `ASKED`, it
   * is owed already, but is questioned because less was accepted than it charges for. `GIVEN` means approved.
   */
  readonly approval?: 'AWAITED' | 'ASKED' | 'GIVEN';
  /** Present while members pay for the invoice: it was shared, and was not reversed after being voided. */
  readonly allocationId?: string;
  /** The quantities by which it was shared. A reversal uses the same ones, whatever was accepted since. */
  readonly sharedBy?: Accepted;
  /** The quantities before a hand-out changed them. Until the invoice is shared again, it has no `sharedBy`. */
  readonly sharedBefore?: Accepted;
  /** The allocation that shared it first. It stays after a reversal. */
  readonly firstAllocationId?: string;
  /** Set if a second person let the association bear a part of it. */
  readonly isAbsorbed?: true;
  readonly voided?: true;
  readonly settled: boolean;
}

/** The total of all allocations so far for one member. */
export interface MemberCost {
  /** The cost before the part above the member's maximum is deducted. */
  readonly cost: Money;
  readonly charged: Money;
  /** Tax that is added to it. */
  readonly tax: Money;
  /** The suppliers' tax that is contained in `cost`, in minor units. Absent if there is none. */
  readonly supplierTax?: number;
  /** `cost` by kind and rate, if a registered association resells each line at its own rate. */
  readonly resold?: readonly BilledLine[];
  /** What its billings have used of its prepayment, and what their invoices state of it, in minor units. */
  readonly prepaid?: readonly { readonly billingId: string; readonly used: number; readonly stated: number }[];
  /** Whether it includes goods, and not only freight or fees. */
  readonly includesGoods: boolean;
  /** The allocations for which it got a numbered invoice, and the quantity that these invoices state together. */
  readonly billings: readonly string[];
  readonly invoicedQuantity: string;
  /** The free and the returned goods that they state. */
  readonly freeQuantity?: string;
  readonly returnedQuantity?: string;
}

interface Charge {
  readonly enterpriseId: EnterpriseId;
  readonly amount: Money;
  readonly settled: boolean;
  readonly dueAt?: Instant;
}

export interface CostAllocation extends TradeDay {
  readonly invoiceIds: readonly string[];
  readonly dueAt: Instant;
  /** The allocation that this one reverses. */
  readonly undoes?: string;
  /** The rate of a registered association. */
  readonly taxRate?: string;
  /** Set if members get numbered invoices. */
  readonly invoiced?: true;
}

type Opened = Readonly<RecordedBulkPurchaseEvent<'BulkPurchaseOpened'>['data']>;

/** The state of a purchase. Its phase is not stored, but derived in `phase.ts`. */
export interface Purchase extends Opened, Accepted, Pick<TaxedAction, 'taxedItems' | 'taxedIncreases'> {
  readonly status: 'UNDERWAY' | 'FAILED' | 'CANCELLED' | 'CLOSED';
  /** Set once it was closed, even if reopened. The association then bears costs above maximum prices automatically. */
  readonly wasClosed?: true;
  /** When it was closed. Absent while it is open. */
  readonly closedAt?: Instant;
  /** The settled charges and invoices whose money a corrected bill may take back, and until when the purchase waits. */
  readonly provisional?: Map<string, Instant>;
  /**
   * The time of the last event after which `ContinuePurchase` follows. That command uses the association's rules at
   * this time.
   */
  readonly movedAt: Instant;
  /** The invoices that were recorded since that event. They await approval, and `ContinuePurchase` ignores them. */
  readonly newerInvoices: readonly string[];
  readonly openedAt: Instant;
  readonly openedBy: PersonId;
  /** The oldest version of the terms under which demands and offers still count. */
  readonly answersCountFrom: number;
  /** The id of the opening event. Members don't know it, so it is a secret offset for the steps of `progress`. */
  readonly openedIn: EventId;
  readonly invitations: Map<EnterpriseId, Invitation>;
  readonly demands: Map<EnterpriseId, Demand>;
  /** The people who acted for each member. */
  readonly delegates: Delegates;
  /** Members' commands that were recorded from signed papers and wait for another person. */
  readonly words: UnconfirmedCommands;
  /** How full the pool is, in the coarse steps that are published to members. */
  readonly progress: Progress;
  readonly demandClosed: boolean;
  /** Present in a purchase at a known price, which has no demands. */
  readonly knownPrice?: Omit<RecordedBulkPurchaseEvent<'KnownPriceStated'>['data'], 'purchaseId' | 'item'>;
  readonly baselines: Map<string, Baseline>;
  readonly offers: Map<string, Offer>;
  readonly award?: Award;
  /** The latest invitation to sealed bids. */
  readonly tender?: Tender;
  /** Officers with a personal interest in a supplier. */
  readonly conflicts: readonly PersonId[];
  readonly commitments: Map<EnterpriseId, Commitment>;
  /** The sum of the current commitments. */
  readonly committedQuantity: Quantity;
  /** Whether the purchase could go ahead when commitments closed. It is absent while commitments are open. */
  readonly thresholdMet?: boolean;
  /** The order that was placed with the supplier. */
  readonly confirmation?: Confirmation;
  /** When the ordered goods are expected, if a coordinator has said so. */
  readonly deliveryAt?: Instant;
  readonly deliveries: Map<string, Delivery>;
  /**
   * The accepted quantity for which members were billed. It is set when a delivery or an inspection is corrected, and
   * removed when the delivery is complete again.
   */
  readonly acceptedBefore?: Quantity;
  readonly handOut?: HandOut;
  /** A hand-out that waits for another person. */
  readonly recordedHandOut?: Pick<HandOut, 'taken'> & { readonly handOutId: string; readonly by: PersonId };
  /** Present while the events of a decision about members are still being recorded. */
  readonly sharing?: Sharing;
  readonly invoices: Map<string, Invoice>;
  readonly allocations: Map<string, CostAllocation>;
  readonly memberCosts: Map<EnterpriseId, MemberCost>;
  /** What members have to pay: prepayments before the order, and their parts of the costs. */
  readonly charges: Map<string, Charge>;
  /** The prepayments that members were asked for, in minor units, without what was deducted from their charges. */
  readonly prepayments: Map<EnterpriseId, number>;
  /** The cost that members need not pay ahead for, in minor units. */
  readonly waivers?: Waivers;
  /** When members that had not paid were last left out. */
  readonly leftOutAt?: Instant;
  /** What the association's reserve pays of the costs that were shared so far, in minor units. */
  readonly fromReserve: number;
  /** All that the association bears of the costs, from its reserve or as a loss, in minor units. */
  readonly borne: number;
  /** The part of that loss which is for goods that no member took. */
  readonly leftovers?: number;
}

export type BulkPurchaseState = Absent | Purchase;

export const noPurchase: BulkPurchaseState = { status: 'ABSENT' };
