// The state of a joint sale. Members promise goods, and a contract with one buyer binds them. Their deliveries go to
// the buyer in lots, and what the buyer pays is shared among them.
import type { Static } from '@sinclair/typebox';
import type { Map, Set } from 'immutable';
import {
  enumSchema,
  money,
  orThrow,
  type ActionRef,
  type EnterpriseId,
  type EventId,
  type Instant,
  type Money,
  type PersonId,
  type Quantity,
} from '@jointly/kernel';
import type { TradeDay } from '../../accounts/settlement/trade-day';
import type { Delegates } from '../../authority/delegates';
import type { UnconfirmedCommands } from '../../authority/unconfirmed-commands';
import type { BilledLine } from '../../invoices/content';
import type { Progress } from '../../parts/progress';
import type { LotResult, PriceList, Promised, SaleData } from './events';
import type { Absent } from '../../framework/existing';

export type Offer = Omit<SaleData<'SaleOfferRecorded'>, 'evidence'>;
type Proposal = SaleData<'SaleContractProposed'>;
export type Contract = SaleData<'SaleContracted'>;

export interface GatePrices extends PriceList {
  readonly notedAt: Instant;
  readonly notedBy: PersonId;
  readonly isCorrectedAfterOffer?: true;
  readonly lacksProof?: true;
}

/** What only a sale to a known buyer keeps. */
interface KnownBuyerState {
  readonly promisesDueAt: Instant;
  /** Set once that deadline has passed, or a contract was proposed before it. */
  readonly havePromisesEnded: boolean;
  /** The deadline for deliveries, if the first contract was approved after it. */
  readonly missedDueAt?: Instant;
  readonly hasSeveralLots: boolean;
  /** Who recorded the latest offer, and the hash of its paper. */
  readonly offerBy: PersonId;
  readonly offerHash?: string;
  /** Who recorded traders' prices last. */
  readonly gatePricesBy: PersonId;
}

/** Where the check of the traders' prices stands. At most one field is set. */
interface PriceCheck {
  readonly waitingId?: string;
  readonly approvedBy?: PersonId;
  readonly isRejected?: true;
}

/** Gate prices that change a gain that was shared. They count once another person has shared the proceeds again. */
interface GateCorrection {
  readonly by: PersonId;
  readonly formerPrices: PriceList['prices'];
  readonly prices: PriceList['prices'];
}

/** How a moved deadline affects a member that still had to deliver. */
export const dateStandings = enumSchema('SaleDateStanding', 'How a moved deadline for handing over affects a member.', {
  MAY_WITHDRAW: 'The deadline is later. The promise holds unless the member withdraws it.',
  MUST_AGREE: 'The deadline is earlier. It binds the member only once it agrees.',
  WITHDRAWN: 'The member withdrew what it still had to deliver.',
});

export interface Delivery extends TradeDay {
  readonly enterpriseId: EnterpriseId;
  readonly grade: string;
  readonly quantity: Quantity;
  readonly weighedAt: Instant;
  readonly plots?: readonly string[];
  /** The advance that was credited for it. */
  readonly advance: Money;
  /** The latest item that credited a part of it. */
  readonly creditId?: string;
  /** All items that changed its advance and count on `tradedAt`. */
  readonly itemIds?: readonly string[];
}

export interface Lot {
  readonly reference: string;
  readonly grade: string;
  /** The deliveries in the lot with their latest weights. */
  readonly deliveries: readonly { readonly deliveryId: string; readonly quantity: Quantity }[];
  readonly sentBy: PersonId;
  /** The buyer's result, and the contract that applied. */
  readonly result?: LotResult & TradeDay & { readonly accepted: Quantity; readonly amount: Money };
  readonly contract?: Contract;
  /** A corrected contract that changes the lot's bill. It stays here until the lot is billed again. */
  readonly correctedContract?: Contract;
  /** The billing of the buyer's invoice, and the sum of its lines and those of all corrections. */
  readonly invoiced?: { readonly billingId: string; readonly lines: readonly BilledLine[] };
  /** The part payment that two people agreed to share, in minor units. It counts while the lot's bill is open. */
  readonly sharedPart?: number;
  /** What the latest sharing took from this lot, in minor units. The opening values of releases up to 0.7 lack it. */
  readonly sharedIncome?: number;
}

export type Cost = Omit<SaleData<'SaleCostRecorded'>, 'saleId' | 'evidence' | 'difference' | 'itemId'> & {
  /** The person who recorded it alone. Absent if a second person approved it. */
  readonly by?: PersonId;
  /** All items that changed its amount and count on `tradedAt`. */
  readonly itemIds?: readonly string[];
};

/** What a member was credited so far, and how its part was calculated the last time. */
export interface Credit {
  readonly advances: Money;
  /** Advances and its parts of the proceeds. */
  readonly inAll: Money;
  /** Its latest part of the proceeds. */
  readonly share?: SaleData<'MemberProceedsShared'>;
}

/** One sharing of the proceeds. */
interface Sharing {
  readonly shareId: string;
  readonly by: PersonId;
  readonly isFinal: boolean;
  readonly isVerified: boolean;
  readonly isRejected?: true;
}

