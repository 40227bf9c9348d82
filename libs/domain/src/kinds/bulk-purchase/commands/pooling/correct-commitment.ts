// Corrects a member's quantity after commitments have closed, when the member can't change it itself. The order with
// the supplier, all members' parts of the goods and their bills are then calculated again.
import { accept, described, inputRefusal, money, quantitySchema, quantityToDecimal } from '@jointly/kernel';
import type { MemberLookups } from '../../../../authority';
import { spendingRefusal } from '../../../../book-owner/spending';
import { getOrThrow } from '../../../../framework/get-or-throw';
import { exactAmount } from '../../../../framework/price';
import { notInOwnMatter } from '../../../../joint-action/another-person';
import type { Consent } from '../../../../parts/evidence';
import { quantityRefusal } from '../../../../parts/item';
import type { BulkPurchaseEvent } from '../../events';
import { refusal } from '../../refusals';
import { amountRefusal, highestCostAlone, highestTotal } from '../../rules/bounds';
import { recalculatePurchaseOrder, withFollowingOrder, type CorrectedQuantity } from '../../rules/corrected-order';
import { estimatedCost } from '../../rules/estimate';
import { memberQuantityRefusal } from '../../rules/packs';
import { awardedOffer, committedPool } from '../../rules/pool';
import { calculatePurchasePrepayment, prepaymentRequestEvents } from '../../rules/prepayment';
import { everyMemberIsRecorded, isNotCalledOff, type PurchaseRule } from '../../rules/purchase';
import { frozenBaselines } from '../../state/baseline';
import { findOrder, isTakenOut, withQuantity } from '../../state/evolve/commitment';
import type { Purchase } from '../../state/purchase';
import { memberPurchaseCommand } from '../purchase-command';
import { deliveryCompletedEvents, isAllInspected } from '../settling/delivery';
import { largestQuantityRefusal } from '../../known-price/rules';
import { belowReturnedRefusal } from '../../rules/returns';

type CorrectionRule = PurchaseRule<CorrectedQuantity, MemberLookups>;

/** The member must have an order, or come back after a correction to zero. Commitments must be closed. */
const hasFixedCommitment: CorrectionRule = (purchase, { data }) => {
  // The quantity is read only where it matters, since `viewerActions` runs this rule without one.
  const { enterpriseId } = data;
  const comesBack = isTakenOut(purchase, enterpriseId) && !quantityToDecimal(data.quantity).isZero();
  if (!findOrder(purchase, enterpriseId) && !comesBack) return refusal('NOT_COMMITTED');
  return purchase.thresholdMet === undefined ? refusal('COMMITMENTS_STILL_OPEN') : undefined;
};

/**
 * A hand-out records what members really took, and bills then follow it instead of the orders. So a commitment can't be
 * corrected while a hand-out is in force (`handOut`) or waits for approval (`recordedHandOut`).
 */
const isNotHandedOut: CorrectionRule = ({ handOut, recordedHandOut }) => {
  if (recordedHandOut) return refusal('HAND_OUT_WAITS');
  return handOut && !handOut.taken.isEmpty() ? refusal('GOODS_HANDED_OUT') : undefined;
};

/**
 * The new quantity must differ from the present one, and pass the same checks as that of a new commitment. Zero is
 * allowed unless this member is the only buyer.
 */
const isValidNewQuantity: CorrectionRule = (purchase, { data: { enterpriseId, quantity } }) => {
  const offer = awardedOffer(purchase);
  const commitment = getOrThrow(purchase.commitments, enterpriseId);
  if (!offer) return refusal('NOT_AWARDED');
  const newQuantity = quantityToDecimal(quantity);
  if (newQuantity.isZero()) {
    const invalidZero = quantityRefusal(purchase, quantity, 'quantity', { zero: true });
    if (invalidZero) return invalidZero;
    const isOnlyBuyer = committedPool(purchase).members === 1;
    return isOnlyBuyer ? refusal('LAST_ORDER') : undefined;
  }

  const invalidQuantity = memberQuantityRefusal(purchase, quantity, 'quantity');
  if (invalidQuantity) return invalidQuantity;
  if (newQuantity.eq(commitment.quantity.value)) return inputRefusal('quantity', 'must differ from the present one');

  // All amounts must stay small enough to calculate with exactly, even if every invited member took this quantity.
  const largestTotalQuantity = newQuantity.times(purchase.invitations.size);
  return (
    amountRefusal(exactAmount(commitment.maximumLandedUnitPrice, quantity), 'quantity') ??
    amountRefusal(highestTotal(offer, purchase, largestTotalQuantity), 'quantity') ??
    amountRefusal(highestCostAlone(purchase, newQuantity), 'quantity')
  );
};

/**
 * Returns the refusal if changed commitments raise the cost of the placed order above the award's limit, or above what
 * the buyer may spend. Before the order is placed, `ConfirmPurchase` checks these limits.
 */
