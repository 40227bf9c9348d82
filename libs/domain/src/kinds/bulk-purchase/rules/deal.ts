// Calculates the "deal" that members see before they order: the price of one unit with all costs and tax, beside the
// price of buying alone. It assumes that the purchase just reaches its minimum.
//
// Example: at least 100 kg at 2.00, with freight of 20.00 by quantity and 10 % tax, give 2.42 per kg.
import { Type, type Static } from '@sinclair/typebox';
import {
  Decimal,
  described,
  getTaxFactors,
  named,
  optional,
  quantityFromDecimal,
  quantitySchema,
  quantityToDecimal,
} from '@jointly/kernel';
import { pricePerUnit, unitPriceSchema, type UnitPrice } from '../../../framework/price';
import { objectSchema } from '../../../framework/schemas';
import { baselineClass } from '../../../joint-action/baseline';
import { unitPriceAt } from '../../../parts/tiers';
import type { Purchase } from '../state/purchase';
import { inWholePacks } from './packs';
import { awardedOffer, smallestPool } from './pool';
import { estimateBill, poolCost } from './pricing';

export const dealShape = named(
  'PurchaseDeal',
  'Prices per unit with all costs and tax. Members’ orders never change them.',
  objectSchema({
    price: described(unitPriceSchema, 'If the purchase just reaches its threshold.'),
    highest: optional(unitPriceSchema, 'The maximum that members are asked to agree to, if it is higher.'),
    alone: optional(unitPriceSchema, 'By a verified and proven price list, with the same tax on goods.'),
    aloneQuantity: optional(quantitySchema, 'The quantity for which `alone` holds, if that list has tiers.'),
    quantity: optional(quantitySchema, 'The order for which `price` holds, if some costs are shared equally.'),
    hasTax: described(Type.Boolean(), 'False if no rate above zero is known.'),
  }),
);

export type Deal = Static<typeof dealShape>;

const multiply = (price: UnitPrice, factor: Decimal): UnitPrice => ({
  ...price,
  amount: factor.times(price.amount).toDecimalPlaces(6).toFixed(),
});

/** Reads only approved terms, so it reveals no bid and no member's order. */
export function calculateDeal(purchase: Purchase, salesTax: string | null): Deal | null {
  const offer = awardedOffer(purchase);
  const shop = purchase.baselines.find(
    ({ status, basis, schedule }) => status === 'VERIFIED' && baselineClass[basis] === 'HARD' && schedule.length > 0,
  );
  return offer ? priceOffer(purchase, { offer, schedule: shop?.schedule }, salesTax) : null;
}

interface Prices {
  readonly offer: Parameters<typeof estimateBill>[0];
  /** The shop's prices, if they are shown. */
  readonly schedule: Parameters<typeof unitPriceAt>[0] | undefined;
}

export function priceOffer(purchase: Purchase, { offer, schedule }: Prices, salesTax: string | null): Deal {
  const { terms, knownPrice, currency, item } = purchase;
  const minimum = quantityToDecimal(terms.minimumQuantity);
  const equalPart = inWholePacks(purchase, minimum.div(terms.minimumMembers).ceil());
  // If members share some costs equally, the price depends on the size of one's order. It is then stated for an equal
  // part of the minimum.
  const isByHead = poolCost(offer, purchase, minimum).byHead.gt(0);
  const taken = isByHead ? equalPart : minimum;
  const { landed, net, tax } = estimateBill(offer, purchase, smallestPool(purchase, taken), taken);
  const perUnit = (minor: Decimal | number) => pricePerUnit(new Decimal(minor), taken, currency);
  const total = perUnit(landed);
  // `getTaxFactors` finds the tax that a registered association adds on top. It reads a quote, here for one unit.
  const quote = {
    quantity: { value: '1' },
    present: { total },
    net: perUnit(net),
    tax: terms.taxRate ? perUnit(tax) : null,
  };
  const addTax = (price: UnitPrice) =>
    multiply(price, getTaxFactors({ purchase: { terms, salesTax }, quote }, price).withTax);
  const maximum = knownPrice?.maximumUnitPrice;
  const goodsFactor = Decimal.sum(1, terms.taxRate ?? salesTax ?? 0);
  const alone = schedule && unitPriceAt(schedule, equalPart);
  return {
    price: addTax(total),
    hasTax: tax > 0 || goodsFactor.gt(1),
    ...(maximum && new Decimal(maximum.amount).gt(total.amount) && { highest: addTax(maximum) }),
    ...(alone && { alone: multiply(alone, goodsFactor) }),
    ...(alone && schedule.length > 1 && { aloneQuantity: quantityFromDecimal(equalPart, item.unit) }),
    ...(isByHead && { quantity: quantityFromDecimal(taken, item.unit) }),
  };
}
