import { isAllowed, systemActor } from '@jointly/kernel';
import { getRules, type AssociationLookups, requiresRole } from '../../../authority';
import { noSuch } from '../../../framework/refusals';
import { refusal } from '../refusals';
import { calculateOfferValue, openOffers } from '../rules/pool';
import type { PurchaseRule } from '../rules/purchase';
import { inPurchaseCurrency, type Priced } from '../state/exchange';
import { requireTender } from '../state/required-parts';
import { areBidsSealed } from './tender';
import { type Purchase } from '../state/purchase';

// Rules about sealed bids. Suppliers are invited (a "tender") and bid in secret until two people open all bids.

export const bidsAreNotSealed: PurchaseRule = ({ tender }) =>
  areBidsSealed(tender) ? refusal('BIDS_ARE_SEALED', { until: tender.closesAt }) : undefined;

/**
 * Refuses while an opened bid is still valid, since a supplier who knows that bid could undercut it. Only offers that
 * were sealed bids have `receivedAt`.
 */
export const noOpenedBids: PurchaseRule = (purchase) =>
  openOffers(purchase).some(({ receivedAt }) => receivedAt) ? refusal('BIDS_WERE_OPENED') : undefined;

export const tenderNotFound = noSuch('invitation', 'purchaseId');

export const canBeOpened: PurchaseRule = ({ tender }, { now }) => {
  if (!areBidsSealed(tender) || !tender.approvedById) return tenderNotFound;
  return tender.closesAt <= now ? undefined : refusal('BIDS_ARE_SEALED', { until: tender.closesAt });
};

/**
 * Refuses an offer that could undercut a bid. While bids are sealed, an officer may enter only an invited supplier's
 * bid on paper. That is possible only after the deadline, when the envelopes are opened.
 */
export const undercutsNoKnownBid: PurchaseRule<{ readonly supplierId: string }> = (purchase, command, known) => {
  const { tender } = purchase;
  if (!areBidsSealed(tender)) return noOpenedBids(purchase, command, known);
  const isOpeningTime = isAllowed(canBeOpened(purchase, command, known));
  const isOnPaper = isOpeningTime && tender.supplierIds.includes(command.data.supplierId);
  return isOnPaper ? undefined : bidsAreNotSealed(purchase, command, known);
};

/**
 * An offer above the association's limit must be a sealed bid. Once suppliers were invited to bid, this is not checked.
 */
export const needsNoSealedBid: PurchaseRule<Priced, AssociationLookups> = (purchase, { data }, { association }) => {
  const { sealedBidsAbove: limit } = getRules(association);
  if (!limit?.minor || purchase.tender) return undefined;
  const total = calculateOfferValue(inPurchaseCurrency(data, purchase), purchase);
  return total.lte(limit.minor) ? undefined : refusal('SEALED_BIDS_NEEDED', { limit });
};

export const officers = requiresRole('COORDINATOR', 'AWARD_COMMITTEE');

export const officersOrSystem: typeof officers = (command, state, known) =>
  command.actor === systemActor ? undefined : officers(command, state, known);

/** Members commit after the award, so bids close before commitments do. */
export const closesInTime: PurchaseRule<{ readonly closesAt: string }> = ({ terms }, { data, now }) => {
  if (data.closesAt <= now) return refusal('DEADLINE_PASSED', { field: 'closesAt' });
  return data.closesAt < terms.commitmentsCloseAt
    ? undefined
    : refusal('DEADLINES_OUT_OF_ORDER', { field: 'closesAt' });
};

/** Builds a `decide` that records the command's data, with the id of the latest invitation, as one event. */
export function recordForTender<const Type extends string>(type: Type) {
  return <Data>({ data }: { readonly data: Data }, purchase: Purchase) => {
    const { tenderId } = requireTender(purchase);
    return { events: [{ type, data: { ...data, tenderId } }] };
  };
}
