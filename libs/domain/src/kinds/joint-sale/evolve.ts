// Makes the state of a joint sale from its events. The state also tracks each item that the sale posts to an account,
// with its purpose: a lot's id for the buyer's bill, or `ofBuyer`, `ofMembers` or `ofSuppliers`. The sale's phase
// follows from which of these items are still open. A sale with `knownBuyer` was opened with its buyer's offer. "Gate
// prices" are what traders pay a member that sells alone. `withoutSharedProceeds` marks the members' parts as outdated.
import { Map, Set } from 'immutable';
import { ifSet, type Instant, type PersonId, type RecordedEvent } from '@jointly/kernel';
import { withDelegate } from '../../authority/delegates';
import { withUnconfirmedCommands } from '../../authority/unconfirmed-commands';
import { forInertEvents } from '../../framework/collect';
import { evolveByType, unchanged } from '../../framework/fold-table';
import { withChangedPart, noProgress, withToldProgress } from '../../parts/progress';
import { getOrThrow, updateOrThrow } from '../../framework/get-or-throw';
import { jointSaleEvents, type JointSaleEvent, type SaleData } from './events';
import { withCorrectedCluster, withCorrectedTitle, withEditedText } from '../../parts/title';
import { lotsAfterCorrectedContract } from './bills';
import { asksForNoMoreGoods, findComparedPrices } from './corrected-contract';
import { withCorrectedTerms } from './corrected-terms';
import {
  creditedTo,
  ofBuyer,
  ofMembers,
  ofSuppliers,
  withKnownBuyer,
  withoutSharedProceeds,
  type JointSaleState,
  type Sale,
} from './state';
import { describeGateCorrection, withGatePrices } from './gate-prices';
import { chargeWithTax, withInvoice } from './invoice';
import { withPartPayments, withSharedIncome } from './sharing';
import { withItemStatus, withOpenItem } from './open-items';
import { noteAdvanceItem, withMovedDays } from './moved-days';
import { withMovedStanding } from './moved-promise';
import { addDatedSharing } from './trade-day';
import { withAdvance, withDelivery } from './evolve-deliveries';

