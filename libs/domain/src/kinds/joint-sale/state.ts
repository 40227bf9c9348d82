// The state of a joint sale, made from its events.
import { Map, Set } from 'immutable';
import { sortBy } from 'es-toolkit';
import {
  addMoney,
  ifSet,
  money,
  type EnterpriseId,
  type EventId,
  type RecordedEvent,
  type Instant,
  type Money,
  type PersonId,
  type Quantity,
} from '@jointly/kernel';
import { withDelegate, type Delegates } from '../../authority/delegates';
import { withUnconfirmedCommands, type UnconfirmedCommands } from '../../authority/unconfirmed-commands';
import { evolveByType } from '../../framework/fold-table';
import { withChangedPart, noProgress, withToldProgress, type Progress } from '../../parts/progress';
import { getOrThrow } from '../../framework/get-or-throw';
import type { JointSaleEvent, LotResult, PriceList, Promised, SaleData } from './events';
import { withCorrectedTitle, withEditedText } from '../../parts/title';
import type { Absent } from '../../framework/existing';

type Offer = Omit<SaleData<'SaleOfferRecorded'>, 'evidence'>;
type Proposal = SaleData<'SaleContractProposed'>;
type Contract = SaleData<'SaleContracted'>;

interface GatePrices extends PriceList {
  readonly notedAt: Instant;
}

export interface Delivery {
  readonly enterpriseId: EnterpriseId;
  readonly grade: string;
  readonly quantity: Quantity;
  readonly weighedAt: Instant;
  readonly plots?: readonly string[];
  /** The advance that was credited for it. */
  readonly advance: Money;
}

export interface Lot {
  readonly reference: string;
  readonly grade: string;
  /** The deliveries in the lot with their latest weights. */
  readonly deliveries: readonly { readonly deliveryId: string; readonly quantity: Quantity }[];
  readonly sentBy: PersonId;
  /** The buyer's result, and the contract that applied. */
  readonly result?: LotResult & { readonly accepted: Quantity; readonly amount: Money };
  readonly contract?: Contract;
}

export type Cost = Omit<SaleData<'SaleCostRecorded'>, 'saleId' | 'evidence' | 'difference' | 'itemId'> & {
  readonly by: PersonId;
};

/** What a member was credited so far, and how its part was calculated the last time. */
export interface Credit {
  readonly advances: Money;
  /** Advances and its parts of the proceeds. */
  readonly inAll: Money;
  /** Its latest part of the proceeds. */
  readonly share?: SaleData<'MemberProceedsShared'>;
}

/** The state of a joint sale. Its phase is derived by `salePhase`. */
export interface Sale extends Readonly<SaleData<'JointSaleOpened'>> {
  readonly status: 'UNDERWAY' | 'CANCELLED';
  readonly openedAt: Instant;
  /** The id of the opening event. No member knows it, so it can blur the published progress (`stepOf`). */
  readonly openedIn: EventId;
  readonly promises: Map<EnterpriseId, readonly Promised[]>;
  /** The members whose harvest was lost, so that what is missing does not count against them. */
  readonly excused: Set<EnterpriseId>;
  readonly delegates: Delegates;
  /** Commands from signed papers that another person still has to confirm. */
  readonly words: UnconfirmedCommands;
  readonly progress: Progress;
  /** The offers, by buyer. */
  readonly offers: Map<string, Offer>;
  /** The traders' prices, the latest last. */
  readonly gatePrices: readonly GatePrices[];
  readonly proposed?: Proposal & { readonly proposedBy: PersonId };
  readonly contract?: Contract;
  readonly contractedAt?: Instant;
  /** The traders' prices when the last contract was proposed, and when it was approved. Later ones leave these gains as they are. */
  readonly gatePricesThen: { readonly proposed?: GatePrices | undefined; readonly contracted?: GatePrices | undefined };
  /** Whether the time to deliver has ended. */
  readonly ended: boolean;
  readonly deliveries: Map<string, Delivery>;
  readonly lots: Map<string, Lot>;
  readonly costs: Map<string, Cost>;
  readonly credits: Map<EnterpriseId, Credit>;
  /**
   * What members keep of their advances above what is due to them, in minor units. The buyer, the reserve or the
   * association bears it.
   */
  readonly borne: number;
  /** The latest time that the proceeds were shared; absent if something has changed since. */
  readonly shared?: {
    readonly shareId: string;
    readonly by: PersonId;
    readonly isFinal: boolean;
    readonly isVerified: boolean;
    readonly isRejected?: true;
  };
  /** The items on accounts, each with its purpose: the id of a lot, `ofBuyer`, `ofMembers` or `ofSuppliers`. */
  readonly items: Map<string, { readonly of: string; readonly settled: boolean }>;
  /** The number of open items for each purpose. */
  readonly open: Map<string, number>;
}

