// What a supplier asks: prices that fall with the quantity, and when it wants its money.
import type { Static } from '@sinclair/typebox';
import { described, enumSchema, named, quantityValueSchema, type Decimal } from '@jointly/kernel';
import { nonEmptyListSchema, objectSchema } from '../framework/schemas';
import { unitPriceSchema, type UnitPrice } from '../framework/price';

/** From `from` units on, every unit of the order costs `unitPrice`, not only those above `from`. */
export const tierSchema = named(
  'Tier',
  'One tier of a price list. Its price applies to the whole quantity bought.',
  objectSchema({
    from: described(quantityValueSchema, 'The quantity from which the price applies.'),
    unitPrice: described(unitPriceSchema, 'The price of every unit from that quantity on.'),
  }),
);
export type Tier = Static<typeof tierSchema>;
export const scheduleSchema = nonEmptyListSchema(tierSchema, 30);

/**
 * The price of the highest tier that the quantity reaches; it applies to every unit. Undefined below the first tier.
 */
export const unitPriceAt = (tiers: readonly Tier[], quantity: Decimal): UnitPrice | undefined =>
  tiers.findLast(({ from }) => quantity.gte(from))?.unitPrice;

export const paymentTimeSchema = enumSchema('PaymentTime', 'When a supplier wants its money.', {
  BEFORE_LOADING: 'Before it loads the goods.',
  ON_DELIVERY: 'When the goods arrive.',
  IN_30_DAYS: 'Within 30 days after the delivery.',
  IN_60_DAYS: 'Within 60 days after the delivery.',
});
export type PaymentTime = Static<typeof paymentTimeSchema>;
