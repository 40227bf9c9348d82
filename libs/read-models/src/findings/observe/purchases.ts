// Keeps what the rules need to know of purchases and order rounds.
import { maxBy } from 'es-toolkit';
import {
  compareOffers,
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
import { canonicalJson, groupBy, ifSet, indexBy, money, parseStreamId, type Money } from '@jointly/kernel';
import { wholeAssociation, type Recorded, type StreamStates } from '@jointly/projections';
import { dataWithSealPlaces } from '../../documents';
import { toStep, type Award, type LimitsKept, type Purchase, type Step } from '../observed';
import { observation, type Tables } from '../tables';

type PurchaseEvent = Recorded<BulkPurchaseEvent>;

export function observePurchase(event: PurchaseEvent, tables: Tables, { after }: StreamStates<BulkPurchaseState>) {
  const { id } = parseStreamId(event.stream);
  const { known, put } = observation(tables, 'purchase', id);
  if (event.type === 'BulkPurchaseOpened') {
    const { title, item } = event.data;
    return put({ id, title, opened: toStep(event), goods: item.name, unit: item.unit, baselines: [], offers: [] });
  }
  const change = known && findChange(event, known, after as PurchaseState, tables);
  if (change) put({ ...known, ...change });
}

/** Offers count from the award on. Sealed bids are opened before it, so no rule sees an unopened bid. */
function findChange(event: PurchaseEvent, known: Purchase, state: PurchaseState, tables: Tables) {
  const step = toStep(event);
  switch (event.type) {
    case 'BaselineDeclared':
      return { baselines: [...known.baselines, ...toBaseline(event, step)] };
    case 'BaselineVerified':
      return withoutCorrectedBaseline(event, known);
    case 'BaselineRejected':
      return { baselines: known.baselines.filter(({ baselineId }) => baselineId !== event.data.baselineId) };
    case 'InvitationApproved':
      return { bidding: { ...step, closesAt: state.tender!.closesAt } };
    case 'BidDeadlineMoved':
      return { bidding: known.bidding && { ...known.bidding, closesAt: event.data.closesAt } };
    case 'InvitationWithdrawn':
      return { bidding: undefined };
    case 'OfferRecorded':
    case 'PaperBidConfirmed': {
      const { offerId, supplierId, corrects } = { corrects: undefined, ...event.data };
      const added = { ...step, offerId, supplierId, price: state.offers.get(offerId)?.tiers[0]?.unitPrice };
      const offers = [...known.offers.filter((offer) => offer.offerId !== corrects), added];
      const wrongOffers = [...(known.wrongOffers ?? []), ...known.offers.filter((offer) => offer.offerId === corrects)];
      return { offers, wrongOffers, award: known.award?.offerId === corrects ? undefined : known.award };
    }
    case 'AwardProposed':
      return { award: toAward(event, known, state, tables) };
    case 'AwardRejected':
    case 'AwardWithdrawn':
      return { award: undefined };
    case 'OfferExpired':
      return known.award?.offerId === event.data.offerId ? { award: undefined } : undefined;
    case 'PurchaseConfirmed':
      return { paid: { ...step, price: event.data.unitPrice } };
    case 'PurchaseFailed':
    case 'BulkPurchaseCancelled':
      return { isCalledOff: true as const };
    default:
      return undefined;
  }
}

/** A baseline counts with its highest price. */
function toBaseline({ data }: RecordedBulkPurchaseEvent<'BaselineDeclared'>, step: Step) {
  const prices = [...(data.schedule ?? []), ...(data.memberPrices ?? [])].map(({ unitPrice }) => unitPrice);
  const price = maxBy(prices, (one) => Number(one.amount));
  return price ? [{ ...step, baselineId: data.baselineId, price, ...ifSet({ isAfterOffer: data.isAfterOffer }) }] : [];
}

function withoutCorrectedBaseline({ data }: RecordedBulkPurchaseEvent<'BaselineVerified'>, known: Purchase) {
  const { baselines, lateBaselines = [] } = known;
  const before = baselines.find(({ baselineId }) => baselineId === data.corrects);
  const after = baselines.find(({ baselineId }) => baselineId === data.baselineId);
  if (!before || !after) return undefined;
  const late = after.isAfterOffer && { lateBaselines: [...lateBaselines, { before, after }] };
  return { baselines: baselines.filter((baseline) => baseline !== before), ...late };
}

function toAward(
  event: PurchaseEvent & RecordedBulkPurchaseEvent<'AwardProposed'>,
  { offers, wrongOffers = [] }: Purchase,
  state: PurchaseState,
  tables: Tables,
): Award {
  const { offerId, supplierId, estimatedValue: value, limit, reason } = dataWithSealPlaces(event);
  const compared = (compareOffers(state)?.offers ?? []).flatMap(({ offerId: id, total, unitPrice }) =>
    offers.filter((offer) => offer.offerId === id).map((offer) => ({ ...offer, total, unitPrice })),
  );
  const extra = money(value.minor - (compared[0]?.total ?? value).minor, value.currency);
  // The same total, or the same price list with other charges.
  const equal = [
    groupBy(compared, ({ total }) => `${total.minor}`),
    groupBy(compared, (one) => canonicalJson(state.offers.get(one.offerId)!.tiers)),
  ]
    .flatMap((byPrice) => [...byPrice.values()])
    .find((group) => group.some((one) => one.supplierId !== group[0]!.supplierId));
  // One person can correct an offer, and so make a rival dearer or let it vanish.
  const hasRivals = [...offers, ...wrongOffers].some((offer) => offer.supplierId !== supplierId);
  const found = {
    CORRECTED_OFFER: hasRivals &&
      wrongOffers.length > 0 && { steps: [...wrongOffers, ...offers], ...describeCorrection(wrongOffers, offers) },
    SINGLE_OFFER: offers.every((offer) => offer.supplierId === supplierId) && {
      steps: offers,
      supplierId,
      amount: value,
    },
    NOT_CHEAPEST: !isBestOffer(state, offerId) &&
      extra.minor > 0 && { steps: compared, supplierId, reason, amount: extra },
    IDENTICAL_PRICES: equal !== undefined && { steps: equal, count: equal.length, price: equal[0]!.unitPrice },
  };
  const rules = tables.associations.get(wholeAssociation)!.rules;
  const limits = ifSet({
    SEALED_BIDS: state.tender ? undefined : limitsKept(value, rules).SEALED_BIDS,
    APPROVALS: limit,
  });
  const unitPrice = Number(compared.find((one) => one.offerId === offerId)?.unitPrice.amount ?? 0);
  return { ...toStep(event), offerId, supplierId, value, unitPrice, limits, found };
}

/** How many offers were corrected, and the prices of the last one before and after. */
function describeCorrection(wrongOffers: Purchase['offers'], offers: Purchase['offers']) {
  const { supplierId, price: usualPrice } = wrongOffers.at(-1) ?? {};
  const price = offers.findLast((offer) => offer.supplierId === supplierId)?.price;
  return { count: wrongOffers.length, ...ifSet({ supplierId, usualPrice, price }) };
}

/** The limits that a value stays within, so that it needs no sealed bids or only one approval. */
function limitsKept(value: Money, { sealedBidsAbove, directAwardLimit, awardApprovals }: AssociationRules): LimitsKept {
  const isKept = (limit: Money) => value.currency === limit.currency && value.minor <= limit.minor;
  return {
    ...(sealedBidsAbove && isKept(sealedBidsAbove) && { SEALED_BIDS: sealedBidsAbove }),
    ...(awardApprovals > 1 && isKept(directAwardLimit) && { APPROVALS: directAwardLimit }),
  };
}

export function observeRound(event: Recorded<RoundEvent | PriceListEvent>, tables: Tables): void {
  const listedIn = (list: string) => tables.articles.get(list)?.listed ?? [];
  if (event.type === 'ArticlesListed') {
    const { priceListId, articles } = event.data;
    const added = articles.map(({ code, name, tiers, priceAlone }) => ({
      code,
      name,
      prices: [tiers[0]!.unitPrice, priceAlone].map((price) => Number(price?.amount ?? 0)),
    }));
    const currency = articles[0]?.tiers[0]?.unitPrice.currency ?? tables.articles.get(priceListId)?.currency;
    return tables.articles.put(priceListId, { currency, listed: [...listedIn(priceListId), ...added] });
  }
  const { id } = parseStreamId(event.stream);
  const { known, put } = observation(tables, 'round', id);
  if (event.type === 'OrderRoundOpened') {
    const { title, supplierId, priceListId, terms } = event.data;
    const limits = limitsKept(terms.ceiling, tables.associations.get(wholeAssociation)!.rules);
    if (Object.keys(limits).length > 0) put({ id, title, supplierId, priceListId, limits });
  }
  if (known && event.type === 'RoundPricesChanged') put({ ...known, priceListId: event.data.priceListId });
  if (known && event.type === 'OrderRoundCancelled') put({ ...known, order: undefined });
  if (known && (event.type === 'RoundOrderPlaced' || event.type === 'RoundOrderCorrected')) {
    const names = indexBy(listedIn(known.priceListId), 'code');
    const lines = event.data.lines.map(({ article, quantity, unitPrice }) => ({
      goods: names.get(article)?.name ?? article,
      value: money(minorAt(unitPrice, quantity), unitPrice.currency),
    }));
    put({ ...known, order: { step: known.order?.step ?? toStep(event), lines } });
  }
}
