// Decides which invoices can be shared now, and makes the events that share them.
import { partition } from 'es-toolkit';
import { daysAfter, ifSet, money, orThrow, sumMoney, type Instant } from '@jointly/kernel';
import { getOrThrow } from '../../../framework/get-or-throw';
import type { AssociationRules } from '../../../party-states/association/rules';
import { maxMembersPerAppend, appendCount } from '../../../parts/appends';
import type { BulkPurchaseEvent } from '../events';
import { withAllocation } from '../state/evolve/settlement';
import type { Purchase } from '../state/purchase';
import { allocateInvoices, isSharedAgain, unallocatedInvoices } from './allocation';
import { isAboveContract } from './contract';
import { isReplaced } from './corrected-invoices';
import { issuesInvoices } from './member-invoice';
import { allocationEvents, countLines } from './sharing';
import { leftoversField } from './surplus-cost';
import { findOutputTax } from './tax';
import { dateAllocation } from './trade-day';

/** One decision calculates at most this many shares (lines times members), so that later commands do not wait long. */
const mostShares = 15_000;

/** The most lines of an invoice, and of all invoices that are shared in one decision. */
export const mostLines = ({ commitments }: Purchase): number =>
  Math.max(1, Math.floor(mostShares / Math.max(1, commitments.size)));

/** The invoices to share in one decision. Those that await the approval of another person are left out. */
export function listInvoicesToShare(purchase: Purchase): string[] {
  const maxLines = mostLines(purchase);
  const candidateIds = unallocatedInvoices(purchase).filter((id) => {
    const { voided, approval } = getOrThrow(purchase.invoices, id);
    return voided || approval !== 'AWAITED';
  });
  // Takes the first invoices that together have no more lines than one decision may have.
  return candidateIds.filter((_, index) => countLines(purchase, candidateIds.slice(0, index + 1)) <= maxLines);
}

/**
 * Whether the invoices can be shared without asking another person. Approved and voided invoices and credit notes
 * always can. The others can if the supplier invoiced no more than the agreed price of the accepted goods.
 */
export function isAsAgreed(purchase: Purchase, invoiceIds: readonly string[], tolerance: string): boolean {
  const invoices = invoiceIds.map((id) => getOrThrow(purchase.invoices, id));
  const needNoCheck = invoices.every(
    ({ voided, approval, total }) => voided || approval === 'GIVEN' || total.minor < 0,
  );
  return needNoCheck || !isAboveContract(purchase, tolerance);
}

/**
 * Whether the first bill has to wait for the approval of a hand-out, the record of what members really took. Members
 * then get one invoice and no correction.
 */
export const waitsForHandOut = ({ recordedHandOut, allocations }: Purchase): boolean =>
  recordedHandOut !== undefined && allocations.isEmpty();

/**
 * Lists the invoices that can be shared without a person's decision. They must not exceed the agreed price of the
 * accepted goods, and must keep every member within its maximum price, apart from rounding.
 */
export function automaticallySharedInvoices(purchase: Purchase, { invoiceTolerance }: AssociationRules): string[] {
  const invoiceIds = listInvoicesToShare(purchase);
  const { accepted, wasClosed, status, invoices } = purchase;
  // No goods will follow, so members get back what voided invoices cost them.
  if (!accepted && status === 'CANCELLED') return invoiceIds.filter((id) => getOrThrow(invoices, id).voided);
  if (!accepted || waitsForHandOut(purchase)) return [];
  const [replacedIds, newIds] = partition(invoiceIds, (id) => isReplaced(purchase, id));
  if (!isAsAgreed(purchase, newIds, invoiceTolerance)) return [];
  // After the purchase was closed, members pay at most their maximum price. The association bears the rest.
  if (!wasClosed && exceedsMaximums(purchase, newIds, replacedIds)) return [];
  // A corrected invoice stays billed until its correction can be shared. It is then reversed first, in an allocation of
  // its own, so that what disputes decided about it passes to the correction.
  return replacedIds.length > 0 ? replacedIds.slice(0, 1) : newIds;
}

/** Whether the new invoices exceed members' maximum prices, once the replaced ones are reversed. */
function exceedsMaximums(purchase: Purchase, newIds: readonly string[], replacedIds: readonly string[]): boolean {
  const excessOf = (ids: readonly string[]): number => allocateInvoices(purchase, ids).excess.minor;
  // Each line may be rounded up by one minor unit for each member.
  const roundingTolerance = countLines(purchase, newIds) * (purchase.accepted?.size ?? 0);
  return excessOf([...replacedIds, ...newIds]) - excessOf(replacedIds) > roundingTolerance;
}

