// After the award, each member commits to a quantity and names the highest landed price that it will pay. A landed
// price includes freight and all other charges.
import { accept, quantityToDecimal } from '@jointly/kernel';
import { waiverFields, withAccount } from '../../../../accounts/member-record/waivers';
import { isByPhone, requiresMembership, type OnBehalf } from '../../../../authority';
import { amountRoundedDown, exactAmount } from '../../../../framework/price';
import { frozenBaselines } from '../../state/baseline';
import { amountRefusal, highestCostAlone, highestTotal } from '../../rules/bounds';
import { estimatedCost } from '../../rules/estimate';
import { commitmentFields, type BulkPurchaseEvent } from '../../events';
import { memberQuantityRefusal } from '../../rules/packs';
import { findLateDueDate, prepaymentRequestEvents } from '../../rules/prepayment';
import { requireAwardedOffer } from '../../rules/pool';
import { landedTotal } from '../../rules/pricing';
import { refusal } from '../../refusals';
import {
  commitmentsAreOpen,
  isAboutTermsInForce,
  currencyRefusal,
  isInvited,
  type PurchaseRule,
} from '../../rules/purchase';
import type { Purchase } from '../../state/purchase';
import { requireAward } from '../../state/required-parts';
import { memberPurchaseCommand } from '../purchase-command';
import type { ByEnterprise } from '../../../../framework/lookups';
import type { FieldValues } from '../../../../framework/schemas';
import { invitationEvents, largestQuantityRefusal } from '../../known-price/rules';

type CommitmentInput = OnBehalf & ByEnterprise & FieldValues<typeof commitmentFields>;

const hasRightUnits: PurchaseRule<CommitmentInput> = (purchase, { data }) =>
  memberQuantityRefusal(purchase, data.quantity, 'quantity') ??
  currencyRefusal(purchase, data.maximumLandedUnitPrice, 'maximumLandedUnitPrice');

/**
 * After commitments are closed, a member can only agree to a higher price, since the others rely on its quantity.
 * `thresholdMet` is undefined until commitments are closed.
 */
const keepsItsQuantity: PurchaseRule<CommitmentInput> = ({ thresholdMet, commitments }, { data }) =>
  thresholdMet === undefined || commitments.get(data.enterpriseId)?.quantity.value === data.quantity.value
    ? undefined
    : refusal('COMMITMENTS_CLOSED');

/** An order by phone was entered before the deadline, so it can be confirmed until the goods are ordered. */
const wasPhonedInTime = ({ award, confirmation }: Purchase, { ...data }: OnBehalf): boolean =>
  data.confirmed?.byPhone === true && award?.approvalsOutstanding === 0 && !confirmation;

const unlessPhonedInTime =
  (rule: PurchaseRule<CommitmentInput>): PurchaseRule<CommitmentInput> =>
  (purchase, command, known) =>
    wasPhonedInTime(purchase, command.data) ? undefined : rule(purchase, command, known);

/**
 * Refuses a commitment whose amounts would be too large to calculate with exactly. The check assumes that every invited
 * member commits to the same quantity. It ignores what the others really take, so that a refusal reveals nothing about
 * them.
 */
const isWithinBounds: PurchaseRule<CommitmentInput> = (purchase, { data }) => {
  const wantedQuantity = quantityToDecimal(data.quantity);
  const largestPool = wantedQuantity.times(purchase.invitations.size);
  return (
    amountRefusal(exactAmount(data.maximumLandedUnitPrice, data.quantity), 'maximumLandedUnitPrice') ??
    amountRefusal(highestTotal(requireAwardedOffer(purchase), purchase, largestPool), 'quantity') ??
    amountRefusal(highestCostAlone(purchase, wantedQuantity), 'quantity')
  );
};

/**
 * An award has a `limit` if it was small enough to need only one approval. The cost of the member's own quantity must
 * not exceed that limit. The total of all members is checked only at the confirmation, since a refusal here would
 * reveal what the others take.
 */
const isWithinAwardLimit: PurchaseRule<CommitmentInput> = (purchase, { data }) => {
  const { limit } = requireAward(purchase);
  const ownQuantity = quantityToDecimal(data.quantity);
  if (!limit || landedTotal(requireAwardedOffer(purchase), purchase, ownQuantity).lte(limit.minor)) return undefined;
  return refusal('DIRECT_AWARD_LIMIT_EXCEEDED', { limit, field: 'quantity' });
};

/** For the same reason, only the member's own quantity is compared with the largest one. */
const isWithinLargestQuantity: PurchaseRule<CommitmentInput> = (purchase, { data }) =>
  largestQuantityRefusal(purchase, quantityToDecimal(data.quantity), 'quantity');

/**
 * Whether a good record can free a member from a part of its prepayment. The terms must allow it, and commitments must
 * still be open or wait for confirmation, since the prepayment is fixed afterwards.
 */
const mayWaivePrepayment = ({ terms, thresholdMet, words }: Purchase): boolean =>
  terms.prepayment?.waivedForGoodRecord === true && (thresholdMet === undefined || words.some(isByPhone));

/**
 * A commitment binds the member until the purchase is confirmed or fails. A member whose price would exceed its maximum
 * is released.
 */
export const MakeCommitment = memberPurchaseCommand({
  type: 'MakeCommitment',
  description:
    'A member commits to a quantity, up to a maximum price. A new commitment replaces the previous one. It takes two people unless the member’s own delegate does it.',
  fields: commitmentFields,
  mandate: 'COMMIT',
  // If this is recorded from a signed paper, another person has to confirm it.
  binds: true,
  replacesUnconfirmed: true,
  // A delegate may commit the member only up to the amount in its mandate.
  worth: ({ maximumLandedUnitPrice, quantity }) => amountRoundedDown(maximumLandedUnitPrice, quantity),
  lookupsOf: (purchase, association, data) =>
    mayWaivePrepayment(purchase) ? withAccount(association, purchase.purchaseId, data) : {},
  allowed: [requiresMembership],
  rules: [
    isInvited,
    unlessPhonedInTime(commitmentsAreOpen),
    unlessPhonedInTime(keepsItsQuantity),
    isAboutTermsInForce,
    hasRightUnits,
    isWithinBounds,
    isWithinLargestQuantity,
    isWithinAwardLimit,
  ],
  decide: ({ id, now, data }, purchase, known) => {
    const { purchaseId, enterpriseId, quantity, consent } = data;
    const withdrawalOfEarlier = { purchaseId, enterpriseId, consent, reason: 'Replaced by another commitment.' };
    const cost = estimatedCost(purchase, enterpriseId, quantity);
    const isInTime = purchase.thresholdMet === undefined || 'byPhone' in consent;
    const commitment = {
      ...data,
      baselines: frozenBaselines(purchase, enterpriseId, quantity),
      estimatedCost: cost,
      ...(isInTime && mayWaivePrepayment(purchase) && waiverFields(cost, purchaseId, now, known)),
    };
    const events: BulkPurchaseEvent[] = invitationEvents(purchase, [enterpriseId]);
    if (purchase.commitments.has(enterpriseId)) events.push({ type: 'CommitmentWithdrawn', data: withdrawalOfEarlier });
    events.push({ type: 'CommitmentMade', data: commitment });
    // Once commitments are closed, a member that agrees to a higher price pays the difference with its bill.
    if (isInTime)
      events.push(...prepaymentRequestEvents(purchase, id, enterpriseId, commitment, findLateDueDate(purchase, now)));
    return accept(...events);
  },
});
