// Answers a member's question what it would pay for a quantity, with all costs. The price depends on the "pool", the
// quantity that all members buy together. The "threshold" is the smallest pool with which the purchase goes ahead.
import { minBy } from 'es-toolkit';
import { Type, type Static } from '@sinclair/typebox';
import {
  Decimal,
  money,
  moneySchema,
  named,
  memberTotal,
  optional,
  quantityFromDecimal,
  quantitySchema,
  quantityToDecimal,
  described,
  enumSchema,
  type EnterpriseId,
  type Quantity,
  type Refusal,
} from '@jointly/kernel';
import { estimateBill, landedTotal, nextTier, type Pool } from './pricing';
import { findFirstRefusal } from '../../../framework/first-refusal';
import { amountAt, amountRoundedDown, pricePerUnit, unitPriceSchema } from '../../../framework/price';
import { idSchema, instantSchema, objectSchema } from '../../../framework/schemas';
import { knownPriceAlone } from '../state/baseline';
import { amountRefusal, highestCostAlone, highestTotal, toMoney } from './bounds';
import { inWholePacks, smallestStep, memberQuantityRefusal } from './packs';
import { committedPool, openOffers, quotedPool, smallestPool } from './pool';
import type { Offer, Purchase } from '../state/purchase';
import { largestQuantityRefusal } from '../known-price/rules';

const landedPriceFields = {
  unitPrice: described(
    unitPriceSchema,
    'The price per unit, rounded up to two more decimals than the currency has. A member that takes it as its maximum is not released while the pool stays the same.',
  ),
  total: described(moneySchema, 'The maximum price of the whole quantity.'),
};
const landedPrice = named('LandedPrice', 'A price that includes all costs.', objectSchema(landedPriceFields));
type LandedPrice = Static<typeof landedPrice>;

const nextTierPrice = named(
  'NextTierPrice',
  'What it would cost if the pool reached the next tier.',
  objectSchema({
    ...landedPriceFields,
    from: described(quantitySchema, 'The pool from which the tier applies.'),
    gap: memberTotal(quantitySchema, 'The quantity that the pool lacks to reach it.'),
  }),
);

const thresholdGap = named(
  'ThresholdGap',
  'What is missing for the purchase to go ahead.',
  objectSchema({
    met: described(Type.Boolean(), 'Nothing is missing.'),
    quantityGap: described(quantitySchema, 'How much more has to be committed, in the unit of the item.'),
    membersGap: described(Type.Integer(), 'This number of members.'),
  }),
);

const quoteBasis = enumSchema('QuoteBasis', 'The pool for which a price is calculated.', {
  EXPECTED: 'All commitments, and the demand of members that have not committed yet.',
  BAND: 'The published step of how full the pool is, if the pool itself is not shown.',
  THRESHOLD: 'The threshold, until the published step is above it.',
});

const prepaymentQuote = named(
  'PrepaymentQuote',
  'What a member would pay before the goods are ordered, if it committed now.',
  objectSchema({
    amount: described(moneySchema, 'The terms’ share of the `present` total, less the allowance. It can be zero.'),
    dueAt: described(instantSchema, 'Until when the member pays it.'),
    allowance: optional(
      moneySchema,
      'The cost that it need not pay ahead for: zero without a good record. Null if the terms waive nothing.',
    ),
  }),
);