const evolveSaleEvents = evolveByType<JointSaleState, JointSaleEvent>({
  JointSaleOpened: {
    creates: ({
      data: { promisesDueAt, hasSeveralLots = false, ...data },
      occurredAt,
      eventId,
      metadata: { actor },
    }) => ({
      ...data,
      ...(promisesDueAt && {
        knownBuyer: { promisesDueAt, havePromisesEnded: false, hasSeveralLots, offerBy: actor, gatePricesBy: actor },
      }),
      status: 'UNDERWAY',
      openedAt: occurredAt,
      openedIn: eventId,
      ended: false,
      borne: 0,
      lost: 0,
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
    const { enterpriseId, promised, standingFrom } = event.data;
    const { promises } = sale;
    const newPromises = promised.length > 0 ? promises.set(enterpriseId, promised) : promises.delete(enterpriseId);
    const changedSale = withMovedStanding(withoutSharedProceeds(sale), standingFrom, enterpriseId);
    return { ...changedSale, promises: newPromises, progress: withChangedPart(sale.progress, event) };
  },
  SalePromiseLapsed: (sale, event) => ({
    ...sale,
    promises: sale.promises.delete(event.data.enterpriseId),
    progress: withChangedPart(sale.progress, event),
  }),
  ClusterCorrected: withCorrectedCluster,
  TitleCorrected: withCorrectedTitle,
  TextEdited: withEditedText,
  SaleTermsCorrected: (sale, { data }) => withCorrectedTerms(sale, data),
  PoolProgressTold: withToldProgress,
  SaleOfferRecorded: (sale, { data: { evidence, ...offer }, metadata: { actor: offerBy } }) => {
    const { buyerId, prices } = offer;
    if (prices.length === 0) return { ...sale, offers: sale.offers.delete(buyerId) };
    return withKnownBuyer(
      { ...sale, offers: sale.offers.set(buyerId, offer) },
      { offerBy, offerHash: evidence.sha256 },
    );
  },
  GatePricesNoted: (sale, { data, metadata }) => ({
    ...withGatePrices(sale, data, metadata.actor),
    gateCorrection: describeGateCorrection(sale, data, metadata.actor),
  }),
  GatePricesStated: (sale, { data, metadata }) => withGatePrices(sale, data, metadata.actor),
  SalePriceCheckAsked: (sale, { data }) => ({ ...sale, priceCheck: { waitingId: data.checkId } }),
  SalePricesChecked: (sale, { metadata }) => ({ ...sale, priceCheck: { approvedBy: metadata.actor } }),
  SalePricesRejected: (sale) => ({ ...sale, priceCheck: { isRejected: true } }),
  SalePromisesEnded: (sale) => withKnownBuyer(sale, { havePromisesEnded: true }),
  SaleContractProposed: (sale, { data, metadata }) => ({
    ...withKnownBuyer(sale, { havePromisesEnded: true }),
    proposed: { proposedBy: metadata.actor, ...data },
    gatePricesThen: { ...sale.gatePricesThen, proposed: findComparedPrices(sale, data) },
  }),
  SaleContracted: (sale, { data, recordedAt }) => withContract(sale, data, recordedAt),
  SaleContractRejected: ({ proposed: _, ...sale }) => sale,
  SaleDelivered: (sale, { data }) => withDelivery(withMovedDays(sale, data.movedDays), data),
  SaleDateMoved: (sale, { data }) => withMovedDate(sale, data),
  SaleDateAnswered: ({ dateStandings = Map(), ...sale }, { data: { enterpriseId, keepsPromise } }) => ({
    ...sale,
    dateStandings: keepsPromise ? dateStandings.delete(enterpriseId) : dateStandings.set(enterpriseId, 'WITHDRAWN'),
  }),
  SaleWeighingClosed: (sale, { data }) => ({
    ...withoutSharedProceeds(sale),
    weighedIds: Set(data.enterpriseIds).union(sale.weighedIds ?? []),
  }),
  SaleHandOverEnded: (sale) => ({ ...sale, ended: true }),
  SalePromiseExcused: (sale, { data }) => withExcuse(sale, data),
  SaleLotSent: (sale, { data, metadata }) => {
    const { lotId, reference, deliveries, sentBy = metadata.actor } = data;
    const [first] = deliveries;
    // An empty lot is dissolved.
    if (!first) return { ...withoutSharedProceeds(sale), lots: sale.lots.delete(lotId) };
    const { grade } = getOrThrow(sale.deliveries, first.deliveryId);
    return { ...withoutSharedProceeds(sale), lots: sale.lots.set(lotId, { reference, grade, deliveries, sentBy }) };
  },
  SaleWaybillCorrected: (sale, { data: { lotId, reference } }) => ({
    ...sale,
    lots: updateOrThrow(sale.lots, lotId, { reference }),
  }),
  SaleLotJudged: (sale, { data }) => withLotResult(sale, data),
  SaleLotBilledAgain: (sale, { data }) => withNewBill(sale, data),
  SaleAdvanceCorrected: (sale, { data }) => {
    const { deliveryId, advance, amount, creditId } = data;
    const changes = {
      advance,
      ...(amount.minor > 0 && { creditId }),
      ...noteAdvanceItem(sale.deliveries.get(deliveryId), data),
    };
    return withAdvance({ ...sale, deliveries: updateOrThrow(sale.deliveries, deliveryId, changes) }, data);
  },
  SaleCostRecorded: (sale, { data, metadata: { actor: by } }) => {
    const { costId, supplierId, difference, itemId } = data;
    const itemIds = data.tradedAt && [...(sale.costs.get(costId)?.itemIds ?? []), itemId];
    const cost = { ...data, ...(!data.isApproved && { by }), ...ifSet({ itemIds }) };
    const costs = data.amount.minor > 0 ? sale.costs.set(costId, cost) : sale.costs.delete(costId);
    const withNewCosts = { ...withoutSharedProceeds(withReplacedCost(sale, costId, by)), costs };
    return supplierId === undefined ? withNewCosts : withOpenItem(withNewCosts, itemId, ofSuppliers, difference);
  },
  SaleProceedsShared: (sale, { data, metadata: { actor: by } }) => {
    const { shareId, fromBuyer, fromReserve, lost, tradedAt, isFinal = false } = data;
    // `borne` sums the advances that members keep above their due. `lost` is the part that the association bears.
    const totals = {
      borne: sale.borne + fromBuyer.minor + fromReserve.minor + lost.minor,
      lost: sale.lost + lost.minor,
    };
    const shared = { shareId, by, isFinal, isVerified: false };
    const seenCorrections = { replacedCosts: undefined, ...(isFinal && { gateCorrection: undefined }) };
    const saleWithIncome = withSharedIncome(withPartPayments(sale, data.partPayments));
    const sharedSale = { ...saleWithIncome, shared, ...totals, ...seenCorrections };
    const datedSharings = tradedAt && addDatedSharing(sharedSale, shareId, tradedAt);
    return withOpenItem(
      { ...sharedSale, ...ifSet({ interestedIds: data.interestedIds, datedSharings }) },
      shareId,
      ofBuyer,
      fromBuyer,
    );
  },
  MemberProceedsShared: (sale, { data: share }) => {
    const { enterpriseId, creditId, amount, due } = share;
    const { advances } = creditedTo(sale, enterpriseId);
    const credits = sale.credits.set(enterpriseId, { advances, inAll: due, share });
    return withOpenItem({ ...sale, credits }, creditId, ofMembers, amount);
  },
  SaleGainVerified: (sale, { metadata }) => ({
    ...sale,
    shared: { ...sale.shared, isVerified: true },
    priceCheck: { approvedBy: metadata.actor },
  }),
  SaleGainRejected: (sale, { metadata }) => {
    if (!sale.shared) return sale;
    const isWithdrawn = metadata.actor === sale.shared.by;
    const priceCheck = isWithdrawn ? sale.priceCheck : { isRejected: true as const };
    return { ...sale, priceCheck, shared: { ...sale.shared, isRejected: true } };
  },
  SaleSettlementRecorded: (sale, { data: { itemId, settled } }) =>
    withItemStatus(sale, itemId, getOrThrow(sale.items, itemId).of, settled),
  JointSaleCancelled: ({ proposed: _, ...sale }) => ({ ...sale, status: 'CANCELLED' }),
  ...forInertEvents(jointSaleEvents, unchanged),
});

/** Also keeps the delegates of members and, as `words`, commands from signed papers that wait for another person. */
export const evolveJointSale = withUnconfirmedCommands(
  (state: JointSaleState, event: RecordedEvent<JointSaleEvent>): Sale =>
    withDelegate(evolveSaleEvents(state, event), event),
);

/**
 * Stores an approved contract, which may replace an earlier one. If the time to deliver had ended, the contract reopens
 * it, unless its deadline has passed too or it asks for no more goods.
 */
function withContract({ proposed: _, ...sale }: Sale, data: SaleData<'SaleContracted'>, contractedAt: Instant): Sale {
  // `askedIds` are the members that are asked whether they keep their promise by the new deadline.
  const { askedIds, interestedIds, ...contract } = data;
  const isDeadlinePast = contract.deliveryDueAt <= contractedAt;
  const staysEnded = sale.ended && (isDeadlinePast || asksForNoMoreGoods(sale, contract));
  return {
    ...(isDeadlinePast && !sale.contract ? withKnownBuyer(sale, { missedDueAt: contract.deliveryDueAt }) : sale),
    ...(askedIds && { dateStandings: standingsAfterMove(sale, { ...contract, askedIds }) }),
    ...(contract.corrects && { lots: lotsAfterCorrectedContract(sale, contract) }),
    ...ifSet({ interestedIds }),
    contract,
    contractedAt,
    ended: staysEnded,
    gatePricesThen: { contracted: findComparedPrices(sale, contract) },
  };
}

/** An excuse changes members' parts only if those who delivered too little bear a cost. */
function withExcuse(sale: Sale, { enterpriseId, isExcused }: SaleData<'SalePromiseExcused'>): Sale {
  const excused = isExcused ? sale.excused.add(enterpriseId) : sale.excused.delete(enterpriseId);
  const changesFinalParts = sale.shared?.isFinal && sale.costs.some(({ borneBy }) => borneBy === 'SHORT');
  return { ...(changesFinalParts ? withoutSharedProceeds(sale) : sale), excused };
}

/** Says for each asked member whether it must agree to the moved deadline, or may only withdraw. */
function standingsAfterMove(sale: Sale, { deliveryDueAt, askedIds }: SaleData<'SaleDateMoved'>) {
  const { contract, dateStandings: before = Map() } = sale;
  const isMovedEarlier = contract !== undefined && deliveryDueAt < contract.deliveryDueAt;
  const standing = isMovedEarlier ? 'MUST_AGREE' : 'MAY_WITHDRAW';
  // A member that has not agreed to an earlier deadline is not bound by the next one either.
  const newStandings = Map(
    askedIds.map((id) => [id, before.get(id) === 'MUST_AGREE' ? 'MUST_AGREE' : standing] as const),
  );
  return before.merge(newStandings);
}

function withMovedDate(sale: Sale, moved: SaleData<'SaleDateMoved'>): Sale {
  const { contract, offers } = sale;
  if (!contract) return sale;
  const { buyerId } = contract;
  const { deliveryDueAt } = moved;
  return {
    ...withoutSharedProceeds(sale),
    contract: { ...contract, deliveryDueAt },
    offers: offers.has(buyerId) ? updateOrThrow(offers, buyerId, { deliveryDueAt }) : offers,
    dateStandings: standingsAfterMove(sale, moved),
    weighedIds: undefined,
    ended: false,
  };
}

/** Stores how much of a lot the buyer accepted, and the contract by which the lot is billed. */
function withLotResult(sale: Sale, data: SaleData<'SaleLotJudged'>): Sale {
  // `exchange` is the rate if the buyer pays in another currency.
  const { lotId, accepted, deduction, exchange, amount, memberInvoice, chargeId, tradedAt } = data;
  const { result: _, contract: billedContract, correctedContract, ...unjudgedLot } = getOrThrow(sale.lots, lotId);
  const contract = correctedContract ?? billedContract ?? sale.contract;
  const isResultWithdrawn = accepted === undefined;
  const lot = isResultWithdrawn
    ? unjudgedLot
    : {
        ...unjudgedLot,
        result: { accepted, amount, ...ifSet({ deduction, exchange, tradedAt }) },
        ...ifSet({ contract }),
      };
  const lots = sale.lots.set(lotId, withInvoice(lot, memberInvoice));
  return withOpenItem({ ...withoutSharedProceeds(sale), lots }, chargeId, lotId, chargeWithTax(data));
}

/**
 * Stores the new amount of a lot's bill, and makes the corrected contract the lot's contract. An event that only takes
 * the bill back from the wrong buyer leaves the corrected contract waiting.
 */
function withNewBill(sale: Sale, data: SaleData<'SaleLotBilledAgain'>) {
  const { lotId, buyerId, amount, memberInvoice, chargeId } = data;
  const lot = withInvoice(getOrThrow(sale.lots, lotId), memberInvoice);
  const { correctedContract, ...rest } = lot;
  const billsCorrectedBuyer = correctedContract?.buyerId === buyerId;
  const billed = billsCorrectedBuyer ? { ...rest, contract: correctedContract } : lot;
  const lots = sale.lots.set(lotId, { ...billed, ...(lot.result && { result: { ...lot.result, amount } }) });
  return withOpenItem({ ...withoutSharedProceeds(sale), lots }, chargeId, lotId, chargeWithTax(data));
}

/** Notes who replaces an approved or shared cost. If the cost was large, that person can't share the proceeds. */
function withReplacedCost(sale: Sale, costId: string, by: PersonId): Sale {
  const replacedCost = sale.costs.get(costId);
  if (!replacedCost) return sale;
  const wereProceedsShared = sale.credits.some(({ share }) => share !== undefined);
  if (!wereProceedsShared && !replacedCost.isApproved) return sale;
  return { ...sale, replacedCosts: [...(sale.replacedCosts ?? []), { ...replacedCost, by }] };
}
