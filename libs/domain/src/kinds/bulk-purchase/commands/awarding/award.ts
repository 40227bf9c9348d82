// The award is the choice of one supplier's offer. A coordinator proposes it, and other people approve or reject it.
// This file also has the rules that make an offer valid. A rule returns a refusal, or undefined if it has no objection.
import {
  accept,
  defineIdKind,
  optional,
  described,
  ifSet,
  type EnterpriseId,
  type Money,
  type Refusal,
} from '@jointly/kernel';
import {
  isNotClusterAgent,
  requiresRole,
  getRules,
  coordinatorsOnly,
  type AssociationLookups,
} from '../../../../authority';
import { spendingRefusal } from '../../../../book-owner/spending';
import { findFirstRefusal } from '../../../../framework/first-refusal';
import { getOrThrow } from '../../../../framework/get-or-throw';
import { noSuch } from '../../../../framework/refusals';
import {
  enterpriseIdSchema,
  idSchema,
  listSchema,
  reasonSchema,
  type FieldValues,
} from '../../../../framework/schemas';
import { hasNoConflict } from '../../../../joint-action/conflict';
import { quantityRefusal } from '../../../../parts/item';
import { offerFields, type BulkPurchaseEvent } from '../../events';
import type { OfferCharge } from '../../events/schemas';
import { refusal } from '../../refusals';
import { amountRefusal, highestTotal, toMoney } from '../../rules/bounds';
import { isBestOffer } from '../../rules/compare-offers';
import { awardedOffer, calculateOfferValue, plannedQuantity } from '../../rules/pool';
import { positiveAmountRefusal, scheduleRefusal, hasDemand, type PurchaseRule } from '../../rules/purchase';
import { inPurchaseCurrency, offerCurrency } from '../../state/exchange';
import type { Purchase } from '../../state/purchase';
import { requireAward } from '../../state/required-parts';
import { bidsAreNotSealed } from '../../tender/rules';
import { purchaseCommand, purchaseApproval } from '../purchase-command';
import { invitationEvents, ownSupplyRefusal } from '../../known-price/rules';

type OfferInput = Omit<FieldValues<typeof offerFields>, 'supplierId'>;

/** The id of the offer that this command records. */
export const newOfferId = defineIdKind('offer');

export const demandIsClosed: PurchaseRule = ({ demandClosed }) =>
  demandClosed ? undefined : refusal('DEMAND_STILL_OPEN');

export const baselineIsVerified: PurchaseRule = ({ baselines }) =>
  baselines.some(({ status }) => status === 'VERIFIED') ? undefined : refusal('NO_BASELINE');

/**
 * Refuses if an award is proposed or approved. An award whose offer expired before the last approval does not count.
 */
export const nothingAwarded: PurchaseRule = ({ award, offers }) => {
  if (!award) return undefined;
  const hasLapsed = award.approvalsOutstanding > 0 && getOrThrow(offers, award.offerId).expired;
  return hasLapsed ? undefined : refusal('ALREADY_AWARDED');
};

/**
 * Checks the prices, quantities and expiry date of an offer. Prices are checked in the supplier's currency. The total
 * is checked in the purchase's currency, against an upper limit that keeps all sums exact.
 */
export const isAnOffer: PurchaseRule<OfferInput> = (purchase, { data, now }) => {
  const inSupplierCurrency = { ...purchase, currency: offerCurrency(data, purchase) };
  const invalidFieldRefusal =
    scheduleRefusal(inSupplierCurrency, data.tiers, 'tiers') ??
    quantityRefusal(purchase, data.minimumOrder, 'minimumOrder') ??
    quantityRefusal(purchase, data.pack, 'pack') ??
    findFirstRefusal(data.charges, (charge, index) => chargeRefusal(inSupplierCurrency, charge, `charges.${index}`));
  if (invalidFieldRefusal) return invalidFieldRefusal;
  if (data.expiresAt <= now) return refusal('OFFER_EXPIRED', { field: 'expiresAt' });

  const convertedOffer = inPurchaseCurrency(data, purchase);
  return amountRefusal(highestTotal(convertedOffer, purchase, plannedQuantity(purchase)), 'tiers');
};