export type JointSaleState = Absent | Sale;

const ofBuyer = 'buyer';
export const ofMembers = 'members';
const ofSuppliers = 'suppliers';

const evolveSaleEvents = evolveByType<JointSaleState, JointSaleEvent>({
  JointSaleOpened: {
    creates: ({ data, occurredAt, eventId }) => ({
      ...data,
      status: 'UNDERWAY',
      openedAt: occurredAt,
      openedIn: eventId,
      ended: false,
      borne: 0,
      promises: Map(),
      excused: Set(),
      delegates: Map(),
      words: Map(),
      progress: noProgress,
      offers: Map(),
      gatePrices: [],
      gatePricesThen: {},
      deliveries: Map(),
      lots: Map(),
      costs: Map(),
      credits: Map(),
      items: Map(),
      open: Map(),
    }),
  },
  SalePromised: (sale, event) => {
    const { enterpriseId, promised } = event.data;
    const { promises } = sale;
    const remaining = promised.length > 0 ? promises.set(enterpriseId, promised) : promises.delete(enterpriseId);
    return { ...sale, promises: remaining, progress: withChangedPart(sale.progress, event) };
  },
  SalePromiseLapsed: (sale, event) => ({
    ...sale,
    promises: sale.promises.delete(event.data.enterpriseId),
    progress: withChangedPart(sale.progress, event),
  }),
  TitleCorrected: withCorrectedTitle,
  TextEdited: withEditedText,
  PoolProgressTold: withToldProgress,
  SaleOfferRecorded: ({ offers, ...sale }, { data: { evidence: _, ...offer } }) => {
    const { buyerId, prices } = offer;
    return { ...sale, offers: prices.length > 0 ? offers.set(buyerId, offer) : offers.delete(buyerId) };
  },
  GatePricesNoted: ({ gatePrices, ...sale }, { data: { prices, notedAt } }) => {
    const others = gatePrices.filter((other) => other.notedAt !== notedAt);
    return { ...sale, gatePrices: sortBy([...others, { prices, notedAt }], ['notedAt']) };
  },
  SaleContractProposed: (sale, { data, metadata }) => ({
    ...sale,
    proposed: { ...data, proposedBy: metadata.actor },
    gatePricesThen: { ...sale.gatePricesThen, proposed: sale.gatePrices.at(-1) },
  }),
  // A contract can replace an earlier one. It has a deadline of its own for handing over.
  SaleContracted: ({ proposed: _, ...sale }, { data: contract, recordedAt: contractedAt }) => ({
    ...sale,
    contract,
    contractedAt,
    ended: false,
    gatePricesThen: { contracted: sale.gatePrices.at(-1) },
  }),
  SaleContractRejected: ({ proposed: _, ...sale }) => sale,
  SaleDelivered: (sale, { data }) => withDelivery(sale, data),
  SaleHandOverEnded: (sale) => ({ ...sale, ended: true }),
  SalePromiseExcused: ({ excused, ...sale }, { data: { enterpriseId, isExcused } }) => ({
    ...sale,
    excused: isExcused ? excused.add(enterpriseId) : excused.delete(enterpriseId),
  }),
  SaleLotSent: (sale, { data: { lotId, reference, deliveries }, metadata: { actor: sentBy } }) => {
    const [first] = deliveries;
    // An empty lot is dissolved.
    if (!first) return { ...withoutSharedProceeds(sale), lots: sale.lots.delete(lotId) };
    const { grade } = getOrThrow(sale.deliveries, first.deliveryId);
    return { ...withoutSharedProceeds(sale), lots: sale.lots.set(lotId, { reference, grade, deliveries, sentBy }) };
  },
  // `exchange` is the rate if the buyer pays in another currency.
  SaleLotJudged: (sale, { data: { lotId, accepted, deduction, exchange, amount, difference, chargeId } }) => {
    const { result: _, contract = sale.contract!, ...lot } = getOrThrow(sale.lots, lotId);
    const result = accepted && { accepted, amount, ...ifSet({ deduction, exchange }) };
    const lots = sale.lots.set(lotId, { ...lot, ...(result && { result, contract }) });
    return withOpenItem({ ...withoutSharedProceeds(sale), lots }, chargeId, lotId, difference);
  },
  SaleCostRecorded: (sale, { data, metadata: { actor: by } }) => {
    const { costId, supplierId, difference, itemId } = data;
    const costs = data.amount.minor > 0 ? sale.costs.set(costId, { ...data, by }) : sale.costs.delete(costId);
    const changed = { ...withoutSharedProceeds(sale), costs };
    return supplierId === undefined ? changed : withOpenItem(changed, itemId, ofSuppliers, difference);
  },
  SaleProceedsShared: (sale, { data, metadata: { actor: by } }) => {
    const { shareId, fromBuyer, fromReserve, lost, isFinal = false } = data;
    const borne = sale.borne + fromBuyer.minor + fromReserve.minor + lost.minor;
    const shared = { shareId, by, isFinal, isVerified: false };
    return withOpenItem({ ...sale, shared, borne }, shareId, ofBuyer, fromBuyer);
  },
  MemberProceedsShared: (sale, { data: share }) => {
    const { enterpriseId, creditId, amount, due } = share;
    const { advances } = creditedTo(sale, enterpriseId);
    const credits = sale.credits.set(enterpriseId, { advances, inAll: due, share });
    return withOpenItem({ ...sale, credits }, creditId, ofMembers, amount);
  },
  SaleGainRejected: (sale) => (sale.shared ? { ...sale, shared: { ...sale.shared, isRejected: true } } : sale),
  SaleGainVerified: (sale) => ({ ...sale, shared: { ...sale.shared!, isVerified: true } }),
  SaleSettlementRecorded: (sale, { data: { itemId, settled } }) =>
    withItemStatus(sale, itemId, getOrThrow(sale.items, itemId).of, settled),
  JointSaleCancelled: ({ proposed: _, ...sale }) => ({ ...sale, status: 'CANCELLED' }),
});

