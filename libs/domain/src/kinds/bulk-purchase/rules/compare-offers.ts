import { Type, type Static } from '@sinclair/typebox';
import {
  Decimal,
  moneySchema,
  named,
  optional,
  quantityFromDecimal,
  quantitySchema,
  described,
  type Quantity,
} from '@jointly/kernel';
import { amountAt, pricePerUnit, unitPriceSchema, type UnitPrice } from '../../../framework/price';
import { idSchema, objectSchema } from '../../../framework/schemas';
import { knownPriceAlone } from '../state/baseline';
import { toMoney } from './bounds';
import { openOffers, plannedQuantity, currentDemands } from './pool';
import { canBeOrdered, landedPrice, landedTotal } from './pricing';
import type { Offer, Purchase } from '../state/purchase';

const comparedOffer = named(
  'ComparedOffer',
  'The cost of an offer for the quantity that members demand.',
  objectSchema({
    offerId: described(idSchema, 'The offer, by the id that it got when it was recorded.'),
    total: described(moneySchema, 'The cost of the goods with freight, all other charges and the association’s fee.'),
    unitPrice: described(unitPriceSchema, 'The total per unit.'),
    atHalf: optional(
      unitPriceSchema,
      'The total per unit if members took half of the quantity. Null if that can’t be ordered.',
    ),
    atDouble: optional(
      unitPriceSchema,
      'The total per unit if members took double the quantity. Null if that can’t be ordered.',
    ),
    canBeOrdered: described(Type.Boolean(), 'Whether the quantity reaches its minimum order and its first price tier.'),
  }),
);
export type ComparedOffer = Static<typeof comparedOffer>;

export const offerComparisonShape = named(
  'OfferComparison',
  'The offers of a purchase by their total cost, beside the cost of buying alone.',
  objectSchema({
    quantity: described(quantitySchema, 'The quantity that members demand, for which all costs are calculated.'),
    offers: described(
      Type.Array(comparedOffer),
      'The valid offers, the cheapest first. Offers that can’t be ordered in this quantity come last.',
    ),
    alone: optional(
      moneySchema,
      'What these members would pay if each bought its quantity alone, by the verified baselines. Null if the price of one of them is not known.',
    ),
    aloneUnitPrice: optional(unitPriceSchema, 'That cost per unit.'),
  }),
);
export type OfferComparison = Static<typeof offerComparisonShape>;

/**
 * Compares the offers by the cost that members bear in the end, since an offer with the lowest price can be the most
 * expensive one after freight. Undefined while nobody demands anything.
 */
export function compareOffers(purchase: Purchase): OfferComparison | undefined {
  const quantity = plannedQuantity(purchase);
  if (quantity.isZero()) return undefined;
  const offers = rankOffers(purchase, quantity);
  return { quantity: quantityFromDecimal(quantity, purchase.item.unit), offers, ...costAlone(purchase, quantity) };
}

/** The offers of `compareOffers`, without the cost of buying alone, which needs every member's price. */
export function rankOffers(purchase: Purchase, quantity = plannedQuantity(purchase)): ComparedOffer[] {
  if (quantity.isZero()) return [];
  const priceAt = (offer: Offer, ordered: Decimal): UnitPrice => landedPrice(offer, purchase, ordered);
  const calculateCosts = (offer: Offer): ComparedOffer => {
    const half = quantity.div(2);
    const double = quantity.times(2);
    return {
      offerId: offer.offerId,
      total: toMoney(landedTotal(offer, purchase, quantity), purchase),
      unitPrice: priceAt(offer, quantity),
      ...(canBeOrdered(offer, half) && { atHalf: priceAt(offer, half) }),
      ...(canBeOrdered(offer, double) && { atDouble: priceAt(offer, double) }),
      canBeOrdered: canBeOrdered(offer, quantity),
    };
  };
  return openOffers(purchase).map(calculateCosts).sort(cheapestFirst);
}

/** Whether no other offer costs less, among those that can be ordered in this quantity. */
export function isBestOffer(purchase: Purchase, offerId: string): boolean {
  const offers = rankOffers(purchase);
  const chosenOffer = offers.find((offer) => offer.offerId === offerId);
  const [bestOffer] = offers;
  if (!chosenOffer || !bestOffer) return true;
  return cheapestFirst(bestOffer, chosenOffer) === 0;
}

/** Sorts offers by their total. Those that can't be ordered come last. */
function cheapestFirst(first: ComparedOffer, second: ComparedOffer): number {
  if (first.canBeOrdered !== second.canBeOrdered) return first.canBeOrdered ? -1 : 1;
  return first.total.minor - second.total.minor;
}

/** What the members would pay alone. Left out if the price is not known for one of them. */
function costAlone(purchase: Purchase, totalQuantity: Decimal): Pick<OfferComparison, 'alone' | 'aloneUnitPrice'> {
  if (purchase.knownPrice) return costAloneOf(purchase.knownPrice.maximumQuantity, purchase);
  let sum = new Decimal(0);
  for (const [enterprise, { quantity }] of currentDemands(purchase)) {
    const price = knownPriceAlone(purchase, enterprise, quantity);
    if (!price) return {};
    sum = sum.plus(amountAt(price, quantity).minor);
  }
  return { alone: toMoney(sum, purchase), aloneUnitPrice: pricePerUnit(sum, totalQuantity, purchase.currency) };
}

/** At a known price, the comparison that waits with the offer counts already, so that its approver sees it. */
function costAloneOf(quantity: Quantity, { baselines }: Purchase) {
  const baseline = baselines.find(({ status }) => status === 'DECLARED') ?? baselines.first();
  const aloneUnitPrice = baseline?.schedule[0]?.unitPrice;
  return aloneUnitPrice ? { alone: amountAt(aloneUnitPrice, quantity), aloneUnitPrice } : {};
}