/** The answer to "what will I pay?". It includes goods, freight and all other charges. */
export const quoteShape = named(
  'Quote',
  'What a member would pay, with all costs.',
  objectSchema({
    offerId: described(idSchema, 'The offer that it is calculated from.'),
    awarded: described(Type.Boolean(), 'Whether the offer is awarded. Otherwise it is the cheapest valid offer.'),
    quantity: described(quantitySchema, 'The quantity that was asked about.'),
    basis: described(quoteBasis, 'The pool for which the prices are calculated.'),
    present: described(landedPrice, 'The price for that pool, this quantity included.'),
    net: described(moneySchema, 'The `present` total without tax.'),
    tax: optional(
      moneySchema,
      'The tax on `net`. The prices include it unless the association reclaims it. Null if the terms state no rate.',
    ),
    highest: described(
      landedPrice,
      'The price if the purchase just reaches its threshold, or the present price or the `maximumUnitPrice` of a known price if that is higher. A member that takes it as its maximum price is not released if the others order less than expected.',
    ),
    atNextTier: optional(nextTierPrice, 'The same quantity at the next tier. Null at the highest.'),
    alone: optional(
      landedPrice,
      'What the same quantity costs alone, by the verified baseline. Null if there is none.',
    ),
    saving: optional(
      moneySchema,
      'The least that the member saves with that pool. Negative if buying alone costs less.',
    ),
    prepayment: optional(
      prepaymentQuote,
      'What it pays before the goods are ordered. Null if the terms ask for nothing, and once commitments are closed.',
    ),
    oneUnitMore: described(
      landedPrice,
      'The price if it takes one unit more, or one package if the goods come in packages. At the edge of a tier, this can cost less.',
    ),
    threshold: memberTotal(thresholdGap, 'Of commitments alone.'),
  }),
);

export interface Quote extends Static<typeof quoteShape> {
  /** The quantity of the pool for which the prices are calculated. */
  readonly pool: Quantity;
}

/**
 * What `quantity` would cost the enterprise now, instead of its earlier demand or commitment. The pool includes all
 * commitments, and the demands of members that have not committed yet. `banded` is set if members may not see each
 * other's quantities. Undefined while there is no valid offer. Call `quoteRefusal` first.
 */
export function quote(
  purchase: Purchase,
  enterprise: EnterpriseId,
  quantity: Quantity,
  { banded }: { readonly banded: boolean },
): Quote | undefined {
  const quantityTaken = quantityToDecimal(quantity);
  const pool = quotedPool(purchase, enterprise, quantityTaken, banded);
  const largerQuantity = quantityTaken.plus(smallestStep(purchase));
  const largerPool = quotedPool(purchase, enterprise, largerQuantity, banded);
  const offer = cheapestOfferInForce(purchase, pool);
  if (!offer) return undefined;
  const priceInPool = (inPool: Pool, taken: Decimal): LandedPrice => priceAt(purchase, offer, inPool, taken);
  const present = priceInPool(pool, quantityTaken);
  const atThreshold = priceInPool(smallestPool(purchase, quantityTaken), quantityTaken);
  const { net, tax } = estimateBill(offer, purchase, pool, quantityTaken);
  return {
    offerId: offer.offerId,
    awarded: purchase.award?.offerId === offer.offerId,
    quantity,
    pool: quantityFromDecimal(pool.quantity, quantity.unit),
    basis: pool.basis,
    present,
    net: toMoney(net, purchase),
    ...(purchase.terms.taxRate && { tax: money(tax, purchase.currency) }),
    // The smallest pool is usually the dearest. But if the fee is shared equally, large orders of others raise this
    // member's part of it.
    highest: atLeastAskedMaximum(
      purchase,
      quantity,
      present.total.minor > atThreshold.total.minor ? present : atThreshold,
    ),
    ...comparedWithAlone(purchase, enterprise, quantity, net),
    ...atNextTier(purchase, offer, pool, (largerTierPool) => priceInPool(largerTierPool, quantityTaken)),
    oneUnitMore: priceInPool(largerPool, largerQuantity),
    threshold: gapToThreshold(purchase),
  };
}

/**
 * The refusal for an invalid quantity, or one that is too large for the purchase. The quantity of the member's own
 * demand or commitment stays valid, even if the size of the packages has changed since.
 */
export function quoteRefusal(purchase: Purchase, quantity: Quantity, member?: EnterpriseId): Refusal | undefined {
  const ownQuantity = member && (purchase.commitments.get(member) ?? purchase.demands.get(member))?.quantity;
  const quantityTaken = quantityToDecimal(quantity);
  const isOwnQuantity = ownQuantity?.value === quantity.value;
  const invalidQuantity = isOwnQuantity ? undefined : memberQuantityRefusal(purchase, quantity, 'quantity');
  return (
    invalidQuantity ??
    (isOwnQuantity ? undefined : largestQuantityRefusal(purchase, quantityTaken, 'quantity')) ??
    amountRefusal(highestCostAlone(purchase, quantityTaken), 'quantity') ??
    findFirstRefusal(offersInForce(purchase), (offer) => {
      const highestCost = highestTotal(offer, purchase, quantityTaken.plus(smallestStep(purchase)));
      return amountRefusal(highestCost, 'quantity');
    })
  );
}

