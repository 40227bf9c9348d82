// Corrects a member's quantity once the member can no longer change it. The order, the parts and the bills follow.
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

type CorrectionRule = PurchaseRule<CorrectedQuantity, MemberLookups>;

/** The member must have an order, or come back after a correction to zero. Commitments must be closed. */
const hasFixedCommitment: CorrectionRule = (purchase, { data: { enterpriseId, quantity } }) => {
  const comesBack = isTakenOut(purchase, enterpriseId) && !quantityToDecimal(quantity).isZero();
  if (!findOrder(purchase, enterpriseId) && !comesBack) return refusal('NOT_COMMITTED');
  return purchase.thresholdMet === undefined ? refusal('COMMITMENTS_STILL_OPEN') : undefined;
};

/** A hand-out says who took the goods, whatever was ordered. */
const isNotHandedOut: CorrectionRule = ({ handOut, recordedHandOut }) => {
  if (recordedHandOut) return refusal('HAND_OUT_WAITS');
  return handOut && !handOut.taken.isEmpty() ? refusal('GOODS_HANDED_OUT') : undefined;
};

/** The quantity must change, within the limits of a new commitment. The only order can't be corrected to zero. */
const isValidNewQuantity: CorrectionRule = (purchase, { data: { enterpriseId, quantity } }) => {
  const offer = awardedOffer(purchase);
  const commitment = getOrThrow(purchase.commitments, enterpriseId);
  if (!offer) return refusal('NOT_AWARDED');
  const wanted = quantityToDecimal(quantity);
  if (wanted.isZero())
    return (
      quantityRefusal(purchase, quantity, 'quantity', { zero: true }) ??
      (committedPool(purchase).members === 1 ? refusal('LAST_ORDER') : undefined)
    );
  return (
    memberQuantityRefusal(purchase, quantity, 'quantity') ??
    (wanted.eq(commitment.quantity.value) ? inputRefusal('quantity', 'must differ from the present one') : undefined) ??
    amountRefusal(exactAmount(commitment.maximumLandedUnitPrice, quantity), 'quantity') ??
    amountRefusal(highestTotal(offer, purchase, wanted.times(purchase.invitations.size)), 'quantity') ??
    amountRefusal(highestCostAlone(purchase, wanted), 'quantity')
  );
};

/** A dearer order stays within what its award allows. Before the order, the confirmation checks this. */
export function awardLimitRefusal(changed: Purchase, known: MemberLookups) {
  const total = recalculatePurchaseOrder(changed)?.landedCost;
  const orderedTotal = changed.confirmation?.landedCost.minor ?? 0;
  if (!total || total.minor <= orderedTotal) return undefined;
  const limit = changed.award?.limit;
  if (limit && total.minor > limit.minor) return refusal('DIRECT_AWARD_LIMIT_EXCEEDED', { limit, field: 'quantity' });
  return spendingRefusal(known, { on: changed.purchaseId, total });
}

const isWithinAward: CorrectionRule = (purchase, { data }, known) =>
  awardLimitRefusal(withQuantity(purchase, data), known);

/** Shares the goods again if the delivery was complete, or is complete with the smaller order. */
function sharingEvents(corrected: Purchase): BulkPurchaseEvent[] {
  if (corrected.accepted) return deliveryCompletedEvents(corrected, 'COORDINATOR', { correctsQuantity: true });
  return isAllInspected(corrected) ? deliveryCompletedEvents(corrected, 'LAST_INSPECTION') : [];
}

/** The events that adjust the order and the members' parts to changed commitments. There are none before the order. */
export function followingEvents(changed: Purchase): BulkPurchaseEvent[] {
  const order = recalculatePurchaseOrder(changed);
  return order ? [{ type: 'PurchaseOrderCorrected', data: order }, ...sharingEvents(withFollowingOrder(changed))] : [];
}

/** A member that has paid too much ahead gets it back. One that has paid too little pays the rest with its bill. */
export function correctedQuantityEvents(
  purchase: Purchase,
  commandId: string,
  data: CorrectedQuantity & { readonly purchaseId: string; readonly consent: Consent },
): BulkPurchaseEvent[] {
  const { enterpriseId: member, quantity } = data;
  const { quantity: was, baselines } = getOrThrow(purchase.commitments, member);
  const figures = quantityToDecimal(quantity).isZero()
    ? { estimatedCost: money(0, purchase.currency), baselines: [...baselines] }
    : {
        estimatedCost: estimatedCost(purchase, member, quantity),
        baselines: frozenBaselines(purchase, member, quantity),
      };
  const paysLessAhead = calculatePurchasePrepayment(purchase, figures) < purchase.prepayments.get(member, 0);
  return [
    { type: 'CommitmentCorrected', data: { ...data, was, ...figures } },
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
  binds: true,
  witnesses: ['COORDINATOR', 'TREASURER'],
  replacesUnconfirmed: 'SAME_MATTER',
  rules: [
    notInOwnMatter,
    isNotCalledOff,
    hasFixedCommitment,
    everyMemberIsRecorded,
    isNotHandedOut,
    isValidNewQuantity,
    isWithinAward,
  ],
  allowedWhenClosed: true,
  decide: ({ id, data }, purchase) =>
    accept(...correctedQuantityEvents(purchase, id, data), ...followingEvents(withQuantity(purchase, data))),
});
