// Stores what the search for unusual patterns (findings) needs to know of purchases and order rounds: baselines,
// offers, awards and orders. Each purchase or round has one stored summary, called an observation. A "step" is an
// event's number and time. The rules in ../rules read these observations later.
import { maxBy, partition } from 'es-toolkit';
import {
  rankOffers,
  getOrThrow,
  isBestOffer,
  minorAt,
  type AssociationRules,
  type BulkPurchaseEvent,
  type BulkPurchaseState,
  type PriceListEvent,
  type Purchase as PurchaseState,
  type RecordedBulkPurchaseEvent,
  type RoundEvent,
} from '@jointly/domain';
import { canonicalJson, groupBy, ifSet, indexBy, money, orThrow, parseStreamId, type Money } from '@jointly/kernel';
import { wholeAssociation, type Recorded, type RecordedOfType, type StreamStates } from '@jointly/projections';
import { dataWithSealPlaces } from '../../documents';
import { toStep, type Award, type LimitsKept, type Purchase, type Step } from '../observed';
import { observation, type Tables } from '../tables';

type PurchaseEvent = Recorded<BulkPurchaseEvent>;

export function observePurchase(event: PurchaseEvent, tables: Tables, { after }: StreamStates<BulkPurchaseState>) {
  const { id } = parseStreamId(event.stream);
  const { known: purchase, put } = observation(tables, 'purchase', id);
  if (event.type === 'BulkPurchaseOpened') {
    const { title, item } = event.data;
    return put({ id, title, opened: toStep(event), goods: item.name, unit: item.unit, baselines: [], offers: [] });
  }
  const change = purchase && findChange(event, purchase, after as PurchaseState, tables);
  if (change) put({ ...purchase, ...change });
}

/**
 * Returns the fields of the purchase's observation that the event changes. The rules look at offers only once an award
 * is proposed. Sealed bids are opened before that, so no rule sees an unopened bid.
 */
function findChange(event: PurchaseEvent, purchase: Purchase, state: PurchaseState, tables: Tables) {
  const step = toStep(event);
  switch (event.type) {
    case 'KnownPriceStated':
      return { goods: event.data.item.name, unit: event.data.item.unit };
    case 'BaselineDeclared':
      return { baselines: [...purchase.baselines, ...toBaseline(event, step)] };
    case 'BaselineVerified':
      return withoutCorrectedBaseline(event, purchase);
    case 'BaselineRejected':
      return { baselines: purchase.baselines.filter(({ baselineId }) => baselineId !== event.data.baselineId) };
    case 'InvitationApproved':
      return { bidding: { ...step, closesAt: orThrow(state.tender, 'the approved tender').closesAt } };
    case 'BidDeadlineMoved':
      return { bidding: purchase.bidding && { ...purchase.bidding, closesAt: event.data.closesAt } };
    case 'InvitationWithdrawn':
      return { bidding: undefined };
    case 'OfferRecorded':
    case 'PaperBidConfirmed':
      return addOffer(event.data, step, purchase, state);
    case 'AwardProposed':
      return { award: toAward(event, purchase, state, tables) };
    case 'AwardRejected':
    case 'AwardWithdrawn':
      return { award: undefined };
    case 'OfferExpired':
      return purchase.award?.offerId === event.data.offerId ? { award: undefined } : undefined;
    case 'PurchaseConfirmed':
      return { paid: { ...step, price: event.data.unitPrice } };
    case 'PurchaseFailed':
    case 'BulkPurchaseCancelled':
      return { isCalledOff: true as const };
    default:
      return undefined;
  }
}

/** Adds an offer. If it corrects an earlier offer, the earlier offer moves to `wrongOffers` and loses its award. */
function addOffer(
  { offerId, supplierId, corrects }: RecordedBulkPurchaseEvent<'OfferRecorded' | 'PaperBidConfirmed'>['data'],
  step: Step,
  purchase: Purchase,
  state: PurchaseState,
) {
  const price = state.offers.get(offerId)?.tiers[0]?.unitPrice;
  const [correctedOffers, otherOffers] = partition(purchase.offers, (offer) => offer.offerId === corrects);
  return {
    offers: [...otherOffers, { ...step, offerId, supplierId, price }],
    wrongOffers: [...(purchase.wrongOffers ?? []), ...correctedOffers],
    award: purchase.award?.offerId === corrects ? undefined : purchase.award,
  };
}

