// The day on which a purchase counts in the books: that of its last accepted delivery. An "allocation" shares
// suppliers' invoices among the members, and bills them.
import type { Instant } from '@jointly/kernel';
import { dateTrade, type TradeDay } from '../../../accounts/settlement/trade-day';
import type { Invoice, Purchase } from '../state/purchase';
import { followLast, moveDays } from '../../../accounts/settlement/moved-days';
import { creditor, memberParty } from '../../../accounts/settlement/postings';
import { hasAcceptedGoods } from '../state/evolve/settlement';

/** Lists the times of arrival of the deliveries in which some goods were accepted. */
export const listArrivals = ({ deliveries }: Purchase): Instant[] =>
  [...deliveries.values()]
    .filter(({ inspection }) => inspection && inspection.accepted.value !== '0')
    .map(({ arrivedAt }) => arrivedAt);

/** Members' bills count when the goods arrived. Without any goods, the association's cost counts with its invoice. */
export function dateAllocation(purchase: Purchase, invoice: Invoice): TradeDay {
  const correctedId = invoice.allocationId ?? purchase.invoices.get(invoice.credits ?? '')?.allocationId;
  const arrivals = listArrivals(purchase);
  const times = arrivals.length > 0 ? arrivals : [invoice.invoicedAt ?? invoice.tradedAt];
  return dateTrade(times, purchase.allocations.get(correctedId ?? ''));
}

/** Moves the bills that were dated by a delivery whose time of arrival is corrected. */
export function followArrival(purchase: Purchase, correctedId: string, correctedTime: Instant) {
  const { purchaseId: id, deliveries, allocations, memberCosts } = purchase;
  const arrivals = [...deliveries.filter(hasAcceptedGoods)].map(([deliveryId, { arrivedAt }]) => ({
    from: arrivedAt,
    to: deliveryId === correctedId ? correctedTime : arrivedAt,
  }));
  const action = { kind: 'bulkPurchase', id } as const;
  const parties = [creditor(action), ...[...memberCosts.keys()].sort().map(memberParty)];
  const moves = [...allocations].map(([allocationId, { tradedAt }]) => ({
    parties,
    sourceIds: [allocationId],
    ...followLast(tradedAt, arrivals),
  }));
  return { correctsTime: true as const, ...moveDays(action, moves) };
}
