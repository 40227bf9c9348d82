// Decides whether a purchase goes ahead: it is confirmed, which orders the goods, or it fails. The purchase's "outlook"
// says what would happen if it were decided now. It lists the members that stay committed (`bound`), those that are
// `released` because the price exceeds their maximum, and the reason for a `failure`.
import { accept, lastLocalDay, optional, orThrow, quantityFromDecimal } from '@jointly/kernel';
import { requireExisting } from '../../../framework/existing';
import {
  bookOwnerCanAct,
  isNotClusterAgent,
  noPhoneOrderWaits,
  noWithdrawalWaits,
  requiresRole,
  type AssociationLookups,
} from '../../../authority';
import type { BulkPurchaseEvent } from '../events';
import { calculatePurchaseOutlook, type FailureReason, type Outlook } from '../rules/outlook';
import { supplierPack } from '../rules/packs';
import { requireAwardedOffer } from '../rules/pool';
import { toMoney } from '../rules/bounds';
import { answersUntil, unpaidMembers } from '../rules/prepayment';
import { unitPriceAt } from '../../../parts/tiers';
import { maxMembersPerAppend, appendCount } from '../../../parts/appends';
import { landedTotal } from '../rules/pricing';
import { refusal } from '../refusals';
import { spendingRefusal } from '../../../book-owner/spending';
import { nameSchema } from '../../../framework/schemas';
import type { PurchaseRule } from '../rules/purchase';
import { contractEvents } from '../rules/sharing';
import type { Purchase } from '../state/purchase';
import { requireAward } from '../state/required-parts';
import { purchaseCommand } from './purchase-command';
import { isPriceBeingCorrected, largestQuantityRefusal } from '../known-price/rules';

export const isUndecided: PurchaseRule = ({ confirmation }) =>
  confirmation ? refusal('ALREADY_CONFIRMED') : undefined;

export const isWithinLargestQuantity = (purchase: Purchase) =>
  largestQuantityRefusal(purchase, calculatePurchaseOutlook(purchase).pool.quantity);

/** An order would fix the price that is said to be wrong. */
const noCorrectionWaits: PurchaseRule = (purchase) =>
  isPriceBeingCorrected(purchase) ? refusal('CORRECTION_WAITS') : undefined;

const canGoAhead: PurchaseRule = (purchase) => {
  const { failure } = calculatePurchaseOutlook(purchase);
  const { minimumQuantity: quantity, minimumMembers: members } = purchase.terms;
  if (failure === 'THRESHOLD_NOT_MET') return refusal(failure, { quantity, members });
  if (failure === 'DIRECT_AWARD_LIMIT_EXCEEDED') {
    const limit = orThrow(requireAward(purchase).limit, 'the limit of the award');
    return refusal(failure, { limit });
  }
  return failure && refusal(failure);
};

/**
 * The ordered quantity must fill whole packages of the supplier. Members may have committed before the award went to a
 * supplier with other packages.
 */
const fillsWholePacks: PurchaseRule = (purchase) => {
  const packSize = supplierPack(purchase);
  const { unit } = purchase.item;
  const { quantity } = calculatePurchaseOutlook(purchase).pool;
  return packSize === undefined || quantity.mod(packSize).isZero()
    ? undefined
    : refusal('ORDER_NOT_WHOLE_PACKS', {
        quantity: quantityFromDecimal(quantity, unit),
        pack: { value: packSize, unit },
      });
};

/** Every member that stays committed must have prepaid. Released members buy nothing, so they need not prepay. */
const everybodyHasPrepaid: PurchaseRule = (purchase) => {
  const { bound } = calculatePurchaseOutlook(purchase);
  const members = unpaidMembers(purchase).filter((member) => bound.has(member)).length;
  return members === 0 ? undefined : refusal('PREPAYMENT_MISSING', { members });
};

/**
 * Leaving out members that did not prepay can raise the price above the maximum of other members. The order then waits
 * some days, in which those members can agree to the new price.
 */
const everybodyKnowsThePrice: PurchaseRule<unknown, AssociationLookups> = (purchase, { now }, { association }) => {
  const answerDeadline = answersUntil(purchase);
  return answerDeadline !== undefined && now < answerDeadline
    ? refusal('PRICE_HAS_RISEN', { day: lastLocalDay(answerDeadline, requireExisting(association.state).timeZone) })
    : undefined;
};

/**
 * If a consortium buys, the order must stay within what its members allow it to spend. An association has no such
 * limit.
 */
const isApprovedByOwner: PurchaseRule<unknown, AssociationLookups> = (purchase, _command, known) =>
  spendingRefusal(known, {
    on: purchase.purchaseId,
    total: describeOrder(purchase, calculatePurchaseOutlook(purchase)).landedCost,
  });

/** Closes the commitments before their deadline, at the price of the tier that they reach. */
export const ConfirmPurchase = purchaseCommand({
  type: 'ConfirmPurchase',
  description:
    'A coordinator confirms a purchase whose threshold is met. This orders the goods. One person is enough: it carries out what members agreed to.',
  fields: { reference: optional(nameSchema, 'The number of the order.') },
  allowed: [requiresRole('COORDINATOR'), bookOwnerCanAct, isNotClusterAgent],
  rules: [
    isUndecided,
    noCorrectionWaits,
    noPhoneOrderWaits,
    noWithdrawalWaits,
    everybodyHasPrepaid,
    everybodyKnowsThePrice,
    isWithinLargestQuantity,
    canGoAhead,
    fillsWholePacks,
    isApprovedByOwner,
  ],
  decide: ({ data }, purchase) => {
    const outlook = calculatePurchaseOutlook(purchase);
    const memberEvents = contractEvents(purchase, outlook);
    // Each member gets an event, but one append to the log has a limited size. `ContinuePurchase` records the events
    // that do not fit. `parts` is the number of appends.
    return accept<BulkPurchaseEvent>(
      {
        type: 'PurchaseConfirmed',
        data: { ...data, ...describeOrder(purchase, outlook), parts: appendCount(memberEvents) },
      },
      ...memberEvents.slice(0, maxMembersPerAppend()),
    );
  },
});

function describeOrder(purchase: Purchase, { pool, released }: Outlook) {
  const offer = requireAwardedOffer(purchase);
  return {
    offerId: offer.offerId,
    supplierId: offer.supplierId,
    quantity: quantityFromDecimal(pool.quantity, purchase.item.unit),
    members: pool.members,
    released: released.size,
    unitPrice: orThrow(unitPriceAt(offer.tiers, pool.quantity), 'the price tier of the ordered quantity'),
    landedCost: toMoney(landedTotal(offer, purchase, pool.quantity), purchase),
  };
}

/** The event of a purchase that fails at a deadline. Before the deadline, a coordinator can cancel it. */
export const purchaseFailedEvent = (
  { purchaseId, committedQuantity, commitments }: Purchase,
  reason: FailureReason | 'NOT_CONFIRMED_IN_TIME',
) => ({
  type: 'PurchaseFailed' as const,
  data: { purchaseId, reason, committedQuantity, committedMembers: commitments.size },
});
