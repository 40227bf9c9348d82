// Says whether an order came as the members were promised: at the confirmed price, and in time.
import { daysAfter, Decimal, latest, orThrow, sumMinor, type Instant, type RecordedEvent } from '@jointly/kernel';
import { withSupplierTax } from '../kinds/bulk-purchase/rules/estimate';
import { onTime } from '../kinds/bulk-purchase/rules/supplier-record';
import type { Purchase } from '../kinds/bulk-purchase/state/purchase';
import { minorAt } from '../kinds/order-round/price-list/article';
import type { Round } from '../kinds/order-round/state';

export interface OrderOutcome {
  readonly actionId: string;
  /** Set for an order round, and absent for a bulk purchase. */
  readonly supplierId?: string;
  /** The promise that this outcome is about. */
  readonly of: 'pricesHeld' | 'delivered';
  /** When the goods arrived. The outcome counts in that quarter of the year, even if it is corrected later. */
  readonly at: Instant;
  /** Whether the promise was kept; null if that can't be judged. It is lazy, since it reads every member's bill. */
  isKept(): boolean | null;
}

/** A price has held if it is at most 2 % above the confirmed one. */
const tolerance = '1.02';

/**
 * Compares what each member was charged with the confirmed cost of the quantity that it took. If 100 kg were confirmed
 * for 5,000 and the member took 80 kg, the price held up to 4,000 × 1.02 = 4,080.
 */
function purchasePricesHeld(purchase: Purchase): boolean | null {
  const { memberCosts, confirmation, accepted, handOut } = purchase;
  const heldPerMember = [...memberCosts].flatMap(([member, { charged, includesGoods }]) => {
    const share = confirmation?.shares.get(member);
    const takenQuantity = handOut?.taken.get(member) ?? accepted?.get(member);
    const wasChargedForGoods = includesGoods && charged.minor !== 0;
    const tookGoods = takenQuantity !== undefined && takenQuantity.value !== '0';
    if (!wasChargedForGoods || !tookGoods || !share) return [];
    const confirmedCost = new Decimal(withSupplierTax(purchase, share).minor)
      .div(share.quantity.value)
      .times(takenQuantity.value);
    return confirmedCost.times(tolerance).gte(charged.minor);
  });
  return heldPerMember.length === 0 ? null : heldPerMember.every(Boolean);
}

/** Compares what each member of an order round was billed for goods with their cost at the prices of the order. */
function roundPricesHeld({ bills, order }: Round): boolean | null {
  const findOrderLine = (code: string | undefined) =>
    code === undefined ? undefined : orThrow(order, 'the order of a billed round').lines.get(code);
  const heldPerMember = [...bills.values()].flatMap(({ lines }) => {
    const goods = lines.filter(({ kind, code }) => kind === 'GOODS' && findOrderLine(code) !== undefined);
    if (goods.length === 0) return [];
    const confirmedCosts = goods.map(({ code, quantity }) => {
      const { unitPrice } = orThrow(findOrderLine(code), 'the order line of billed goods');
      return minorAt(unitPrice, orThrow(quantity, 'the quantity of billed goods'));
    });
    const highestCost = Decimal.sum(...confirmedCosts).times(tolerance);
    return highestCost.gte(sumMinor(goods));
  });
  return heldPerMember.length === 0 ? null : heldPerMember.every(Boolean);
}

/** Whether goods arrived less than a day after the expected time, which counts as on time. */
const isOnTheDay = (arrivedAt: Instant, expectedAt: Instant): boolean => arrivedAt < daysAfter(expectedAt, 1);

function purchaseOutcome(purchase: Purchase, promise: OrderOutcome['of']): OrderOutcome {
  const arrivals = [...purchase.deliveries.values()].map(({ arrivedAt }) => arrivedAt);
  const { orderedAt } = orThrow(purchase.confirmation, 'the confirmation of the purchase');
  const at = arrivals.reduce(latest, orderedAt);
  const wasOnTime = () => {
    // `onTime` returns [1] or [0], or an empty list if the supplier promised no time of delivery.
    const [score] = onTime(purchase);
    return score === undefined ? null : score > 0;
  };
  return {
    actionId: purchase.purchaseId,
    of: promise,
    at,
    isKept: promise === 'delivered' ? wasOnTime : () => purchasePricesHeld(purchase),
  };
}

function roundOutcome(round: Round, promise: OrderOutcome['of']): OrderOutcome {
  const { roundId: actionId, supplierId, deliveryAt } = round;
  const receipt = orThrow(round.receipt, 'the receipt of the round');
  // One person can correct the time, and must not change the supplier's record by that.
  const at = receipt.firstReceivedAt ?? receipt.receivedAt;
  const wasOnTime = () => (deliveryAt ? isOnTheDay(at, deliveryAt) : null);
  return {
    actionId,
    supplierId,
    of: promise,
    at,
    isKept: promise === 'delivered' ? wasOnTime : () => roundPricesHeld(round),
  };
}

/**
 * The outcome that an event decides. Most events decide none.
 * @param after the state of the event's stream after the event
 */
export function findOrderOutcome({ type }: Pick<RecordedEvent, 'type'>, after: unknown): OrderOutcome | undefined {
  if (type === 'MemberCostAllocated') return purchaseOutcome(after as Purchase, 'pricesHeld');
  if (type === 'DeliveryCompleted') return purchaseOutcome(after as Purchase, 'delivered');
  if (type === 'RoundBillingFinished') return roundOutcome(after as Round, 'pricesHeld');
  return type === 'RoundReceiptRecorded' ? roundOutcome(after as Round, 'delivered') : undefined;
}
