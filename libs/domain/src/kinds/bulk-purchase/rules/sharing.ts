// Three decisions share something among all members: the order, the delivered goods, and the costs. Each leaves one
// event for each member. An append to the log has a limited size, so these events may take several appends.
import { sumBy } from 'es-toolkit';
import { Map as ImmutableMap } from 'immutable';
import {
  addMoney,
  allocate,
  Decimal,
  money,
  orThrow,
  partId,
  quantityFromDecimal,
  quantityToDecimal,
  sumDecimalsBy,
  type EnterpriseId,
  type Quantity,
  ifSet,
} from '@jointly/kernel';
import type { MemberAllocation } from './member-bill';
import { getOrThrow } from '../../../framework/get-or-throw';
import { associationBook } from '../../../framework/streams';
import { maxMembersPerAppend } from '../../../parts/appends';
import { allocateInvoices, isSharedAgain } from './allocation';
import type { BulkPurchaseEvent } from '../events';
import { memberInvoiceMaker } from './member-invoice';
import { findFormerNumbers, findReplacingNumbers, isReplaced } from './corrected-invoices';
import { calculatePurchaseOutlook, type Outlook } from './outlook';
import { shareGoodsByWeight } from './packs';
import { requireAwardedOffer } from './pool';
import { sortedById, poolCost, sumQuantities, toPool } from './pricing';
import type { CostAllocation, Purchase, Sharing } from '../state/purchase';
import { toMoney } from './bounds';
import { shareFreeGoods, totalFree } from './free-goods';

/**
 * The events of a decision about members. There is one event for each member, so that a member can be shown its own
 * without the others'.
 */
export type MemberEvents = readonly BulkPurchaseEvent[];

/**
 * Returns the members' events for the next append of an unfinished decision. All events are calculated again, and those
 * that are recorded already are skipped. They depend only on data that can't change meanwhile.
 */
export function nextMemberEvents(purchase: Purchase, { of: subject, told: recordedCount }: Sharing): MemberEvents {
  const takeNext = (events: MemberEvents, lines = 0) =>
    events.slice(recordedCount, recordedCount + maxMembersPerAppend(lines));
  if (subject === 'CONTRACT') return takeNext(contractEvents(purchase, calculatePurchaseOutlook(purchase)));
  if (subject === 'DELIVERY') return takeNext(deliveryEvents(purchase, totalAccepted(purchase)));
  const allocation = getOrThrow(purchase.allocations, subject.allocationId);
  const events = allocationEvents(purchase, subject.allocationId, allocation);
  return takeNext(events, countLines(purchase, allocation.invoiceIds));
}

/** The events of the confirmation: each committed member with its quantity and cost, and each released member. */
export function contractEvents(purchase: Purchase, { bound, released }: Outlook): MemberEvents {
  const { purchaseId } = purchase;
  const costOf = shareContractedCosts(purchase, bound);
  const commitments = sortedById([...bound, ...released]);
  return commitments.map(([enterpriseId, { quantity, maximumLandedUnitPrice }]): BulkPurchaseEvent => {
    const staysCommitted = bound.has(enterpriseId);
    if (staysCommitted)
      return { type: 'MemberShareConfirmed', data: { purchaseId, enterpriseId, quantity, cost: costOf(enterpriseId) } };
    const reason = 'ABOVE_MAXIMUM_PRICE';
    return { type: 'CommitmentReleased', data: { purchaseId, enterpriseId, maximumLandedUnitPrice, reason } };
  });
}

/**
 * Shares the cost of the order exactly, and returns a function that gives each member's cost. Some costs are shared by
 * quantity, and others equally ("by head"). The purchase's id and the `line` determine who gets the odd cents.
 * @param ordered the ordered quantity. It exceeds the members' quantities if a commitment was lowered after its goods
 * had arrived. The association takes the rest.
 */
