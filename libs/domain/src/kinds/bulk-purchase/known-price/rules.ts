// What other commands have to respect in a purchase at a known price.
import { lookUpFurther, type Command, type Decimal, type EnterpriseId, type Instant } from '@jointly/kernel';
import type { AssociationLookups } from '../../../authority';
import type { HasChanges } from '../../../framework/proposed-changes';
import { associationBook, bookOf, enterpriseStream } from '../../../framework/streams';
import { hasProofOfSaving, type SavingPapers } from '../../../joint-action/proof-of-saving';
import { everMandated, type EnterpriseState } from '../../../party-states/enterprise/state';
import { refusal } from '../refusals';
import { awardedOffer } from '../rules/pool';
import type { Purchase } from '../state/purchase';
import type { BaselineBasis } from '../../../joint-action/baseline';

/** Offers and awards don't change one by one, since the approver has to see them with the comparison. */
export const hasNoKnownPrice = ({ knownPrice }: Purchase) => (knownPrice ? refusal('PRICE_IS_KNOWN') : undefined);

/** Until the price is approved, the purchase changes only as a whole. */
export const hasNoWaitingPrice = (purchase: Purchase) =>
  awardedOffer(purchase) ? undefined : hasNoKnownPrice(purchase);

export const isPriceBeingCorrected = ({ changes = {} }: Purchase & HasChanges): boolean =>
  Object.values(changes).some(({ command }) => command === 'BuyAtKnownPrice');

/** Whether members can order without an invitation, such as those admitted after the approval. */
export const isOpenToAllMembers = (purchase: Purchase): boolean =>
  Boolean(purchase.knownPrice && awardedOffer(purchase)) && bookOf(purchase.purchaseId) === associationBook;

export const invitationEvents = ({ purchaseId, invitations }: Purchase, members: readonly EnterpriseId[]) =>
  members
    .filter((member) => !invitations.has(member))
    .map((enterpriseId) => ({ type: 'EnterpriseInvited' as const, data: { purchaseId, enterpriseId } }));

export function largestQuantityRefusal({ knownPrice }: Purchase, quantity: Decimal, field?: string) {
  if (!knownPrice || quantity.lte(knownPrice.maximumQuantity.value)) return undefined;
  return refusal('ABOVE_LARGEST_QUANTITY', { most: knownPrice.maximumQuantity, ...(field && { field }) });
}

type Sender = Pick<Command, 'actor' | 'association'>;

export function lookUpFirm(id: EnterpriseId, { association }: Sender, known: AssociationLookups): EnterpriseState {
  const { firm } = lookUpFurther<EnterpriseState>(known, { firm: enterpriseStream(association, id) });
  return firm?.state ?? { status: 'ABSENT' };
}

/** Refuses a person who ever acted for the member that is the supplier. */
export function ownSupplyRefusal(member: EnterpriseId | undefined, sender: Sender, known: AssociationLookups) {
  const isOwnFirm = member && everMandated(lookUpFirm(member, sender, known), sender.actor);
  return isOwnFirm ? refusal('FAVOURS_OWN_FIRM') : undefined;
}

/** The member behind this supplier, if it supplies the ordered goods. */
export const findSupplyingMember = ({ knownPrice, confirmation }: Purchase, supplierId: string | undefined) =>
  supplierId === confirmation?.supplierId ? knownPrice?.supplierMemberId : undefined;

/** The price alone was chosen by somebody who knew the offer. So it is hard only by the rule for recorded actions. */
export function judgeBasis(purchase: Purchase, papers: Omit<SavingPapers, 'happenedAt'>, now: Instant): BaselineBasis {
  const { knownPrice, openedAt, confirmation } = purchase;
  const isProvenAt = (happenedAt: Instant) =>
    knownPrice &&
    hasProofOfSaving({ evidence: { sha256: knownPrice.offerHash }, ...papers, happenedAt }, knownPrice.timeZone);
  return [openedAt, confirmation?.orderedAt ?? now].some(isProvenAt) ? 'STANDALONE' : 'BENCHMARK';
}

export const findVerifiedBaseline = ({ baselines }: Purchase): string | undefined =>
  baselines.findKey(({ status }) => status === 'VERIFIED');
