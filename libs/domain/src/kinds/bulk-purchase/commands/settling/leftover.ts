// Gives accepted goods that nobody has ordered to a member without an order. The member gets a commitment for them. The
// order, all members' parts and their bills are then calculated again.
import { accept, described, quantityFromDecimal, quantitySchema } from '@jointly/kernel';
import { withSupplierTax } from '../../rules/estimate';
import { requiresMembership, type MemberLookups } from '../../../../authority';
import { amountRoundedDown, exactAmount, unitPriceSchema } from '../../../../framework/price';
import { notInOwnMatter } from '../../../../joint-action/another-person';
import { commitmentFields, type BulkPurchaseEvent } from '../../events';
import { refusal } from '../../refusals';
import { amountRefusal, mostMembers } from '../../rules/bounds';
import { withFollowingOrder } from '../../rules/corrected-order';
import { buildLeftoverCommitment, countUnordered, withLeftoverGiven, type Leftover } from '../../rules/leftover';
import { memberQuantityRefusal } from '../../rules/packs';
import { awardedOffer } from '../../rules/pool';
import {
  currencyRefusal,
  everyMemberIsRecorded,
  isAboutTermsInForce,
  isNotCalledOff,
  type PurchaseRule,
} from '../../rules/purchase';
import { findOrder } from '../../state/evolve/commitment';
import { awardLimitRefusal, followingEvents } from '../pooling/correct-commitment';
import { memberPurchaseCommand } from '../purchase-command';

type LeftoverRule = PurchaseRule<Leftover, MemberLookups>;

/** The delivery must be complete, and no hand-out (a record of what members really took) may wait for approval. */
const goodsAreShared: LeftoverRule = (purchase) => {
  if (!purchase.accepted) return refusal('DELIVERY_INCOMPLETE');
  if (!awardedOffer(purchase)) return refusal('NOT_AWARDED');
  return purchase.recordedHandOut && refusal('HAND_OUT_WAITS');
};

const isMemberWithoutOrder: LeftoverRule = (purchase, command, known) => {
  const { enterpriseId } = command.data;
  const { invitations } = purchase;
  if (findOrder(purchase, enterpriseId)) return refusal('HAS_ORDER_ALREADY');
  const hasRoom = invitations.has(enterpriseId) || invitations.size < mostMembers;
  return hasRoom ? requiresMembership(command, purchase, known) : refusal('TOO_MANY_INVITED', { most: mostMembers });
};

const isLeftOver: LeftoverRule = (purchase, { data: { quantity } }) => {
  const leftoverQuantity = quantityFromDecimal(countUnordered(purchase), purchase.item.unit);
  const invalidQuantity = memberQuantityRefusal(purchase, quantity, 'quantity');
  if (invalidQuantity) return invalidQuantity;
  const takesTooMuch = countUnordered(purchase).lt(quantity.value);
  return takesTooMuch ? refusal('MORE_THAN_LEFT_OVER', { most: leftoverQuantity }) : undefined;
};

/** The member's maximum price must cover the cost that it would bear in the recalculated order. */
const coversCost: LeftoverRule = (purchase, { data }) => {
  const { enterpriseId, quantity, maximumLandedUnitPrice: maximum } = data;
  const field = 'maximumLandedUnitPrice';
  const invalidPriceRefusal =
    currencyRefusal(purchase, maximum, field) ?? amountRefusal(exactAmount(maximum, quantity), field);
  if (invalidPriceRefusal) return invalidPriceRefusal;
  const recalculated = withFollowingOrder(withLeftoverGiven(purchase, data));
  const share = recalculated.confirmation?.shares.get(enterpriseId);
  if (!share) return undefined;
  const cost = withSupplierTax(recalculated, share);
  const mostMemberPays = amountRoundedDown(maximum, quantity);
  return mostMemberPays.lt(cost.minor) ? refusal('MAXIMUM_BELOW_COST', { cost }) : undefined;
};

/** The order must stay within the award's limit. It gets dearer if the member takes goods delivered beyond it. */
const isWithinAward: LeftoverRule = (purchase, { data }, known) =>
  awardLimitRefusal(withLeftoverGiven(purchase, data), known);

export const GiveLeftoverGoods = memberPurchaseCommand({
  type: 'GiveLeftoverGoods',
  description:
    'A coordinator or treasurer gives accepted goods that nobody has ordered to a member without an order, with that member’s signed paper. The member shares the costs like the others, and bills follow, also after the closing. It takes two people.',
  fields: {
    quantity: described(quantitySchema, 'What the member takes, in whole packages.'),
    maximumLandedUnitPrice: described(unitPriceSchema, 'The most that the member pays per unit, with all costs.'),
    termsVersion: commitmentFields.termsVersion,
  },
  mandate: 'COMMIT',
  // The command is recorded from a signed paper, and waits until a second person confirms it.
  binds: true,
  // Only a person with one of these roles, who does not act for the member, can record it.
  witnesses: ['COORDINATOR', 'TREASURER'],
  // An earlier record of this command for the member that still waits for confirmation is rejected.
  replacesUnconfirmed: 'SAME_MATTER',
  rules: [
    notInOwnMatter,
    isNotCalledOff,
    everyMemberIsRecorded,
    goodsAreShared,
    isAboutTermsInForce,
    isMemberWithoutOrder,
    isLeftOver,
    coversCost,
    isWithinAward,
  ],
  allowedWhenClosed: true,
  decide({ data }, purchase) {
    const { purchaseId, enterpriseId, quantity, consent } = data;
    const invitation = { type: 'EnterpriseInvited' as const, data: { purchaseId, enterpriseId } };
    return accept<BulkPurchaseEvent>(
      ...(purchase.invitations.has(enterpriseId) ? [] : [invitation]),
      { type: 'LeftoverGoodsGiven', data: { purchaseId, enterpriseId, quantity, consent } },
      { type: 'CommitmentMade', data: { ...data, ...buildLeftoverCommitment(purchase, data) } },
      ...followingEvents(withLeftoverGiven(purchase, data)),
    );
  },
});
