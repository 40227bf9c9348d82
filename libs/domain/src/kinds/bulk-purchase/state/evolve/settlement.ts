// How a purchase changes from the delivery to the last payment. `withPendingEvents` notes how many events about single
// members will follow, and `withoutOnePending` that one of them was recorded.
import { pick } from 'es-toolkit';
import { Map } from 'immutable';
import {
  addMoney,
  Decimal,
  ifSet,
  money,
  quantityFromDecimal,
  type EventOf,
  type EnterpriseId,
  type Instant,
  type PersonId,
  partId,
} from '@jointly/kernel';
import { sumLines } from '../../../../billing/correction';
import { noteTaxedItem } from '../../../../invoices/decision-lines';
import { listResoldParts, sumSupplierTax } from '../supplier-tax';
import { describeQuantityParts } from '../../../../invoices/content';
import { associationBook } from '../../../../framework/streams';
import { updateOrThrow, getOrThrow } from '../../../../framework/get-or-throw';
import type { FoldTable } from '../../../../framework/fold-table';
import type { RecordedBulkPurchaseEvent } from '../../events';
import type { BulkPurchaseState, Invoice, MemberCost, Purchase, Delivery } from '../purchase';
import type * as deliveryEvents from '../../events/delivery';
import type * as settlementEvents from '../../events/settlement';
import { withCostsToShareAgain, withoutOutdatedHandOut } from './hand-out';
import { withoutOnePending, withPendingEvents } from './sharing';
import { findEarlierReturns } from '../returns';
import { withMovedDay } from '../../../../accounts/settlement/moved-days';

export const settlementFolds: FoldTable<BulkPurchaseState, EventOf<typeof deliveryEvents & typeof settlementEvents>> = {
  DeliveryRecorded: (purchase, { data, metadata, occurredAt }) =>
    withDelivery(purchase, data, metadata.actor, occurredAt),
  DeliveryInspected: (purchase, { data }) => withInspection(purchase, data),
  InspectionWithdrawn: (purchase, { data: { deliveryId } }) => {
    const { inspection: _, ...delivery } = getOrThrow(purchase.deliveries, deliveryId);
    return { ...withRecount(purchase), deliveries: purchase.deliveries.set(deliveryId, delivery) };
  },
  DeliveryCompleted: (
    { acceptedBefore: _, free: _free, ...before },
    { data: { accepted, surplus, sharesAgain, members } },
  ) => {
    const purchase = withoutOutdatedHandOut(sharesAgain ? withCostsToShareAgain(before) : before, accepted);
    return withPendingEvents({ ...purchase, accepted: Map(), surplus }, 'DELIVERY', members);
  },
  MemberDeliveryShared: (purchase, { data: { enterpriseId, quantity, freeQuantity } }) =>
    withoutOnePending({
      ...purchase,
      accepted: (purchase.accepted ?? Map()).set(enterpriseId, quantity),
      ...(freeQuantity && { free: (purchase.free ?? Map()).set(enterpriseId, freeQuantity) }),
    }),
  InvoiceRecorded: (purchase, { data, metadata }) => {
    const { invoiceId, supplierId, number, lines, total, awaitsApproval, dueAt } = data;
    const invoice: Invoice = {
      supplierId,
      number,
      lines,
      total,
      dueAt,
      recordedBy: metadata.actor,
      // An amount for the association's own reserve counts as paid when it is recorded.
      settled: supplierId === associationBook,
      ...ifSet(pick(data, ['recovered', 'foreignAmount', 'invoicedAt', 'tradedAt', 'credits', 'corrects', 'returned'])),
      ...ifSet({ afterReturns: findEarlierReturns(purchase, data) }),
      ...(awaitsApproval && { approval: 'AWAITED' }),
    };
    return { ...purchase, invoices: purchase.invoices.set(invoiceId, invoice) };
  },
  InvoiceApproved: (purchase, { data }) => withInvoice(purchase, data.invoiceId, { approval: 'GIVEN' }),
  InvoiceQuestioned: (purchase, { data }) => withInvoice(purchase, data.invoiceId, { approval: 'ASKED' }),
  InvoiceVoided: (purchase, { data }) => withInvoice(purchase, data.invoiceId, { voided: true }),
  CostsAllocated: (purchase, { data, metadata }) =>
    withAllocation(purchase, data, metadata.command === 'AbsorbExcessCost'),
  MemberCostAllocated: (purchase, { data }) => withCharge(purchase, data),
  SettlementRecorded: (purchase, { data }) => withSettlement(purchase, data),
  BulkPurchaseClosed: (purchase, { occurredAt: closedAt }) => ({
    ...purchase,
    status: 'CLOSED',
    wasClosed: true,
    closedAt,
  }),
  BulkPurchaseReopened: ({ closedAt: _, ...purchase }) => ({ ...purchase, status: 'UNDERWAY' }),
  BulkPurchaseCancelled: (purchase) => ({ ...purchase, status: 'CANCELLED' }),
};

