// When suppliers' invoices are shared (an allocation, or "billing"), each member gets a numbered invoice for its part.
// This file builds the content of that invoice.
import { sumBy, sortBy } from 'es-toolkit';
import { currencyDigits, Decimal, money, orThrow, type EnterpriseId, type Money, ifSet } from '@jointly/kernel';
import { getOrThrow } from '../../../framework/get-or-throw';
import { describeQuantityParts, invoiceTotal, type BilledLine, type MemberInvoice } from '../../../invoices/content';
import { costKindSchema } from '../events/schemas';
import { memberCostOf } from '../state/evolve/settlement';
import type { CostAllocation, Purchase } from '../state/purchase';
import { requireConfirmation } from '../state/required-parts';
import { billMember, type MemberAllocation } from './member-bill';
import { totalFree } from './free-goods';
import { isTakenBack } from './corrected-invoices';

/**
 * Whether members get numbered invoices in this purchase. They get none if an earlier release began the billing without
 * invoices, since a correction would have no invoice to refer to.
 */
export const issuesInvoices = ({ allocations }: Purchase): boolean =>
  allocations.every(({ invoiced }) => invoiced === true);

/**
 * Returns a function that makes one member's invoice for this allocation. The invoices are the same whether or not
 * `purchase` already contains the allocation.
 */
export function memberInvoiceMaker(
  purchase: Purchase,
  billingId: string,
  { invoiceIds, dueAt, taxRate }: CostAllocation,
) {
  const { currency, memberCosts, invoices, deliveries } = purchase;
  const { orderedAt } = requireConfirmation(purchase);
  const deliveredAt = deliveries.map(({ arrivedAt }) => arrivedAt).max() ?? orderedAt;
  const billsGoods = invoices.some(({ voided, allocationId, lines }, id) => {
    const isShared = allocationId !== undefined || invoiceIds.includes(id);
    const hasGoods = lines.some(({ kind }) => kind === 'GOODS');
    return !voided && isShared && hasGoods;
  });
  return (member: MemberAllocation): MemberInvoice => {
    const { billings = [] } = memberCosts.get(member.enterpriseId) ?? {};
    const quantities = calculateUnstated(purchase, member, billsGoods);
    const { lines: amounts, taxes } = billMember(purchase, member, taxRate);
    const rateField = ifSet({ taxRate: taxRate && (purchase.terms.taxRate ?? taxRate) });
    const lines = describeLines(purchase, member, amounts, quantities).map((line) => ({ ...rateField, ...line }));
    const total = invoiceTotal(lines, taxes, currency);
    // A credit note that corrects no particular billing names the member's latest one.
    const isCreditNote = total.minor < 0;
    const fallbackBillingId = isCreditNote ? billings.at(-1) : undefined;
    const corrects = findCorrectedBilling(purchase, invoiceIds, billings) ?? fallbackBillingId;
    return {
      billingId,
      ...(corrects && { corrects }),
      deliveredAt,
      dueAt,
      lines,
      taxes,
      total,
      ...prepaymentToState(purchase, member.enterpriseId, total),
    };
  };
}

/**
 * A member `kept` what it received less what it `returned`. `free` is the part of the kept goods that costs nothing.
 */
type Quantities = Readonly<Record<'kept' | 'free' | 'returned', Decimal>>;

/** An invoice states only what the member's earlier invoices have not stated. So they all add up to what it keeps. */
function calculateUnstated(purchase: Purchase, member: MemberAllocation, billsGoods: boolean): Quantities {
  const { enterpriseId, acceptedQuantity } = member;
  const stated = memberCostOf(purchase, enterpriseId);
  const kept = new Decimal(billsGoods ? acceptedQuantity.value : 0);
  const received = billsGoods ? purchase.accepted?.get(enterpriseId)?.value : undefined;
  return {
    kept: kept.minus(stated.invoicedQuantity),
    free: Decimal.min(kept, purchase.free?.get(enterpriseId)?.value ?? 0).minus(stated.freeQuantity ?? 0),
    returned: Decimal.sub(received ?? kept, kept).minus(stated.returnedQuantity ?? 0),
  };
}