export function shareContractedCosts(
  purchase: Purchase,
  commitments: Outlook['bound'],
  ordered = toPool(commitments).quantity,
) {
  const cost = poolCost(requireAwardedOffer(purchase), purchase, ordered);
  const share = (minor: Decimal, line: string, weights: readonly { id: string; weight: Decimal }[]) =>
    allocate(toMoney(minor, purchase), weights, { action: purchase.purchaseId, line: `contract/${line}` });
  const quantities = [...commitments].map(([id, { quantity }]) => ({ id, weight: quantityToDecimal(quantity) }));
  const associationQuantity = ordered.minus(toPool(commitments).quantity);
  const associationWeights = associationQuantity.gt(0) ? [{ id: associationBook, weight: associationQuantity }] : [];
  const equalWeights = quantities.map(({ id }) => ({ id, weight: new Decimal(1) }));
  const byQuantity = share(cost.byQuantity, 'quantity', [...quantities, ...associationWeights]);
  const byHead = share(cost.byHead, 'head', equalWeights);
  return (id: EnterpriseId) =>
    addMoney(
      orThrow(byQuantity.get(id), 'the member’s cost by quantity'),
      orThrow(byHead.get(id), 'the member’s cost by head'),
    );
}

/** The quantity that inspections have accepted so far. */
export const totalAccepted = ({ deliveries }: Purchase): Decimal =>
  sumQuantities([...deliveries.values()].flatMap(({ inspection }) => (inspection ? [inspection.accepted] : [])));

/** Shares the goods that are paid for in proportion to the commitments. Members get at most what they committed to. */
function sharePaidGoods(purchase: Purchase, accepted: Decimal) {
  const weights = sortedById(purchase.confirmation?.shares ?? []).map(([id, { quantity }]) => ({
    id,
    weight: quantityToDecimal(quantity),
  }));
  const committedQuantity = sumDecimalsBy(weights, ({ weight }) => weight);
  const paidQuantity = Decimal.min(accepted.minus(totalFree(purchase)), committedQuantity);
  return shareGoodsByWeight(purchase, paidQuantity, weights) as Map<EnterpriseId, Decimal>;
}

/** A hand-out records what members really took. It counts only if it is about this accepted quantity. */
const findTaken = ({ handOut }: Purchase, accepted: Decimal) =>
  handOut && accepted.eq(handOut.of.value) ? handOut.taken : undefined;

/** Calculates what each member gets: what a hand-out states, or else its part of the paid and the free goods. */
export function calculateMemberQuantities(purchase: Purchase, accepted: Decimal): [EnterpriseId, Quantity][] {
  const taken = findTaken(purchase, accepted);
  const paidParts = sharePaidGoods(purchase, accepted);
  const freeParts = shareFreeGoods(purchase, paidParts);
  return [...paidParts].map(([id, paid]) => [
    id,
    taken?.get(id) ?? quantityFromDecimal(paid.plus(freeParts.get(id) ?? 0), purchase.item.unit),
  ]);
}

/** The free part of each member's quantity. After a hand-out there is none, and all goods have their average price. */
export function calculateFreeParts(purchase: Purchase, accepted: Decimal): Purchase['free'] {
  if (totalFree(purchase).isZero() || findTaken(purchase, accepted)?.size) return undefined;
  const parts = ImmutableMap(shareFreeGoods(purchase, sharePaidGoods(purchase, accepted)));
  return parts.map((part) => quantityFromDecimal(part, purchase.item.unit));
}

/** The accepted goods that no member gets. */
export function calculateSurplusGoods(purchase: Purchase, accepted: Decimal): Quantity {
  const taken = sumQuantities(calculateMemberQuantities(purchase, accepted).map(([, quantity]) => quantity));
  return quantityFromDecimal(Decimal.max(0, accepted.minus(taken)), purchase.item.unit);
}

