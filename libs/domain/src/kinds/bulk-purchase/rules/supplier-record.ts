// Says how a supplier kept its orders, from what happened in purchases and order rounds.
import { Type, type Static } from '@sinclair/typebox';
import { daysAfter, Decimal, named, optional, quantityToDecimal, described } from '@jointly/kernel';
import { objectSchema, shareSchema } from '../../../framework/schemas';
import type { Purchase } from '../state/purchase';
import { isAboveContract } from './contract';
import { awardedOffer } from './pool';
import { totalAccepted } from './sharing';

const nullIfFewOrders = 'Null while too few orders are known.';

export const supplierRecordShape = named(
  'SupplierRecord',
  'How a supplier kept its orders: the last 100 purchases and 100 order rounds that were delivered count.',
  objectSchema({
    orders: described(Type.Integer(), 'The number of its orders among them.'),
    onTime: optional(shareSchema, `The share of orders that arrived within the promised days. ${nullIfFewOrders}`),
    accepted: optional(shareSchema, `The average share of the ordered quantity that was accepted. ${nullIfFewOrders}`),
    priceHeld: optional(
      shareSchema,
      `The share of orders that were not invoiced above the agreed price. ${nullIfFewOrders}`,
    ),
  }),
);
export type SupplierRecord = Static<typeof supplierRecordShape>;

/** Suppliers round their invoices. */
const roundingTolerance = '0.001';

// Each of these returns one value from 0 to 1, or none if the purchase says nothing about it.
export const onTime = (purchase: Purchase): number[] => {
  const { deliveryDays } = awardedOffer(purchase)!;
  if (deliveryDays === undefined) return [];
  const end = daysAfter(purchase.confirmation!.orderedAt, deliveryDays);
  return [Number(purchase.deliveries.every(({ arrivedAt }) => arrivedAt <= end))];
};

const accepted = (purchase: Purchase): number[] => {
  const ordered = quantityToDecimal(purchase.confirmation!.quantity);
  return [Decimal.min(1, totalAccepted(purchase).div(ordered)).toNumber()];
};

const priceHeld = (purchase: Purchase): number[] => {
  const { supplierId } = purchase.confirmation!;
  const isInvoiced = purchase.invoices.some((invoice) => !invoice.voided && invoice.supplierId === supplierId);
  return isInvoiced ? [Number(!isAboveContract(purchase, roundingTolerance))] : [];
};

/** Whether a round came on time, or kept its prices. Null if it says nothing about this. */
interface RoundOutcome {
  readonly of: string;
  readonly isKept: boolean | null;
}

/**
 * @param orders purchases whose delivery is complete
 * @param least the fewest observations that say something
 */
export function supplierRecord(
  orders: readonly Purchase[],
  least: number,
  rounds: readonly RoundOutcome[] = [],
): SupplierRecord {
  const kept = (name: string) =>
    rounds.flatMap(({ of, isKept }) => (of === name && isKept !== null ? Number(isKept) : []));
  const average = (name: string, observed: readonly number[]) =>
    observed.length >= least && {
      [name]: Decimal.sum(...observed)
        .div(observed.length)
        .toDecimalPlaces(2)
        .toFixed(),
    };
  return {
    orders: orders.length + rounds.filter(({ of }) => of === 'delivered').length,
    ...average('onTime', [...orders.flatMap(onTime), ...kept('delivered')]),
    ...average('accepted', orders.flatMap(accepted)),
    ...average('priceHeld', [...orders.flatMap(priceHeld), ...kept('pricesHeld')]),
  };
}