/** Returns a list with the declared baseline and its highest price. The list is empty if the baseline has no price. */
function toBaseline({ data }: RecordedBulkPurchaseEvent<'BaselineDeclared'>, step: Step) {
  const prices = [...(data.schedule ?? []), ...(data.memberPrices ?? [])].map(({ unitPrice }) => unitPrice);
  const price = maxBy(prices, ({ amount }) => Number(amount));
  if (!price) return [];
  return [{ ...step, baselineId: data.baselineId, price, ...ifSet({ isAfterOffer: data.isAfterOffer }) }];
}

/** Removes the baseline that a verified one replaces. A correction after an offer is also kept in `lateBaselines`. */
function withoutCorrectedBaseline({ data }: RecordedBulkPurchaseEvent<'BaselineVerified'>, purchase: Purchase) {
  const { baselines, lateBaselines = [] } = purchase;
  const before = baselines.find(({ baselineId }) => baselineId === data.corrects);
  const after = baselines.find(({ baselineId }) => baselineId === data.baselineId);
  if (!before || !after) return undefined;
  const lateCorrection = after.isAfterOffer && { lateBaselines: [...lateBaselines, { before, after }] };
  return { baselines: baselines.filter((baseline) => baseline !== before), ...lateCorrection };
}

export const readRules = ({ associations }: Tables): AssociationRules =>
  associations.getOrThrow(wholeAssociation).rules;

/** Lists the valid offers with what each would cost, the cheapest first. */
function listComparedOffers(offers: Purchase['offers'], state: PurchaseState) {
  return rankOffers(state).flatMap(({ offerId, total, unitPrice }) =>
    offers.filter((offer) => offer.offerId === offerId).map((offer) => ({ ...offer, total, unitPrice })),
  );
}

type ComparedOffer = ReturnType<typeof listComparedOffers>[number];

/**
 * Finds offers of different suppliers that have the same total, or the same price list with other charges. Returns
 * false if there are none.
 */
function findIdenticalPrices(comparedOffers: readonly ComparedOffer[], state: PurchaseState) {
  const byTotal = groupBy(comparedOffers, ({ total }) => `${total.minor}`);
  const byTiers = groupBy(comparedOffers, ({ offerId }) => canonicalJson(getOrThrow(state.offers, offerId).tiers));
  for (const offers of [...byTotal.values(), ...byTiers.values()]) {
    const [first] = offers;
    if (first && offers.some(({ supplierId }) => supplierId !== first.supplierId)) {
      return { steps: offers, count: offers.length, price: first.unitPrice };
    }
  }
  return false;
}

/** Describes a proposed award, with what the rules on competition find among its offers. */
function toAward(
  event: PurchaseEvent & RecordedBulkPurchaseEvent<'AwardProposed'>,
  { offers, wrongOffers = [] }: Purchase,
  state: PurchaseState,
  tables: Tables,
): Award {
  const { offerId, supplierId, estimatedValue: value, limit, reason } = dataWithSealPlaces(event);
  const comparedOffers = listComparedOffers(offers, state);
  const cheapestTotal = comparedOffers[0]?.total ?? value;
  const extraCost = money(value.minor - cheapestTotal.minor, value.currency);

  // One person can correct an offer, and so make a rival dearer or let it vanish.
  const hasRivals = [...offers, ...wrongOffers].some((offer) => offer.supplierId !== supplierId);
  const isCorrectedAmongRivals = hasRivals && wrongOffers.length > 0;
  const hasSingleSupplier = offers.every((offer) => offer.supplierId === supplierId);
  const isNotCheapest = extraCost.minor > 0 && !isBestOffer(state, offerId);
  // Each rule has its details, or false if it finds nothing.
  const found = {
    CORRECTED_OFFER: isCorrectedAmongRivals && {
      steps: [...wrongOffers, ...offers],
      ...describeCorrection(wrongOffers, offers),
    },
    SINGLE_OFFER: hasSingleSupplier && { steps: offers, supplierId, amount: value },
    NOT_CHEAPEST: isNotCheapest && { steps: comparedOffers, supplierId, reason, amount: extraCost },
    IDENTICAL_PRICES: findIdenticalPrices(comparedOffers, state),
  } as const;

  const rules = readRules(tables);
  const hadSealedBids = Boolean(state.tender);
  // These are the limits that the award stays within. The rule on split purchases compares totals with them.
  const limits = ifSet({
    SEALED_BIDS: hadSealedBids ? undefined : findLimitsKept(value, rules).SEALED_BIDS,
    APPROVALS: limit,
  });
  const awardedOffer = comparedOffers.find((offer) => offer.offerId === offerId);
  const unitPrice = Number(awardedOffer?.unitPrice.amount ?? 0);
  return { ...toStep(event), offerId, supplierId, value, unitPrice, limits, found };
}