export function awardLimitRefusal(changedPurchase: Purchase, known: MemberLookups) {
  const total = recalculatePurchaseOrder(changedPurchase)?.landedCost;
  const orderedTotal = changedPurchase.confirmation?.landedCost.minor ?? 0;
  if (!total || total.minor <= orderedTotal) return undefined;
  const limit = changedPurchase.award?.limit;
  if (limit && total.minor > limit.minor) return refusal('DIRECT_AWARD_LIMIT_EXCEEDED', { limit, field: 'quantity' });
  return spendingRefusal(known, { on: changedPurchase.purchaseId, total });
}

const isWithinAward: CorrectionRule = (purchase, { data }, known) => {
  const changedPurchase = withQuantity(purchase, data);
  const total = quantityToDecimal(changedPurchase.committedQuantity);
  const isRaised = total.gt(purchase.committedQuantity.value);
  const tooMuchRefusal = isRaised ? largestQuantityRefusal(purchase, total, 'quantity') : undefined;
  return tooMuchRefusal ?? awardLimitRefusal(changedPurchase, known);
};

/**
 * Builds the events that share the goods among the members again. They are needed if the delivery was complete already
 * (`accepted` is set), or if a smaller order makes it complete.
 */
function sharingEvents(correctedPurchase: Purchase): BulkPurchaseEvent[] {
  if (correctedPurchase.accepted)
    return deliveryCompletedEvents(correctedPurchase, 'COORDINATOR', { correctsQuantity: true });
  return isAllInspected(correctedPurchase) ? deliveryCompletedEvents(correctedPurchase, 'LAST_INSPECTION') : [];
}

/** The events that adjust the order and the members' parts to changed commitments. There are none before the order. */
export function followingEvents(changedPurchase: Purchase): BulkPurchaseEvent[] {
  const order = recalculatePurchaseOrder(changedPurchase);
  if (!order) return [];
  const withNewOrder = withFollowingOrder(changedPurchase);
  return [{ type: 'PurchaseOrderCorrected', data: order }, ...sharingEvents(withNewOrder)];
}

/**
 * Builds the event that corrects the commitment, and one that lowers the member's prepayment if that is too high for
 * the new quantity. A prepayment is never raised here: the member pays the rest with its bill.
 */
export function correctedQuantityEvents(
  purchase: Purchase,
  commandId: string,
  data: CorrectedQuantity & { readonly purchaseId: string; readonly consent: Consent },
): BulkPurchaseEvent[] {
  const { enterpriseId: member, quantity } = data;
  const { quantity: previousQuantity, baselines } = getOrThrow(purchase.commitments, member);
  const figures = quantityToDecimal(quantity).isZero()
    ? { estimatedCost: money(0, purchase.currency), baselines: [...baselines] }
    : {
        estimatedCost: estimatedCost(purchase, member, quantity),
        baselines: frozenBaselines(purchase, member, quantity),
      };
  const paysLessAhead = calculatePurchasePrepayment(purchase, figures) < purchase.prepayments.get(member, 0);
  return [
    { type: 'CommitmentCorrected', data: { ...data, was: previousQuantity, ...figures } },
    ...(paysLessAhead ? prepaymentRequestEvents(purchase, commandId, member, figures) : []),
  ];
}

export const CorrectCommitment = memberPurchaseCommand({
  type: 'CorrectCommitment',
  description:
    'A coordinator or treasurer corrects a member’s quantity after commitments have closed, with a signed paper as evidence. The order follows at the tier that it then reaches, and so do members’ parts and bills. Goods that have arrived stay ordered. Nobody pays more than their maximum price. It takes two people.',
  fields: {
    quantity: described(
      quantitySchema,
      'What the member really meant to buy. Zero takes it out of the order. Once the goods are ordered, another quantity puts it back.',
    ),
  },
  mandate: 'COMMIT',
  // The correction is recorded from a signed paper, and waits until a second person confirms it.
  binds: true,
  // Only a person with one of these roles, who does not act for the member, can record it.
  witnesses: ['COORDINATOR', 'TREASURER'],
  // An earlier correction for this member that still waits for confirmation is rejected.
  replacesUnconfirmed: 'SAME_MATTER',
  rules: [
    notInOwnMatter,
    isNotCalledOff,
    hasFixedCommitment,
    everyMemberIsRecorded,
    isNotHandedOut,
    isValidNewQuantity,
    isWithinAward,
    (purchase, { data }) => purchase.accepted && belowReturnedRefusal(withFollowingOrder(withQuantity(purchase, data))),
  ],
  allowedWhenClosed: true,
  decide: ({ id, data }, purchase) =>
    accept(...correctedQuantityEvents(purchase, id, data), ...followingEvents(withQuantity(purchase, data))),
});