export function withAllocation(
  purchase: Purchase,
  data: RecordedBulkPurchaseEvent<'CostsAllocated'>['data'],
  isAbsorbed: boolean,
): Purchase {
  const { allocationId, invoiceIds, dueAt, members, undoes, taxRate, invoiced, fromReserve: paidFromReserve } = data;
  const { accepted, surplus, free } = purchase;
  // The quantities by which the invoices are shared. A later reversal uses the same ones.
  const sharedBy = ifSet({ accepted, surplus, free });
  const absorbedField = isAbsorbed && { isAbsorbed: true as const };
  const invoices = purchase.invoices.withMutations((mutableInvoices) => {
    for (const id of invoiceIds) {
      // A voided invoice loses its `allocationId`, since this event reverses it. Any other invoice keeps the id of
      // the allocation that first shared it.
      const { allocationId: firstId = allocationId, ...invoice } = getOrThrow(mutableInvoices, id);
      const sharingFields = { allocationId: firstId, firstAllocationId: firstId, sharedBy, ...absorbedField };
      mutableInvoices.set(id, invoice.voided ? invoice : { ...invoice, ...sharingFields });
    }
  });
  const allocation = { invoiceIds, dueAt, ...ifSet({ undoes, taxRate, invoiced, tradedAt: data.tradedAt }) };
  const fromReserve = purchase.fromReserve + (paidFromReserve?.minor ?? 0);
  const borne = purchase.borne + data.borneByAssociation.minor;
  const allocations = purchase.allocations.set(allocationId, allocation);
  const leftovers = data.leftovers && { leftovers: (purchase.leftovers ?? 0) + data.leftovers.minor };
  return withPendingEvents(
    { ...purchase, invoices, allocations, fromReserve, borne, ...leftovers },
    { allocationId },
    members,
  );
}

export function withCharge(
  purchase: Purchase,
  data: RecordedBulkPurchaseEvent<'MemberCostAllocated'>['data'],
): Purchase {
  const { enterpriseId, chargeId, amount, tax, prepaid, memberInvoice } = data;
  const toChargeId = (billingId: string) => partId('charge', billingId, enterpriseId);
  const prepaidMinor = prepaid?.minor ?? 0;
  const leftToPay = amount.minor + (tax?.minor ?? 0) - prepaidMinor;
  const settled = leftToPay <= 0;
  return withoutOnePending({
    ...purchase,
    ...(purchase.terms.taxRate && memberInvoice && noteTaxedItem(purchase, memberInvoice, toChargeId)),
    memberCosts: purchase.memberCosts.set(enterpriseId, memberCostWith(purchase, data)),
    charges: purchase.charges.set(chargeId, { enterpriseId, amount, settled }),
    prepayments: prepaid
      ? purchase.prepayments.update(enterpriseId, 0, (prepayment) => prepayment - prepaidMinor)
      : purchase.prepayments,
  });
}

type RecordedDelivery = RecordedBulkPurchaseEvent<'DeliveryRecorded'>['data'];
type Inspection = Pick<RecordedBulkPurchaseEvent<'DeliveryInspected'>['data'], 'deliveryId' | 'accepted' | 'rejected'>;

export const hasAcceptedGoods = ({ inspection, wasAccepted }: Delivery): boolean =>
  wasAccepted === true || (inspection !== undefined && inspection.accepted.value !== '0');

/** Adds a delivery, or replaces the one that it corrects. A correction to zero only removes that one. */
export function withDelivery(
  purchase: Purchase,
  data: RecordedDelivery,
  recordedBy: PersonId,
  occurredAt: Instant,
): Purchase {
  const { deliveryId, quantity, collection, corrects = '', keepsInspection, arrivedAt = occurredAt } = data;
  const correctedDelivery = purchase.deliveries.get(corrects);
  const correctsAcceptedGoods = correctedDelivery !== undefined && hasAcceptedGoods(correctedDelivery);
  const wasAcceptedField = correctsAcceptedGoods && { wasAccepted: true as const };
  const inheritedFields = keepsInspection ? correctedDelivery : wasAcceptedField;
  const delivery = {
    ...inheritedFields,
    arrivedAt,
    quantity,
    recordedBy,
    ...ifSet({ freeQuantity: data.freeQuantity, fillsOrders: data.fillsOrders }),
  };

  const otherDeliveries = purchase.deliveries.delete(corrects);
  const withdrawsDelivery = quantity.value === '0';
  const deliveries = withdrawsDelivery ? otherDeliveries : otherDeliveries.set(deliveryId, delivery);
  const allocations = purchase.allocations.map((allocation, id) => withMovedDay(allocation, id, data.movedDays));
  const changes = { ...(collection && { collection }), deliveries, allocations };

  if (keepsInspection) return { ...purchase, ...changes };
  if (correctsAcceptedGoods) return { ...withRecount(purchase), ...changes };
  return { ...withoutAcceptedGoods(purchase), ...changes };
}

export function withInspection(purchase: Purchase, { deliveryId, accepted, rejected }: Inspection): Purchase {
  const { wasAccepted: _, ...delivery } = getOrThrow(purchase.deliveries, deliveryId);
  return {
    ...purchase,
    deliveries: purchase.deliveries.set(deliveryId, { ...delivery, inspection: { accepted, rejected } }),
  };
}