const chargeRefusal = (purchase: Purchase, { kind, amount }: OfferCharge, field: string): Refusal | undefined =>
  kind === 'GOODS'
    ? refusal('GOODS_ARE_NO_CHARGE', { field: `${field}.kind` })
    : positiveAmountRefusal(purchase, amount, `${field}.amount`);

const isValidOffer: PurchaseRule<{ readonly offerId: string }> = (purchase, { data }) =>
  offerRefusal(purchase, data.offerId);

/**
 * Returns the refusal if the offer with the id `corrects` can't be corrected. A valid offer can be corrected until the
 * goods are ordered, unless another offer has the approved award.
 */
export function correctionRefusal(purchase: Purchase, corrects: string): Refusal | undefined {
  if (purchase.confirmation) return refusal('ALREADY_CONFIRMED');
  const awarded = awardedOffer(purchase);
  if (awarded && awarded.offerId !== corrects) return refusal('ALREADY_AWARDED');
  const invalidOfferRefusal = offerRefusal(purchase, corrects);
  return invalidOfferRefusal && { ...invalidOfferRefusal, field: 'corrects' };
}

/**
 * Returns the refusal if the offer is unknown, has expired, or was made under terms that do not count any more.
 * `answersCountFrom` is the oldest version of the terms under which offers still count.
 */
function offerRefusal({ offers, answersCountFrom }: Purchase, offerId: string): Refusal | undefined {
  const offer = offers.get(offerId);
  if (!offer) return noSuch('offer', 'offerId');
  if (offer.termsVersion < answersCountFrom) return refusal('OFFER_VOID');
  return offer.expired ? refusal('OFFER_EXPIRED') : undefined;
}

/** What the planned quantity costs under this offer, with all charges. */
export function calculateAwardValue(purchase: Purchase, offerId: string): Money {
  const offer = getOrThrow(purchase.offers, offerId);
  return toMoney(calculateOfferValue(offer, purchase), purchase);
}

/**
 * If a consortium buys, the award must stay within what its members allow it to spend. An association has no such
 * limit.
 */
const isApprovedByOwner: PurchaseRule<{ readonly offerId: string }, AssociationLookups> = (purchase, { data }, known) =>
  spendingRefusal(known, { on: purchase.purchaseId, total: calculateAwardValue(purchase, data.offerId) });

/** A reason is required if another offer costs less. */
const dearerOfferHasReason: PurchaseRule<{ readonly offerId: string; readonly reason?: string }> = (
  purchase,
  { data },
) => (data.reason !== undefined || isBestOffer(purchase, data.offerId) ? undefined : refusal('NOT_THE_BEST_OFFER'));

export const AwardDirectly = purchaseCommand({
  type: 'AwardDirectly',
  description:
    'A coordinator proposes which offer to award. The award takes effect when other people have approved it: one up to the association’s limit, and above it as many as the rules require. It takes two people.',
  fields: {
    offerId: described(idSchema, 'The offer, by the id that it got when it was recorded.'),
    reason: optional(reasonSchema, 'Why this offer is chosen. Required if another one costs less in total.'),
  },
  allowed: coordinatorsOnly,
  rules: [
    hasNoConflict,
    demandIsClosed,
    hasDemand,
    nothingAwarded,
    // Bids that are still sealed have to be opened first.
    bidsAreNotSealed,
    isValidOffer,
    isApprovedByOwner,
    dearerOfferHasReason,
  ],
  decide: ({ data: { offerId, reason } }, purchase, known) =>
    accept(awardProposedEvent(purchase, offerId, known, reason)),
});

/**
 * Builds the event that proposes an award, with the number of approvals that it needs. A small award, up to the
 * association's `directAwardLimit`, needs only one. The event then records that limit, and the order must not exceed
 * it.
 */
export function awardProposedEvent(
  purchase: Purchase,
  offerId: string,
  { association, owner }: AssociationLookups,
  reason = 'It costs the least, with freight and all charges.',
) {
  const { directAwardLimit, awardApprovals } = getRules(association);
  const { purchaseId } = purchase;
  const { supplierId } = getOrThrow(purchase.offers, offerId);
  const estimatedValue = calculateAwardValue(purchase, offerId);
  const isBoughtByConsortium = Boolean(owner);
  const isBelowDirectAwardLimit =
    !isBoughtByConsortium && awardApprovals > 1 && estimatedValue.minor <= directAwardLimit.minor;
  // A consortium's members have decided on the purchase already, so one approval is enough for its award too.
  const approvalsNeeded = isBoughtByConsortium || isBelowDirectAwardLimit ? 1 : awardApprovals;
  const approval = { approvalsNeeded, ...(isBelowDirectAwardLimit && { limit: directAwardLimit }) };
  const data = { purchaseId, offerId, reason, ...approval, supplierId, estimatedValue };
  return { type: 'AwardProposed' as const, data };
}

