// How commitments and the order change the state of a purchase. The confirmation of the order is followed by one event
// for each member: `withPendingEvents` notes their number, and `withoutOnePending` counts one off. `withWaiver` sets
// the part of a member's cost for which it need not prepay.
import { omit } from 'es-toolkit';
import { Map } from 'immutable';
import {
  money,
  quantityFromDecimal,
  quantityToDecimal,
  type EnterpriseId,
  type EventOf,
  type Quantity,
} from '@jointly/kernel';
import { updateOrThrow, getOrThrow } from '../../../../framework/get-or-throw';
import { withWaiver } from '../../../../accounts/rules/waiver';
import type { FoldTable } from '../../../../framework/fold-table';
import type { MovedBetween } from '../../../../joint-action/moving';
import type { BulkPurchaseState, Commitment, Purchase, Share } from '../purchase';
import type * as commitmentEvents from '../../events/commitment';
import { requireConfirmation } from '../required-parts';
import { withResponse } from './demand';
import { withCostsToShareAgain } from './hand-out';
import { withoutOnePending, withPendingEvents } from './sharing';

export const commitmentFolds: FoldTable<BulkPurchaseState, EventOf<typeof commitmentEvents>> = {
  CommitmentMade: (purchase, { data, eventId }) => {
    const { enterpriseId, quantity, maximumLandedUnitPrice, baselines, estimatedCost, waiver } = data;
    const commitment = { quantity, maximumLandedUnitPrice, baselines, estimatedCost, madeBy: eventId };
    const joinedPurchase = withCommitment(purchase, enterpriseId, commitment);
    return waiver ? withWaiver(joinedPurchase, enterpriseId, waiver.amount.minor) : joinedPurchase;
  },
  CommitmentWithdrawn: (purchase, { data }) => withoutCommitment(purchase, data.enterpriseId),
  PurchasePartLapsed: (purchase, { data: { enterpriseId } }) => ({
    ...withResponse(withoutCommitment(purchase, enterpriseId), enterpriseId, 'DECLINED'),
    demands: purchase.demands.delete(enterpriseId),
  }),
  CommitmentsClosed: (purchase, { data: { thresholdMet } }) => ({ ...purchase, thresholdMet }),
  // `leftOutAt` is when members that did not prepay were last left out. The price may rise then, and other members can
  // answer whether they accept it.
  CommitmentReleased: (purchase, { data: { enterpriseId, reason }, occurredAt }) => {
    if (reason === 'NOT_PREPAID')
      return { ...withWaiver(withoutCommitment(purchase, enterpriseId), enterpriseId, 0), leftOutAt: occurredAt };
    // The price exceeds the member's maximum. Its commitment is only marked as released, because the confirmation's
    // remaining events are calculated from all commitments.
    return withoutOnePending({
      ...withWaiver(purchase, enterpriseId, 0),
      commitments: updateOrThrow(purchase.commitments, enterpriseId, { released: true }),
      committedQuantity: minus(purchase.committedQuantity, getOrThrow(purchase.commitments, enterpriseId).quantity),
    });
  },
  PrepaymentChanged: (purchase, { data: { enterpriseId, itemId, amount, dueAt } }) => {
    // Only a late order has a due date of its own.
    const hasOwnDueDate = dueAt !== undefined && dueAt !== purchase.terms.prepayment?.dueAt;
    // If less is asked than before, the member has nothing to pay for this item.
    const charge = { enterpriseId, amount, settled: amount.minor <= 0, ...(hasOwnDueDate && { dueAt }) };
    return {
      ...purchase,
      prepayments: purchase.prepayments.update(enterpriseId, 0, (prepayment) => prepayment + amount.minor),
      charges: purchase.charges.set(itemId, charge),
    };
  },
  PurchaseConfirmed: (purchase, { data: { supplierId, quantity, landedCost, members, released }, occurredAt }) => {
    const shares = Map<EnterpriseId, Share>();
    const confirmation = { supplierId, quantity, landedCost, orderedAt: occurredAt, shares };
    // For each commitment, an event will follow that confirms or releases it.
    return withPendingEvents({ ...purchase, thresholdMet: true, confirmation }, 'CONTRACT', members + released);
  },
  MemberShareConfirmed: (purchase, { data: { enterpriseId, quantity, cost } }) => {
    const confirmation = requireConfirmation(purchase);
    const shares = confirmation.shares.set(enterpriseId, { quantity, cost });
    return withoutOnePending({ ...purchase, confirmation: { ...confirmation, shares } });
  },
  CommitmentCorrected: (purchase, { data, eventId: madeBy }) => {
    const { enterpriseId, baselines, estimatedCost } = data;
    const correctedPurchase = withQuantity(purchase, data);
    if (!correctedPurchase.commitments.has(enterpriseId)) return correctedPurchase;
    const commitments = updateOrThrow(correctedPurchase.commitments, enterpriseId, {
      baselines,
      estimatedCost,
      madeBy,
    });
    return { ...correctedPurchase, commitments };
  },
  PurchasePartMoved: (purchase, { data }) => withMovedPart(purchase, data),
  LeftoverGoodsGiven: (purchase, { data }) => withRoomFor(purchase, data.enterpriseId),
  PurchaseOrderCorrected: (purchase, { data }) => withCorrectedOrder(purchase, data),
  // `thresholdMet` stays as it is if commitments were closed before.
  PurchaseFailed: (purchase) => ({ thresholdMet: false, ...purchase, status: 'FAILED' }),
};