/** The value of `shared` if a gain is verified after a change has removed its sharing from the state. */
interface VerificationOnly {
  readonly shareId?: undefined;
  readonly by?: undefined;
  readonly isFinal?: undefined;
  readonly isVerified: true;
  readonly isRejected?: true;
}

/** The state of a joint sale. Its phase is derived by `salePhase`. */
export interface Sale extends Readonly<Omit<SaleData<'JointSaleOpened'>, 'promisesDueAt' | 'hasSeveralLots'>> {
  readonly status: 'UNDERWAY' | 'CANCELLED';
  readonly openedAt: Instant;
  /** The id of the opening event. No member knows it, so it can blur the published progress (`calculateProgressStep`). */
  readonly openedIn: EventId;
  readonly promises: Map<EnterpriseId, readonly Promised[]>;
  /** The members whose harvest was lost, so that what is missing does not count against them. */
  readonly excused: Set<EnterpriseId>;
  /** Absent until the deadline for handing over is moved. Members that have agreed to the new one are left out. */
  readonly dateStandings?: Map<EnterpriseId, Static<typeof dateStandings>>;
  readonly delegates: Delegates;
  /** Commands from signed papers that another person still has to confirm. */
  readonly words: UnconfirmedCommands;
  readonly progress: Progress;
  /** The offers, by buyer. */
  readonly offers: Map<string, Offer>;
  /** The traders' prices, the latest last. */
  readonly gatePrices: readonly GatePrices[];
  readonly gateCorrection?: GateCorrection | undefined;
  readonly knownBuyer?: KnownBuyerState;
  readonly priceCheck?: PriceCheck | undefined;
  /** People who noted or checked the traders' prices, and act for a selling member. */
  readonly interestedIds?: readonly PersonId[];
  /** The members for which a weight was stated, even one of 0. Absent until the last goods are weighed. */
  readonly weighedIds?: Set<EnterpriseId> | undefined;
  readonly proposed?: Proposal & { readonly proposedBy: PersonId };
  readonly contract?: Contract;
  readonly contractedAt?: Instant;
  /**
   * The traders' prices when the last contract was proposed, and when it was approved. The expected gains are measured
   * against these prices, not against later ones.
   */
  readonly gatePricesThen: { readonly proposed?: GatePrices | undefined; readonly contracted?: GatePrices | undefined };
  /** Whether the time to deliver has ended. */
  readonly ended: boolean;
  readonly deliveries: Map<string, Delivery>;
  readonly lots: Map<string, Lot>;
  readonly costs: Map<string, Cost>;
  /** The costs that were corrected since the last sharing, each with the person who corrected it. */
  readonly replacedCosts?: readonly Cost[] | undefined;
  readonly credits: Map<EnterpriseId, Credit>;
  /**
   * What members keep of their advances above what is due to them, in minor units. The buyer, the reserve or the
   * association bears it.
   */
  readonly borne: number;
  /** The part of `borne` that was booked as a loss. */
  readonly lost: number;
  /** The latest sharing of the proceeds. It is absent if something has changed since. */
  readonly shared?: Sharing | VerificationOnly;
  readonly datedSharings?: readonly DatedSharing[];
  /**
   * The items on accounts, each with its purpose: the id of a lot, `ofBuyer`, `ofMembers` or `ofSuppliers`. An item
   * `isReopened` if it was settled before, and is open now.
   */
  readonly items: Map<string, { readonly of: string; readonly settled: boolean; readonly isReopened?: true }>;
  /** The number of open items for each purpose. */
  readonly open: Map<string, number>;
}

export type JointSaleState = Absent | Sale;

export const ofBuyer = 'buyer';
export const ofMembers = 'members';
export const ofSuppliers = 'suppliers';

/** Returns the approved contract, where a rule or an earlier event has made sure that there is one. */
export const requireContract = ({ contract }: Sale): Contract => orThrow(contract, 'the contract of the sale');

/** Changes what a sale to a known buyer keeps. Any other sale stays as it is. */
export const withKnownBuyer = (sale: Sale, changes: Partial<KnownBuyerState>): Sale =>
  sale.knownBuyer ? { ...sale, knownBuyer: { ...sale.knownBuyer, ...changes } } : sale;

/** A sale to a known buyer waits for its last weights even after the deadline, since they may be typed late. */
export const awaitsWeights = ({ knownBuyer, weighedIds }: Sale): boolean => knownBuyer !== undefined && !weighedIds;

export const creditedTo = ({ credits, currency }: Sale, enterprise: EnterpriseId): Credit =>
  credits.get(enterprise) ?? { advances: money(0, currency), inAll: money(0, currency) };

/** The latest part of the proceeds of each member that has got one. */
export const latestShares = ({ credits }: Sale): SaleData<'MemberProceedsShared'>[] =>
  [...credits.values()].flatMap(({ share }) => share ?? []);

/** Forgets the last sharing, after a change that requires the members' parts to be calculated again. */
export const withoutSharedProceeds = ({ shared: _, ...sale }: Sale): Sale => sale;

/** A sharing of proceeds, with the lots that dated it and the commission that it charged, in minor units. */
export interface DatedSharing extends Required<TradeDay> {
  readonly shareId: string;
  readonly lotIds: readonly string[];
  readonly commission: number;
}

export const actionOf = ({ saleId: id }: Sale): ActionRef => ({ kind: 'jointSale', id });