/** The approval names the offer, so that a person who looked at one award does not approve the next by mistake. */
const isTheNamedAward: PurchaseRule<{ readonly offerId?: string }> = (purchase, { data }) =>
  data.offerId === undefined || data.offerId === requireAward(purchase).offerId ? undefined : refusal('NOT_AWARDED');

const isNotApprovedByActor: PurchaseRule = (purchase, { actor }) =>
  requireAward(purchase).approvedBy.some((person) => person === actor) ? refusal('ALREADY_APPROVED') : undefined;

/** The offer may have expired, or the terms may have changed, since the award was proposed. */
const isOfferStillValid: PurchaseRule = (purchase) => offerRefusal(purchase, requireAward(purchase).offerId);

export const mayApproveAwards = [requiresRole('COORDINATOR', 'AWARD_COMMITTEE'), isNotClusterAgent];

const isNotOwnSupply: PurchaseRule<unknown, AssociationLookups> = ({ knownPrice }, command, known) =>
  ownSupplyRefusal(knownPrice?.supplierMemberId, command, known);

/** So many invitations fit into the append of an approval. Further members are invited when they answer. */
export const mostInvitedByApproval = 300;

/** The last approval of a known price also verifies its comparison, and invites the members. */
export function awardApprovedEvents(purchase: Purchase, members: readonly EnterpriseId[] = []): BulkPurchaseEvent[] {
  const { purchaseId, knownPrice, baselines } = purchase;
  const { offerId, approvalsOutstanding: missingBefore } = requireAward(purchase);
  const approvalsOutstanding = missingBefore - 1;
  const approval = { type: 'AwardApproved' as const, data: { purchaseId, offerId, approvalsOutstanding } };
  if (!knownPrice || approvalsOutstanding > 0) return [approval];
  const waitingBaselines = [...baselines.filter(({ status }) => status === 'DECLARED')];
  const verifications = waitingBaselines.map(([baselineId, { basis, corrects }]) => ({
    type: 'BaselineVerified' as const,
    data: { purchaseId, baselineId, basis, ...ifSet({ corrects }) },
  }));
  return [approval, ...verifications, ...invitationEvents(purchase, members)];
}

/** The last approval accepts the offer, which then no longer expires. */
export const [ApproveAward, RejectAward] = purchaseApproval({
  fields: {
    offerId: optional(idSchema, 'The offer whose award this is about. Absent for the award that waits for a decision.'),
  },
  allowed: mayApproveAwards,
  rules: [hasNoConflict, isNotOwnSupply],
  findProposal: ({ award, delegates }) => {
    if (!award) return refusal('NOT_AWARDED');
    return award.approvalsOutstanding === 0 ? refusal('ALREADY_APPROVED') : { by: award.proposedBy, delegates };
  },
  approve: {
    type: 'ApproveAward',
    description:
      'A person other than the proposer approves the award. After the last approval, members can commit. It takes two people.',
    rules: [isTheNamedAward, isNotApprovedByActor, isOfferStillValid],
    fields: {
      invitedIds: optional(listSchema(enterpriseIdSchema, mostInvitedByApproval), 'At a known price: the members.'),
    },
    foundByServer: ['invitedIds'],
    decide: ({ data }, purchase) => accept(...awardApprovedEvents(purchase, data.invitedIds)),
  },
  reject: {
    type: 'RejectAward',
    description:
      'A person other than the proposer rejects the award. Another offer can then be awarded, or the terms changed. It takes two people.',
    fields: { reason: described(reasonSchema, 'Why the award is rejected.') },
    rules: [isTheNamedAward],
    decide: ({ data }, purchase) => {
      const { offerId, supplierId } = getOrThrow(purchase.offers, requireAward(purchase).offerId);
      return accept({ type: 'AwardRejected', data: { ...data, offerId, supplierId } });
    },
  },
});