/**
 * Returns the prepayment that the member's invoice shows as paid, up to the invoice's total. It has two parts:
 * - the member's prepayment that no billing has used yet;
 * - what earlier billings have `used`, less what their invoices have `stated`. A billing's statement does not count if
 * all its suppliers' invoices were voided or credited in full.
 */
function prepaymentToState(purchase: Purchase, member: EnterpriseId, total: Money): { prepaid?: Money } {
  const { invoices, allocations } = purchase;
  const stands = (billingId: string) =>
    getOrThrow(allocations, billingId).invoiceIds.some((id) => !isTakenBack(invoices, id));
  const { prepaid = [] } = memberCostOf(purchase, member);
  const usedMinor = sumBy(prepaid, ({ used }) => used);
  const standingBillings = prepaid.filter(({ billingId }) => stands(billingId));
  const statedMinor = sumBy(standingBillings, ({ stated }) => stated);
  const usedButNotStated = Math.max(0, usedMinor - statedMinor);
  const unusedMinor = purchase.prepayments.get(member, 0);
  const minor = Math.min(total.minor, usedButNotStated + unusedMinor);
  return minor > 0 ? { prepaid: money(minor, total.currency) } : {};
}

/**
 * Returns the id of the member's earlier billing that this one corrects. That billing contained the supplier's invoice
 * which is being credited, voided or shared again.
 */
function findCorrectedBilling({ invoices }: Purchase, invoiceIds: readonly string[], billings: readonly string[]) {
  // These are the billings that first shared each invoice, or the invoice that it credits.
  const firstBillingIds = invoiceIds.flatMap((id) => {
    const { firstAllocationId, credits } = getOrThrow(invoices, id);
    return [firstAllocationId, credits && getOrThrow(invoices, credits).firstAllocationId];
  });
  return firstBillingIds.find((id) => id !== undefined && billings.includes(id));
}

const kindsInOrder = [...Object.keys(costKindSchema.words), 'RELIEF', 'SUPPLIER_TAX'];

/** Sorts the lines, and states the goods. Goods at several rates have their quantity in a line of its own. */
function describeLines(
  purchase: Purchase,
  { lines }: MemberAllocation,
  amounts: readonly BilledLine[],
  quantities: Quantities,
): BilledLine[] {
  const goodsLines = amounts.filter(({ kind }) => kind === 'GOODS');
  const goods = goodsLines.length === 1 ? goodsLines[0] : undefined;
  const otherLines = sortBy(
    amounts.filter((line) => line !== goods),
    [({ kind }) => kindsInOrder.indexOf(kind)],
  );
  const firstLine = { ...goods, ...goodsLine(purchase, goods?.minor ?? 0, quantities) };
  const invoiceLines = [firstLine, ...otherLines].filter((line) => line.minor !== 0 || line.quantity !== undefined);
  // A member's part of a small amount can be nothing.
  if (invoiceLines.length > 0) return invoiceLines;
  return [{ kind: orThrow(lines[0], 'the first line of a member’s part').kind, minor: 0 }];
}

/** Members share the supplier's amount, so the price of one unit follows from the amount and the quantity. */
function goodsLine(purchase: Purchase, minor: number, { kept, free, returned }: Quantities): BilledLine {
  const { name, unit } = purchase.item;
  if ([kept, free, returned].every((quantity) => quantity.isZero())) return { kind: 'GOODS', name, minor };
  const digits = currencyDigits(purchase.currency);
  const price = new Decimal(minor).div(10 ** digits).div(kept.minus(free));
  const priceDecimals = Math.min(6, digits + 2);
  // A unit price is left out if it is not positive, absurdly high, or only an average over free and paid goods.
  const isAverage = free.isZero() && price.decimalPlaces() > priceDecimals && totalFree(purchase).gt(0);
  const isPlausiblePrice = price.gt(0) && price.lt(1e12) && !isAverage;
  const unitPriceField = isPlausiblePrice && { unitPrice: price.toDecimalPlaces(priceDecimals).toFixed() };
  const parts = describeQuantityParts(free, returned);
  return { kind: 'GOODS', name, quantity: kept.toFixed(), ...parts, unit, ...unitPriceField, minor };
}