/**
 * Builds the events that ask a second person to approve invoices which charge for more goods than were accepted. Each
 * invoice is questioned only once.
 */
export function invoiceQuestionEvents(purchase: Purchase, { invoiceTolerance }: AssociationRules): BulkPurchaseEvent[] {
  const candidateIds = listInvoicesToShare(purchase);
  if (!purchase.accepted || isAsAgreed(purchase, candidateIds, invoiceTolerance)) return [];
  return candidateIds.flatMap((invoiceId) => {
    const { supplierId, total, recordedBy, approval, voided } = getOrThrow(purchase.invoices, invoiceId);
    const data = { purchaseId: purchase.purchaseId, invoiceId, supplierId, total, recordedBy };
    const isCreditNote = total.minor < 0;
    if (approval || voided || isCreditNote) return [];
    return [{ type: 'InvoiceQuestioned', data }];
  });
}

export interface Allocating extends Pick<AssociationRules, 'paymentDueDays' | 'salesTax'> {
  readonly allocationId: string;
  readonly now: Instant;
  /** The amount that the association's reserve may pay, in minor units. The rest is a loss. */
  readonly reserve?: number;
}

/**
 * What the reserve pays of the cost that the association bears, in minor units. It is negative if costs are reversed.
 * That first lowers the loss, and the reserve then gets back no more than it has paid for this purchase.
 */
function calculateReservePart(purchase: Purchase, borneByAssociation: number, freeReserve: number): number {
  if (borneByAssociation >= 0) return Math.min(borneByAssociation, freeReserve);
  const stillBorne = Math.max(0, purchase.borne + borneByAssociation);
  return Math.min(0, stillBorne - purchase.fromReserve);
}

/** Shares these invoices among the members, exact to the minor unit. */
export function costAllocationEvents(
  purchase: Purchase,
  chosenIds: readonly string[],
  { allocationId, now, paymentDueDays, reserve = 0, ...rules }: Allocating,
): BulkPurchaseEvent[] {
  const { purchaseId, currency } = purchase;
  const taxRate = findOutputTax(purchase, rules);
  const dueAt = daysAfter(now, paymentDueDays);
  const {
    invoiceIds,
    total,
    fee,
    borneByAssociation,
    members: shares,
  } = allocateInvoices(purchase, chosenIds, taxRate);
  const fromReserve = calculateReservePart(purchase, borneByAssociation.minor, reserve);
  const tax = sumMoney(
    shares.flatMap((share) => share.tax ?? []),
    currency,
  );
  // If a voided invoice is the only one, the event names the allocation that is reversed.
  const firstInvoice = getOrThrow(purchase.invoices, orThrow(invoiceIds[0], 'the first invoice to share'));
  const reversedId = invoiceIds.length === 1 && firstInvoice.voided ? firstInvoice.allocationId : undefined;
  const allocation = {
    invoiceIds,
    dueAt,
    // Bills count on the day when the last accepted goods arrived. A correction keeps the day of what it corrects.
    ...dateAllocation(purchase, firstInvoice),
    ...ifSet({ undoes: reversedId, taxRate }),
    ...(issuesInvoices(purchase) && { invoiced: true as const }),
  };
  const memberEvents = allocationEvents(purchase, allocationId, allocation, shares);
  // Events that do not fit in this append are recorded by `ContinuePurchase`. `parts` is the number of appends.
  const eventsPerAppend = maxMembersPerAppend(countLines(purchase, invoiceIds));
  const data = {
    purchaseId,
    allocationId,
    ...allocation,
    total,
    borneByAssociation,
    members: memberEvents.length,
    parts: appendCount(memberEvents, eventsPerAppend),
    ...(isSharedAgain(firstInvoice) && { again: true as const }),
    ...(fromReserve !== 0 && { fromReserve: money(fromReserve, currency) }),
    ...(taxRate !== undefined && { tax }),
    ...(fee.minor !== 0 && { fee }),
  };
  const leftovers = leftoversField(withAllocation(purchase, data, false));
  return [{ type: 'CostsAllocated', data: { ...data, ...leftovers } }, ...memberEvents.slice(0, eventsPerAppend)];
}