/** Counts the corrected offers, and gives the last one's price before (`usualPrice`) and after its correction. */
function describeCorrection(wrongOffers: Purchase['offers'], offers: Purchase['offers']) {
  const { supplierId, price: usualPrice } = wrongOffers.at(-1) ?? {};
  const price = offers.findLast((offer) => offer.supplierId === supplierId)?.price;
  return { count: wrongOffers.length, ...ifSet({ supplierId, usualPrice, price }) };
}

/** Returns the limits that a value stays within, so that it needs no sealed bids or only one approval. */
export function findLimitsKept(
  value: Money,
  { sealedBidsAbove, directAwardLimit, awardApprovals }: AssociationRules,
): LimitsKept {
  const isKept = (limit: Money) => value.currency === limit.currency && value.minor <= limit.minor;
  return {
    ...(sealedBidsAbove && isKept(sealedBidsAbove) && { SEALED_BIDS: sealedBidsAbove }),
    ...(awardApprovals > 1 && isKept(directAwardLimit) && { APPROVALS: directAwardLimit }),
  };
}

/** Stores price lists, and the orders of rounds whose ceiling is within a limit for sealed bids or for approvals. */
export function observeRound(event: Recorded<RoundEvent | PriceListEvent>, tables: Tables): void {
  if (event.type === 'ArticlesListed') return addArticles(event, tables);
  const { id } = parseStreamId(event.stream);
  const { known: round, put } = observation(tables, 'round', id);
  if (event.type === 'OrderRoundOpened') {
    const { title, supplierId, priceListId, terms } = event.data;
    const limits = findLimitsKept(terms.ceiling, readRules(tables));
    const staysWithinALimit = Object.keys(limits).length > 0;
    if (staysWithinALimit) put({ id, title, supplierId, priceListId, limits });
  }
  if (round && event.type === 'RoundPricesChanged') put({ ...round, priceListId: event.data.priceListId });
  if (round && event.type === 'OrderRoundCancelled') put({ ...round, order: undefined });
  if (round && (event.type === 'RoundOrderPlaced' || event.type === 'RoundOrderCorrected')) {
    const articlesByCode = indexBy(tables.articles.get(round.priceListId)?.listed ?? [], 'code');
    const lines = event.data.lines.map(({ article, quantity, unitPrice }) => ({
      goods: articlesByCode.get(article)?.name ?? article,
      value: money(minorAt(unitPrice, quantity), unitPrice.currency),
    }));
    put({ ...round, order: { step: round.order?.step ?? toStep(event), lines } });
  }
}

/** Adds articles to a price list, each with the price of its first tier and the price that a member pays alone. */
function addArticles({ data }: RecordedOfType<PriceListEvent, 'ArticlesListed'>, tables: Tables): void {
  const newArticles = data.articles.map(({ code, name, tiers, priceAlone }) => {
    const { unitPrice } = orThrow(tiers[0], 'the first price tier of an article');
    return { code, name, prices: [unitPrice, priceAlone].map((price) => Number(price?.amount ?? 0)) };
  });
  const storedList = tables.articles.get(data.priceListId);
  const currency = data.articles[0]?.tiers[0]?.unitPrice.currency ?? storedList?.currency;
  tables.articles.put(data.priceListId, { currency, listed: [...(storedList?.listed ?? []), ...newArticles] });
}