/**
 * Makes the delivery incomplete again, since goods have to be inspected. This removes the members' quantities, the
 * surplus, and a hand-out that waits for approval.
 */
export const withoutAcceptedGoods = ({
  accepted: _accepted,
  surplus: _surplus,
  recordedHandOut: _handOut,
  ...purchase
}: Purchase): Purchase => purchase;

/**
 * Makes the delivery incomplete again because accepted goods are corrected. If members were billed already,
 * `acceptedBefore` keeps the old accepted quantity, so that the next completion can tell whether it has changed.
 */
function withRecount(purchase: Purchase): Purchase {
  const { acceptedBefore, deliveries, invoices, item } = purchase;
  const wereMembersBilled = invoices.some(({ voided, sharedBy }) => !voided && sharedBy !== undefined);
  const isOldQuantityKept = acceptedBefore !== undefined;
  if (isOldQuantityKept || !wereMembersBilled) return withoutAcceptedGoods(purchase);
  const acceptedQuantities = [...deliveries.values()].map(({ inspection }) => inspection?.accepted.value ?? 0);
  const accepted = Decimal.sum(0, ...acceptedQuantities);
  return { ...withoutAcceptedGoods(purchase), acceptedBefore: quantityFromDecimal(accepted, item.unit) };
}

export const withInvoice = (purchase: Purchase, id: string, change: Partial<Invoice>): Purchase => ({
  ...purchase,
  invoices: updateOrThrow(purchase.invoices, id, change),
});

/** Notes that an invoice or a member's charge was settled, or is open again. */
export function withSettlement(
  before: Purchase,
  {
    itemId,
    enterpriseId,
    settled,
    provisionalUntil,
  }: Omit<RecordedBulkPurchaseEvent<'SettlementRecorded'>['data'], 'purchaseId'>,
): Purchase {
  const { provisional = Map<string, Instant>() } = before;
  const purchase = {
    ...before,
    provisional: provisionalUntil ? provisional.set(itemId, provisionalUntil) : provisional.delete(itemId),
  };
  const isMembersCharge = enterpriseId !== undefined;
  if (isMembersCharge) return { ...purchase, charges: updateOrThrow(purchase.charges, itemId, { settled }) };
  return withInvoice(purchase, itemId, { settled });
}

/**
 * The member's total over all allocations, including this one. `relief` is the part of the cost above the member's
 * maximum price, which it is not charged.
 */
function memberCostWith(
  purchase: Purchase,
  allocated: RecordedBulkPurchaseEvent<'MemberCostAllocated'>['data'],
): MemberCost {
  const { enterpriseId, amount, tax, relief, lines, prepaid, memberInvoice } = allocated;
  const before = memberCostOf(purchase, enterpriseId);
  const prepaidPart = memberInvoice?.prepaid && {
    billingId: memberInvoice.billingId,
    used: prepaid?.minor ?? 0,
    stated: memberInvoice.prepaid.minor,
  };
  const prepaidParts = prepaidPart ? [...(before.prepaid ?? []), prepaidPart] : before.prepaid;
  const invoiceLines = memberInvoice?.lines ?? [];
  const quantities = invoiceLines.map(({ quantity }) => quantity).filter((quantity) => quantity !== undefined);
  const sumStated = (part: 'freeQuantity' | 'returnedQuantity') =>
    Decimal.sum(before[part] ?? 0, ...invoiceLines.map((line) => line[part]).filter((stated) => stated !== undefined));
  const supplierTax = (before.supplierTax ?? 0) + sumSupplierTax(purchase, lines);
  const salesTax = purchase.terms.taxRate && purchase.allocations.get(allocated.allocationId)?.taxRate;
  return {
    cost: addMoney(before.cost, addMoney(amount, relief)),
    charged: addMoney(before.charged, amount),
    tax: tax ? addMoney(before.tax, tax) : before.tax,
    ...(supplierTax !== 0 && { supplierTax }),
    ...(salesTax && { resold: sumLines([...(before.resold ?? []), ...listResoldParts(purchase, lines, salesTax)]) }),
    ...ifSet({ prepaid: prepaidParts }),
    includesGoods: before.includesGoods || lines.some(({ kind }) => kind === 'GOODS'),
    billings: memberInvoice ? [...before.billings, memberInvoice.billingId] : before.billings,
    invoicedQuantity: Decimal.sum(before.invoicedQuantity, ...quantities).toFixed(),
    ...describeQuantityParts(sumStated('freeQuantity'), sumStated('returnedQuantity')),
  };
}

/** The member's total over all allocations so far. */
export const memberCostOf = ({ memberCosts, currency }: Purchase, member: EnterpriseId): MemberCost =>
  memberCosts.get(member) ?? {
    cost: money(0, currency),
    charged: money(0, currency),
    tax: money(0, currency),
    includesGoods: false,
    billings: [],
    invoicedQuantity: '0',
  };