export function deliveryEvents(purchase: Purchase, accepted: Decimal): MemberEvents {
  const free = calculateFreeParts(purchase, accepted);
  return calculateMemberQuantities(purchase, accepted).map(([enterpriseId, quantity]) => ({
    type: 'MemberDeliveryShared',
    data: {
      purchaseId: purchase.purchaseId,
      enterpriseId,
      quantity,
      ...ifSet({ freeQuantity: free?.get(enterpriseId) }),
    },
  }));
}

/** The part of the member's charge for which it was asked before the order. */
function prepaidField({ prepayments, currency }: Purchase, { enterpriseId, amount, tax }: MemberAllocation) {
  const minor = Math.min(prepayments.get(enterpriseId, 0), amount.minor + (tax?.minor ?? 0));
  return minor > 0 ? { prepaid: money(minor, currency) } : {};
}

/** Counts the lines of these invoices. Lines that are shared again count twice: they are reversed, then charged. */
export const countLines = ({ invoices }: Purchase, ids: readonly string[]): number => {
  const listedInvoices = ids.map((id) => getOrThrow(invoices, id));
  return sumBy(listedInvoices, (invoice) => invoice.lines.length * (isSharedAgain(invoice) ? 2 : 1));
};

/**
 * Builds one event for each member, with its part of these invoices. The id of a charge is derived from the allocation
 * and the member, so that a reversal can name the charge that it reverses.
 */
export const allocationEvents = (
  purchase: Purchase,
  allocationId: string,
  allocation: CostAllocation,
  members = allocateInvoices(purchase, allocation.invoiceIds, allocation.taxRate).members,
): MemberEvents => {
  const { invoiceIds, dueAt, tradedAt, undoes, invoiced } = allocation;
  const invoice = getOrThrow(purchase.invoices, orThrow(invoiceIds[0], 'the first invoice of an allocation'));
  // `document` is the number of the supplier's invoice. A charge with the same number as an earlier charge replaces
  // that charge. An invoice that is shared again only adds a difference, so its charge gets no number.
  const namesInvoice = invoiceIds.length === 1 && !isSharedAgain(invoice);
  const documentField = namesInvoice && { document: invoice.number };
  // The numbers of related invoices let a dispute's decision pass from a wrong invoice to its correction.
  const formerDocuments = namesInvoice ? findFormerNumbers(purchase, invoice) : [];
  const replacedBy = namesInvoice ? findReplacingNumbers(purchase, invoice) : [];
  const billsCorrectedDifference = !namesInvoice && invoiceIds.some((id) => isReplaced(purchase, id));
  const isRevision =
    billsCorrectedDifference || invoiceIds.some((id) => isSharedAgain(getOrThrow(purchase.invoices, id)));
  // `invoiced` is set if members get numbered invoices of their own.
  const makeInvoice = invoiced ? memberInvoiceMaker(purchase, allocationId, allocation) : undefined;
  return members.map((member, index) => {
    const toChargeId = (idOfAllocation: string): string => partId('charge', idOfAllocation, member.enterpriseId);
    const charge = { chargeId: toChargeId(allocationId), ...(undoes !== undefined && { undoes: toChargeId(undoes) }) };
    const prepaid = prepaidField(purchase, member);
    // The last member's invoice states how many invoices this allocation has.
    const isLastMember = index === members.length - 1;
    const lastOfField = isLastMember && { lastOf: members.length };
    const data = {
      purchaseId: purchase.purchaseId,
      allocationId,
      ...charge,
      ...documentField,
      ...(formerDocuments.length > 0 && { formerDocuments }),
      ...(replacedBy.length > 0 && { replacedBy }),
      ...(isRevision && { revises: true as const }),
      ...member,
      ...prepaid,
      dueAt,
      ...ifSet({ tradedAt }),
      ...(makeInvoice && { memberInvoice: { ...makeInvoice(member), ...lastOfField } }),
    };
    return { type: 'MemberCostAllocated', data };
  });
};
