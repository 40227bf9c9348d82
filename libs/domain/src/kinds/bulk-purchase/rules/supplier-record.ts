// Rates a supplier by its past purchases and order rounds: whether it delivered on time, how much was accepted, and
// whether it held its prices. Each order gets a score from 0 to 1, and each figure is the average of these scores.
import { Type, type Static } from '@sinclair/typebox';
import { daysAfter, Decimal, described, ifSet, named, optional, quantityToDecimal } from '@jointly/kernel';
import { objectSchema, shareSchema } from '../../../framework/schemas';
import type { Purchase } from '../state/purchase';
import { requireConfirmation } from '../state/required-parts';
import { isAboveContract } from './contract';
import { requireAwardedOffer } from './pool';
import { totalAccepted } from './sharing';
import { sumBilledReturns } from '../state/returns';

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

/** An invoice may exceed the agreed price by this fraction, since suppliers round their amounts. */
const roundingTolerance = '0.001';

/** An order scores 1 if the supplier kept its promise, and 0 if it did not. */
const toScore = (isKept: boolean): number => (isKept ? 1 : 0);

// Each of the next three functions returns one score from 0 to 1, or none if the purchase says nothing about it.
export const onTime = (purchase: Purchase): number[] => {
  const { deliveryDays } = requireAwardedOffer(purchase);
  if (deliveryDays === undefined) return [];
  const promisedBy = daysAfter(requireConfirmation(purchase).orderedAt, deliveryDays);
  return [toScore(purchase.deliveries.every(({ arrivedAt }) => arrivedAt <= promisedBy))];
};

const scoreAcceptedShare = (purchase: Purchase): number[] => {
  const orderedQuantity = quantityToDecimal(requireConfirmation(purchase).quantity);
  const returned = Decimal.sum(0, ...sumBilledReturns(purchase).values());
  return [Decimal.min(1, totalAccepted(purchase).minus(returned).div(orderedQuantity)).toNumber()];
};

const scorePriceHeld = (purchase: Purchase): number[] => {
  const { supplierId } = requireConfirmation(purchase);
  const isInvoiced = purchase.invoices.some((invoice) => !invoice.voided && invoice.supplierId === supplierId);
  return isInvoiced ? [toScore(!isAboveContract(purchase, roundingTolerance))] : [];
};

/** Whether the supplier of an order round kept one promise. `isKept` is null if the round says nothing about it. */
interface RoundOutcome {
  /** The promise: `delivered` for delivery on time, or `pricesHeld`. */
  readonly of: string;
  readonly isKept: boolean | null;
}

function listRoundScores(rounds: readonly RoundOutcome[], promise: 'delivered' | 'pricesHeld'): number[] {
  const scores: number[] = [];
  for (const round of rounds) {
    if (round.of === promise && round.isKept !== null) scores.push(toScore(round.isKept));
  }
  return scores;
}

/** The average with two decimals, or undefined if there are too few scores. */
function calculateAverage(scores: readonly number[], minimumScores: number): string | undefined {
  if (scores.length < minimumScores) return undefined;
  const sum = Decimal.sum(...scores);
  return sum.div(scores.length).toDecimalPlaces(2).toFixed();
}

/**
 * Calculates the record of one supplier.
 * @param orders the supplier's purchases whose delivery is complete
 * @param minimumScores a figure is left out if it rests on fewer orders than this
 */
export function supplierRecord(
  orders: readonly Purchase[],
  minimumScores: number,
  rounds: readonly RoundOutcome[] = [],
): SupplierRecord {
  const onTimeScores = [...orders.flatMap(onTime), ...listRoundScores(rounds, 'delivered')];
  const acceptedScores = orders.flatMap(scoreAcceptedShare);
  const priceScores = [...orders.flatMap(scorePriceHeld), ...listRoundScores(rounds, 'pricesHeld')];
  return {
    orders: orders.length + rounds.filter((round) => round.of === 'delivered').length,
    ...ifSet({
      onTime: calculateAverage(onTimeScores, minimumScores),
      accepted: calculateAverage(acceptedScores, minimumScores),
      priceHeld: calculateAverage(priceScores, minimumScores),
    }),
  };
}