/** The member's commitment, unless it was released. */
export function findOrder({ commitments }: Purchase, member: EnterpriseId): Commitment | undefined {
  const commitment = commitments.get(member);
  return commitment?.released ? undefined : commitment;
}

/**
 * Whether a correction to zero took the member out of the placed order. A member whose whole order was moved to another
 * member does not count.
 */
export function isTakenOut({ commitments, invitations }: Purchase, member: EnterpriseId): boolean {
  const quantity = commitments.get(member)?.quantity;
  const isCorrectedToZero = quantity !== undefined && quantityToDecimal(quantity).isZero();
  const stillCountsAsJoined = invitations.get(member)?.response === 'JOINED';
  return isCorrectedToZero && stillCountsAsJoined;
}

export function withCommitment(purchase: Purchase, member: EnterpriseId, commitment: Commitment): Purchase {
  const joinedPurchase = withResponse(withoutCommitment(purchase, member), member, 'JOINED');
  return {
    ...joinedPurchase,
    commitments: joinedPurchase.commitments.set(member, commitment),
    committedQuantity: plus(joinedPurchase.committedQuantity, commitment.quantity),
  };
}

/**
 * Prepares for the commitment of a member that joins after the order. A released commitment of this member is removed,
 * and the shared invoices are marked to be shared again.
 */
export const withRoomFor = (purchase: Purchase, member: EnterpriseId): Purchase => ({
  ...withCostsToShareAgain(purchase),
  commitments: purchase.commitments.delete(member),
});

/**
 * Prepares for moving an order from the wrong member to the right member. Earlier events have already ended or lowered
 * the wrong member's quantity. If the wrong member has no order left, its line in the hand-out passes to the right
 * member. If it has no demand either, it counts as not having answered its invitation.
 */
export function withMovedPart(
  purchase: Purchase,
  { fromEnterpriseId: wrongMember, enterpriseId: rightMember }: MovedBetween,
): Purchase {
  const preparedPurchase = withRoomFor(purchase, rightMember);
  if (findOrder(purchase, wrongMember)) return preparedPurchase;
  const { handOut, demands } = purchase;
  const hasDemandLeft = demands.has(wrongMember);
  const movedPurchase = hasDemandLeft ? preparedPurchase : withResponse(preparedPurchase, wrongMember, 'NONE');
  if (!handOut) return movedPurchase;
  const taken = handOut.taken.mapKeys((id) => (id === wrongMember ? rightMember : id));
  return { ...movedPurchase, handOut: { ...handOut, taken } };
}

/**
 * Corrects the quantity of a commitment. After the order, a commitment of zero is kept as released, since taking back
 * the member's bills needs its prices.
 */
export function withQuantity(
  purchase: Purchase,
  { enterpriseId, quantity }: { readonly enterpriseId: EnterpriseId; readonly quantity: Quantity },
): Purchase {
  const earlierCommitment = getOrThrow(purchase.commitments, enterpriseId);
  const quantityOfOthers = minus(purchase.committedQuantity, earlierCommitment.quantity);
  const commitments = purchase.commitments.set(enterpriseId, { ...omit(earlierCommitment, ['released']), quantity });
  const changedPurchase = { ...purchase, commitments, committedQuantity: plus(quantityOfOthers, quantity) };

  const leavesOrder = quantityToDecimal(quantity).isZero();
  if (leavesOrder) {
    const withoutWaiver = withWaiver(changedPurchase, enterpriseId, 0);
    const remainingCommitments = purchase.confirmation
      ? updateOrThrow(commitments, enterpriseId, { released: true })
      : commitments.delete(enterpriseId);
    return { ...withCostsToShareAgain(withoutWaiver), commitments: remainingCommitments };
  }
  const rejoinsOrder = earlierCommitment.released === true;
  return rejoinsOrder ? withCostsToShareAgain(changedPurchase) : changedPurchase;
}

export function withCorrectedOrder(
  purchase: Purchase,
  { quantity, landedCost, costs }: EventOf<typeof commitmentEvents.PurchaseOrderCorrected>['data'],
): Purchase {
  const { confirmation, commitments, currency } = purchase;
  const shares = Map(
    costs.map(({ enterpriseId, minor }) => [
      enterpriseId,
      { quantity: getOrThrow(commitments, enterpriseId).quantity, cost: money(minor, currency) },
    ]),
  );
  return confirmation ? { ...purchase, confirmation: { ...confirmation, quantity, landedCost, shares } } : purchase;
}

function withoutCommitment(purchase: Purchase, enterprise: EnterpriseId): Purchase {
  const commitment = purchase.commitments.get(enterprise);
  if (!commitment) return purchase;
  // The waiver ends only while commitments are open. Afterwards, a member replaces its commitment to agree to a higher
  // price, and keeps its waiver.
  const areCommitmentsOpen = purchase.thresholdMet === undefined;
  return {
    ...(areCommitmentsOpen ? withWaiver(purchase, enterprise, 0) : purchase),
    commitments: purchase.commitments.delete(enterprise),
    committedQuantity: minus(purchase.committedQuantity, commitment.quantity),
  };
}

const plus = (a: Quantity, b: Quantity): Quantity => quantityFromDecimal(quantityToDecimal(a).plus(b.value), a.unit);

const minus = (a: Quantity, b: Quantity): Quantity => quantityFromDecimal(quantityToDecimal(a).minus(b.value), a.unit);
