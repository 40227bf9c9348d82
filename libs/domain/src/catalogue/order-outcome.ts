// Says whether an order came as the members were promised: at the confirmed price, and in time.
import { daysAfter, Decimal, latest, sumMinor, type Instant, type RecordedEvent } from '@jointly/kernel';
import { onTime } from '../kinds/bulk-purchase/rules/supplier-record';
import type { Purchase } from '../kinds/bulk-purchase/state/purchase';
import { minorAt } from '../kinds/order-round/price-list/article';
import type { Round } from '../kinds/order-round/state';

export interface OrderOutcome {
  readonly actionId: string;
  /** Only for a round. */
  readonly supplierId?: string;
  readonly of: 'pricesHeld' | 'delivered';
  /** When the goods arrived. A later correction changes the result, but not its quarter. */
  readonly at: Instant;
  /** Computed on demand, since it reads the part of every member. Null if the order says nothing about it. */
  isKept(): boolean | null;
}

/** A price has held if it is at most 2 % above the confirmed one. */
const tolerance = '1.02';

function purchasePricesHeld({ memberCosts, confirmation, accepted, handOut }: Purchase): boolean | null {
  const heldPerMember = [...memberCosts].flatMap(([member, { charged, includesGoods }]) => {
    const share = confirmation?.shares.get(member);
    const taken = handOut?.taken.get(member) ?? accepted?.get(member);
    if (!includesGoods || charged.minor === 0 || !share || !taken || taken.value === '0') return [];
    return new Decimal(share.cost.minor)
      .div(share.quantity.value)
      .times(taken.value)
      .times(tolerance)
      .gte(charged.minor);
  });
  return heldPerMember.length === 0 ? null : heldPerMember.every(Boolean);
}

/** The order of a round confirms the price of each article, so the goods of each member are compared. */
function roundPricesHeld({ bills, order }: Round): boolean | null {
  const heldPerMember = [...bills.values()].flatMap(({ lines }) => {
    const goods = lines.filter(({ code }) => code !== undefined && order!.lines.has(code));
    if (goods.length === 0) return [];
    const confirmed = goods.map(({ code, quantity }) => minorAt(order!.lines.get(code!)!.unitPrice, quantity!));
    return Decimal.sum(...confirmed)
      .times(tolerance)
      .gte(sumMinor(goods));
  });
  return heldPerMember.length === 0 ? null : heldPerMember.every(Boolean);
}

/** Goods are expected on a day, not at a minute. */
const isOnTheDay = (arrivedAt: Instant, expectedAt: Instant): boolean => arrivedAt < daysAfter(expectedAt, 1);

function purchaseOutcome(purchase: Purchase, of: OrderOutcome['of']): OrderOutcome {
  const arrivals = [...purchase.deliveries.values()].map(({ arrivedAt }) => arrivedAt);
  const at = arrivals.reduce(latest, purchase.confirmation!.orderedAt);
  const wasOnTime = () => onTime(purchase).map(Boolean)[0] ?? null;
  return {
    actionId: purchase.purchaseId,
    of,
    at,
    isKept: of === 'delivered' ? wasOnTime : () => purchasePricesHeld(purchase),
  };
}

function roundOutcome(round: Round, of: OrderOutcome['of']): OrderOutcome {
  const { roundId: actionId, supplierId, deliveryAt } = round;
  const at = round.receipt!.receivedAt;
  const wasOnTime = () => (deliveryAt ? isOnTheDay(at, deliveryAt) : null);
  return { actionId, supplierId, of, at, isKept: of === 'delivered' ? wasOnTime : () => roundPricesHeld(round) };
}

/** @param after the state of the event's stream after it */
export function orderOutcomeIn({ type }: Pick<RecordedEvent, 'type'>, after: unknown): OrderOutcome | undefined {
  if (type === 'MemberCostAllocated') return purchaseOutcome(after as Purchase, 'pricesHeld');
  if (type === 'DeliveryCompleted') return purchaseOutcome(after as Purchase, 'delivered');
  if (type === 'RoundBillingFinished') return roundOutcome(after as Round, 'pricesHeld');
  return type === 'RoundReceiptRecorded' ? roundOutcome(after as Round, 'delivered') : undefined;
}