/** Also keeps the delegates of members and, as `words`, commands from signed papers that wait for another person. */
export const evolveJointSale = withUnconfirmedCommands(
  (state: JointSaleState, event: RecordedEvent<JointSaleEvent>): Sale =>
    withDelegate(evolveSaleEvents(state, event), event),
);

function withDelivery(sale: Sale, data: SaleData<'SaleDelivered'>): Sale {
  const { enterpriseId, deliveryId, corrects, grade, quantity, weighedAt, plots, amount, creditId } = data;
  const earlier = sale.deliveries.get(corrects ?? '');
  // For a corrected delivery, `amount` is only the change of its advance.
  const advance = earlier ? addMoney(earlier.advance, amount) : amount;
  const delivery = { enterpriseId, grade, quantity, weighedAt, advance, ...ifSet({ plots }) };
  const others = sale.deliveries.delete(corrects ?? '');
  const deliveries = quantity.value === '0' ? others : others.set(deliveryId, delivery);
  const { advances, inAll, ...credit } = creditedTo(sale, enterpriseId);
  const credited = { ...credit, advances: addMoney(advances, amount), inAll: addMoney(inAll, amount) };
  const credits = sale.credits.set(enterpriseId, credited);
  return withOpenItem({ ...withoutSharedProceeds(sale), deliveries, credits }, creditId, ofMembers, amount);
}

/** For a change after which the members' parts have to be calculated again. */
const withoutSharedProceeds = ({ shared: _, ...sale }: Sale): Sale => sale;

export const creditedTo = ({ credits, currency }: Sale, enterprise: EnterpriseId): Credit =>
  credits.get(enterprise) ?? { advances: money(0, currency), inAll: money(0, currency) };

/** Notes an item that was posted to an account and is open. Items of zero are not posted. */
const withOpenItem = (sale: Sale, itemId: string, purpose: string, { minor }: Money): Sale =>
  minor === 0 ? sale : withItemStatus(sale, itemId, purpose, false);

function withItemStatus(sale: Sale, itemId: string, purpose: string, settled: boolean): Sale {
  const wasOpen = sale.items.get(itemId)?.settled === false;
  const openCounts = sale.open.update(purpose, 0, (count) => count + Number(!settled) - Number(wasOpen));
  return { ...sale, items: sale.items.set(itemId, { of: purpose, settled }), open: openCounts };
}

/** The latest part of the proceeds of each member that has got one. */
export const latestShares = ({ credits }: Sale): SaleData<'MemberProceedsShared'>[] =>
  [...credits.values()].flatMap(({ share }) => share ?? []);
