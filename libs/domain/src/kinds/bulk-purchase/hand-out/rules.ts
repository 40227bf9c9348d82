// A hand-out states what members really took of the delivered goods. This file calculates what it changes for members,
// and shares the costs again by the new quantities.
import { Map } from 'immutable';
import { uniq } from 'es-toolkit';
import { Decimal, quantityFromDecimal, type EnterpriseId, type Instant, type Quantity } from '@jointly/kernel';
import type { Values } from '../../../framework/changes';
import { getOrThrow } from '../../../framework/get-or-throw';
import type { AssociationRules } from '../../../party-states/association/rules';
import type { BulkPurchaseEvent } from '../events';
import { allocateInvoices, invoicesToShareAgain, unallocatedInvoices } from '../rules/allocation';
import { isReplaced } from '../rules/corrected-invoices';
import { costAllocationEvents, mostLines } from '../rules/share-costs';
import {
  totalAccepted,
  countLines,
  calculateMemberQuantities,
  calculateSurplusGoods,
  calculateFreeParts,
} from '../rules/sharing';
import { withCostsToShareAgain, byMember, type Taken } from '../state/evolve/hand-out';
import type { Purchase } from '../state/purchase';

/** The purchase as it would be with this hand-out, before its costs are shared again. */
export function afterHandOut(purchase: Purchase, taken: Map<EnterpriseId, Quantity>) {
  const total = totalAccepted(purchase);
  const handOut = { of: quantityFromDecimal(total, purchase.item.unit), taken };
  const handedOut = { ...withCostsToShareAgain(purchase), handOut };
  return {
    ...handedOut,
    accepted: Map(calculateMemberQuantities(handedOut, total)),
    free: calculateFreeParts(handedOut, total),
    surplus: calculateSurplusGoods(handedOut, total),
  };
}

/** The members whose quantity the hand-out changes. These include members that go back to their planned part. */
export const membersChangedBy = (purchase: Purchase, taken: Map<EnterpriseId, Quantity>): EnterpriseId[] => {
  const newQuantities = afterHandOut(purchase, taken).accepted;
  const changedQuantities = newQuantities.filter(
    ({ value }, member) => value !== purchase.accepted?.get(member)?.value,
  );
  return [...changedQuantities.keys()];
};

/** The most that members can take together. Scales differ, so goods that are weighed may add up to 5 % more. */
export function mostToHandOut(purchase: Purchase): Decimal {
  const { unitDecimals } = purchase.item;
  const isWeighed = unitDecimals > 0;
  const maximumQuantity = totalAccepted(purchase).times(isWeighed ? '1.05' : 1);
  return maximumQuantity.toDecimalPlaces(unitDecimals, Decimal.ROUND_DOWN);
}

/**
 * Lists the invoices that have to be shared again by new quantities. If there are any, it adds the voided invoices
 * whose costs are not reversed yet. Otherwise members would keep a voided credit note by their old quantities, while
 * its reversal waits for a decision on the cost above their maximum prices. A corrected invoice stays billed until
 * its correction is shared.
 */
function invoicesToCorrect(purchase: Purchase): string[] {
  const idsToShareAgain = invoicesToShareAgain(purchase);
  const voidedIds = unallocatedInvoices(purchase).filter((id) => {
    const { voided, credits } = getOrThrow(purchase.invoices, id);
    return voided && (credits !== undefined || !isReplaced(purchase, id));
  });
  return idsToShareAgain.length > 0 ? [...idsToShareAgain, ...voidedIds] : [];
}

/**
 * Shares invoices again by the present quantities. Members pay or get the difference. Whoever approved the hand-out has
 * seen what the association bears of it, so nobody is asked again.
 */
export function sharingAgainEvents(
  purchase: Purchase,
  allocationOptions: Pick<AssociationRules, 'paymentDueDays'> & {
    readonly allocationId: string;
    readonly now: Instant;
  },
): BulkPurchaseEvent[] {
  const waitingIds = purchase.accepted ? invoicesToCorrect(purchase) : [];
  if (waitingIds.length === 0) return [];
  // An event has room for 500 lines and 50 invoices. The others follow in the next step.
  const maxLines = Math.min(mostLines(purchase), 100);
  const invoiceIds = waitingIds.filter((_, index) => {
    const isFirst = index === 0;
    const idsUpToThisOne = waitingIds.slice(0, index + 1);
    return isFirst || countLines(purchase, idsUpToThisOne) <= maxLines;
  });
  return costAllocationEvents(purchase, invoiceIds, allocationOptions);
}

/** Lists the members that the approver sees: those that the hand-out names, and those whose quantity it changes. */
const shownMembers = (purchase: Purchase, members: Taken): EnterpriseId[] =>
  uniq([...members.map((member) => member.enterpriseId), ...membersChangedBy(purchase, byMember(members))]).sort();

/**
 * Returns what the approver is shown: the new quantities, how each bill changes without tax, and what the association
 * bears. These can't be calculated before the delivery is complete (`accepted`), or while members' events of an earlier
 * decision are still being recorded (`sharing`).
 */
export function handOutEffects({ members }: { readonly members: Taken }, purchase: Purchase): Values {
  if (!purchase.accepted || purchase.sharing) return { members };
  const purchaseAfter = afterHandOut(purchase, byMember(members));
  const invoiceIds = invoicesToCorrect(purchaseAfter);
  const costs = allocateInvoices(purchaseAfter, invoiceIds);
  const differences = Map(costs.members.map(({ enterpriseId, amount }) => [enterpriseId, amount]));
  const rows = shownMembers(purchase, members).map((enterpriseId) => ({
    enterpriseId,
    quantity: purchaseAfter.accepted.get(enterpriseId),
    difference: differences.get(enterpriseId),
  }));
  const associationPartField = invoiceIds.length > 0 && { borneByAssociation: costs.borneByAssociation };
  return { members: rows, surplus: purchaseAfter.surplus, ...associationPartField };
}

/** The quantities that the hand-out replaces. */
export function quantitiesBefore({ members }: { readonly members: Taken }, purchase: Purchase): Values {
  const { accepted, surplus, sharing } = purchase;
  if (!accepted || sharing) return {};
  const rows = shownMembers(purchase, members).map((id) => ({ enterpriseId: id, quantity: accepted.get(id) }));
  return { members: rows, surplus };
}
