// Translates the events of a purchase into facts for the members' results: when it took place, who got goods, what was
// prepaid, and how each bill compares with buying alone.
import {
  Decimal,
  quantityFromDecimal,
  sumAmounts,
  type ActionRef,
  type EnterpriseId,
  type Instant,
  type Quantity,
  type ResultFact,
} from '@jointly/kernel';
import type { ResultTable } from '../../framework/fact-table';
import { getOrThrow } from '../../framework/get-or-throw';
import { amountAt } from '../../framework/price';
import { bookOf } from '../../framework/streams';
import { baselineClass } from '../../joint-action/baseline';
import type { BulkPurchaseEvent } from './events';
import { calculateSurplusCost } from './rules/surplus-cost';
import { memberCostOf } from './state/evolve/settlement';
import { listArrivals } from './rules/trade-day';
import type { Purchase } from './state/purchase';

export const bulkPurchaseResults: ResultTable<Purchase, BulkPurchaseEvent> = {
  // After a baseline is corrected or added, every bill is compared again.
  BaselineVerified: (_before, { occurredAt }, purchase) => {
    const billedMembers = [...purchase.memberCosts.keys()];
    return billedMembers.map((member) => compareBill(purchase, member, billedQuantity(purchase, member), occurredAt));
  },

  DeliveryRecorded: (before, { data, occurredAt }, purchase) => {
    if (!data.correctsTime || !purchase.accepted) return [];
    const takings = [...purchase.accepted].map(([member, quantity]) => tookPart(purchase, member, quantity));
    return [happened(purchase, occurredAt), ...takings, ...stockFacts(before, purchase, occurredAt)];
  },

  DeliveryCompleted: (_before, { occurredAt }, purchase) => [happened(purchase, occurredAt)],

  MemberDeliveryShared: (_before, { data: { enterpriseId: enterprise, quantity }, occurredAt }, purchase) => {
    const taking = tookPart(purchase, enterprise, quantity);
    if (memberCostOf(purchase, enterprise).billings.length === 0) return [taking];
    // The member has a bill already. Until it is billed again, that bill is compared for the smaller of two quantities:
    // the one that it received, and the one that it was billed for.
    return [taking, compareBill(purchase, enterprise, billedQuantity(purchase, enterprise), occurredAt)];
  },

  CommitmentCorrected: (_before, { data: { enterpriseId: enterprise, quantity } }, purchase) =>
    Number(quantity.value) === 0 ? [tookNoPart(purchase, enterprise)] : [],

  // A withdrawn inspection counts until the goods are inspected again, which will now never happen.
  BulkPurchaseCancelled: (_before, _event, purchase) =>
    purchase.confirmation ? [...purchase.commitments.keys()].map((member) => tookNoPart(purchase, member)) : [],

  CostsAllocated: (before, { occurredAt }, purchase) => stockFacts(before, purchase, occurredAt),

  MemberCostAllocated: (_before, { data, occurredAt }, purchase) => [
    compareBill(purchase, data.enterpriseId, data.acceptedQuantity, occurredAt),
    ...(data.prepaid ? [prepaidFact(purchase, data.enterpriseId)] : []),
  ],

  PrepaymentChanged: (_before, { data }, purchase) => [prepaidFact(purchase, data.enterpriseId)],
};

const actionOf = ({ purchaseId: id }: Purchase): ActionRef => ({ kind: 'bulkPurchase', id });

const findLastArrival = (purchase: Purchase): Instant | undefined => listArrivals(purchase).sort().at(-1);

const happened = (purchase: Purchase, eventTime: Instant): ResultFact => ({
  fact: 'happened',
  action: actionOf(purchase),
  at: findLastArrival(purchase) ?? eventTime,
});

const tookNoPart = (purchase: Purchase, enterprise: EnterpriseId) =>
  ({ fact: 'tookPart', action: actionOf(purchase), enterprise, times: [] }) satisfies ResultFact;

const tookPart = (purchase: Purchase, enterprise: EnterpriseId, quantity: Quantity): ResultFact => ({
  ...tookNoPart(purchase, enterprise),
  times: quantity.value === '0' ? [] : listArrivals(purchase),
});

/** States the cost of the goods that no member took, if there are or were any. */
function stockFacts(before: Purchase, purchase: Purchase, eventTime: Instant): ResultFact[] {
  const leftovers = calculateSurplusCost(purchase);
  const hadSurplus = before.invoices.some(({ sharedBy, sharedBefore }) =>
    Boolean(sharedBy?.surplus ?? sharedBefore?.surplus),
  );
  if (leftovers === 0 && !hadSurplus) return [];
  const at = findLastArrival(purchase) ?? eventTime;
  return [{ fact: 'stock', action: actionOf(purchase), book: bookOf(purchase.purchaseId), leftovers, at }];
}

const prepaidFact = (purchase: Purchase, enterprise: EnterpriseId): ResultFact => ({
  fact: 'prepaid',
  action: actionOf(purchase),
  enterprise,
  minor: purchase.prepayments.get(enterprise, 0),
});

/** The goods that a member both got and was billed for. Early releases issued no invoices that state a quantity. */
function billedQuantity(purchase: Purchase, enterprise: EnterpriseId): Quantity {
  const { billings, invoicedQuantity } = memberCostOf(purchase, enterprise);
  const receivedQuantity = purchase.accepted?.get(enterprise)?.value ?? invoicedQuantity;
  const billed = billings.length > 0 ? invoicedQuantity : receivedQuantity;
  return quantityFromDecimal(Decimal.min(receivedQuantity, billed), purchase.item.unit);
}

/**
 * Whether members are billed for goods at present. They are not once the invoice is voided or credited in full. A bill
 * without goods is not compared, since freight alone would look far cheaper than any baseline.
 */
function billsGoods({ invoices }: Purchase): boolean {
  const sharedInvoices = [...invoices.values()].filter(({ allocationId }) => allocationId !== undefined);
  const goodsLines = sharedInvoices.flatMap(({ lines }) => lines.filter(({ kind }) => kind === 'GOODS'));
  return sumAmounts(goodsLines) > 0;
}

/** Compares a member's bill with the baselines that were fixed when the member committed. */
function compareBill(purchase: Purchase, enterprise: EnterpriseId, quantity: Quantity, at: Instant): ResultFact {
  const { cost, charged, tax, supplierTax = 0, includesGoods } = memberCostOf(purchase, enterprise);
  const frozenBaselines =
    includesGoods && billsGoods(purchase) ? getOrThrow(purchase.commitments, enterprise).baselines : [];
  const baselines = frozenBaselines.map(({ baselineId, unitPrice }) => {
    const { basis } = getOrThrow(purchase.baselines, baselineId);
    return { basis, class: baselineClass[basis], minor: amountAt(unitPrice, quantity).minor };
  });
  // What the association bears above the member's maximum price pays the suppliers' tax first, as in a round.
  const taxPassedOn = supplierTax - (cost.minor - charged.minor);
  const amounts = {
    bill: charged.minor + tax.minor,
    compared: charged.minor,
    ...(taxPassedOn > 0 && { tax: taxPassedOn }),
  };
  return { fact: 'compared', action: actionOf(purchase), enterprise, ...amounts, baselines, at };
}