/** Whether the member is committed, and its maximum is enough for the price that `quote` gives as the present one. */
export function commitmentCounts(
  purchase: Purchase,
  member: EnterpriseId,
  view: { readonly banded: boolean },
): boolean {
  const commitment = purchase.commitments.get(member);
  if (!commitment || commitment.released || ['FAILED', 'CANCELLED'].includes(purchase.status)) return false;
  if (purchase.confirmation) return true;
  const { quantity, maximumLandedUnitPrice } = commitment;
  const present = quote(purchase, member, quantity, view)?.present;
  return present !== undefined && amountRoundedDown(maximumLandedUnitPrice, quantity).gte(present.total.minor);
}

/** Returns the offer whose award is proposed or approved. Without an award, it returns all valid offers. */
const offersInForce = (purchase: Purchase): Offer[] => {
  const offerOfAward = purchase.award && purchase.offers.get(purchase.award.offerId);
  return offerOfAward ? [offerOfAward] : openOffers(purchase);
};

/** The awarded offer, or the one with the lowest cost for this pool. */
const cheapestOfferInForce = (purchase: Purchase, { quantity }: Pool): Offer | undefined =>
  minBy(offersInForce(purchase), (offer) => landedTotal(offer, purchase, quantity).toNumber());

/** Returns the quote's field `atNextTier`, or no field if the pool has reached the last price tier. */
function atNextTier(purchase: Purchase, offer: Offer, pool: Pool, priceInPool: (largerTierPool: Pool) => LandedPrice) {
  const { unit } = purchase.item;
  const tier = nextTier(offer.tiers, pool.quantity);
  if (!tier) return {};
  const quantity = new Decimal(tier.from);
  const gap = quantityFromDecimal(inWholePacks(purchase, quantity.minus(pool.quantity)), unit);
  return { atNextTier: { ...priceInPool({ ...pool, quantity }), from: quantityFromDecimal(quantity, unit), gap } };
}

function comparedWithAlone(purchase: Purchase, enterprise: EnterpriseId, quantity: Quantity, net: Decimal) {
  const unitPrice = knownPriceAlone(purchase, enterprise, quantity);
  if (!unitPrice) return {};
  const total = amountAt(unitPrice, quantity);
  return { alone: { unitPrice, total }, saving: money(total.minor - net.toNumber(), total.currency) };
}

/** At a known price, members may be asked for a maximum that leaves room for further costs. */
function atLeastAskedMaximum(purchase: Purchase, quantity: Quantity, price: LandedPrice): LandedPrice {
  const unitPrice = purchase.knownPrice?.maximumUnitPrice;
  if (!unitPrice) return price;
  const total = toMoney(amountRoundedDown(unitPrice, quantity), purchase);
  return total.minor < price.total.minor ? price : { unitPrice, total };
}

function priceAt(purchase: Purchase, offer: Offer, pool: Pool, taken: Decimal): LandedPrice {
  const cost = estimateBill(offer, purchase, pool, taken).landed;
  return { unitPrice: pricePerUnit(cost, taken, purchase.currency), total: toMoney(cost, purchase) };
}

function gapToThreshold(purchase: Purchase): Quote['threshold'] {
  const { quantity, members } = committedPool(purchase);
  const { minimumQuantity, minimumMembers } = purchase.terms;
  const missingQuantity = inWholePacks(purchase, Decimal.max(0, quantityToDecimal(minimumQuantity).minus(quantity)));
  const membersGap = Math.max(0, minimumMembers - members);
  const quantityGap = quantityFromDecimal(missingQuantity, minimumQuantity.unit);
  return { met: missingQuantity.isZero() && membersGap === 0, quantityGap, membersGap };
}
