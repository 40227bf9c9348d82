// How baselines, offers and awards change the state of a purchase.
import { ifSet, type EventOf } from '@jointly/kernel';
import { updateOrThrow } from '../../../../framework/get-or-throw';
import type { FoldTable } from '../../../../framework/fold-table';
import { inPurchaseCurrency, offerCurrency } from '../exchange';
import { withBidOnRecord } from '../../tender/state';
import type { BulkPurchaseState, Offer, Purchase } from '../purchase';
import type * as awardEvents from '../../events/award';
import { withVerifiedBaseline } from './baseline';

type OfferRecordedEvent = EventOf<typeof awardEvents> & { readonly type: 'OfferRecorded' };

function withOffer(
  purchase: Purchase,
  { purchaseId: _, evidence: _evidence, paper: _paper, ...offer }: OfferRecordedEvent['data'],
  status: Pick<Offer, 'expired' | 'enteredBy' | 'paperHash'>,
): Purchase {
  const quotedCurrencyField = offer.exchange && { quotedCurrency: offerCurrency(offer, purchase) };
  const offers = purchase.offers.set(offer.offerId, {
    ...inPurchaseCurrency(offer, purchase),
    ...quotedCurrencyField,
    ...status,
  });
  return { ...purchase, offers };
}

/** Marks the offer as expired, so that it can't be chosen. A bid on paper also stops waiting for its confirmation. */
const withExpired = (purchase: Purchase, { offerId }: { readonly offerId: string }): Purchase => ({
  ...purchase,
  offers: updateOrThrow(purchase.offers, offerId, { expired: true, enteredBy: undefined }),
});

/** Turns a bid on paper into an offer that can be chosen. */
const withConfirmedBid = (purchase: Purchase, offerId: string): Purchase => ({
  ...purchase,
  offers: updateOrThrow(purchase.offers, offerId, { expired: false, enteredBy: undefined }),
});

/** The purchase without an offer that is corrected, and without the award of that offer. */
function withoutOffer(purchase: Purchase, offerId: string | undefined): Purchase {
  if (offerId === undefined) return purchase;
  const { award, ...withoutAward } = purchase;
  return withExpired(award?.offerId === offerId ? withoutAward : purchase, { offerId });
}

export const withRecordedOffer = (purchase: Purchase, { corrects, ...offer }: OfferRecordedEvent['data']): Purchase =>
  withOffer(withoutOffer(purchase, corrects), offer, { expired: false });

export const awardFolds: FoldTable<BulkPurchaseState, EventOf<typeof awardEvents>> = {
  BaselineDeclared: (purchase, { data, metadata }) => {
    const { baselineId, basis, schedule = [], memberPrices = [], corrects, declaredBy = metadata.actor } = data;
    const baseline = { basis, schedule, memberPrices, declaredBy, status: 'DECLARED' as const };
    return { ...purchase, baselines: purchase.baselines.set(baselineId, { ...baseline, ...ifSet({ corrects }) }) };
  },
  BaselineVerified: withVerifiedBaseline,
  BaselineRejected: (purchase, { data }) => ({ ...purchase, baselines: purchase.baselines.delete(data.baselineId) }),
  // Bids count as sealed until each invited supplier's bid, or the lack of one, is in the log.
  OfferRecorded: (purchase, { data }) => withBidOnRecord(withRecordedOffer(purchase, data), data.supplierId),
  // A bid on paper is stored as `expired`, so that it can't be chosen until another person has confirmed it.
  PaperBidEntered: (purchase, { data, metadata }) =>
    withOffer(purchase, data, { expired: true, enteredBy: metadata.actor, paperHash: data.evidence.sha256 }),
  PaperBidConfirmed: (purchase, { data }) => withConfirmedBid(withoutOffer(purchase, data.corrects), data.offerId),
  PaperBidRejected: (purchase, { data }) => withExpired(purchase, data),
  OfferExpired: (purchase, { data }) => withExpired(purchase, data),
  AwardProposed: (purchase, { data, metadata }) => {
    const { offerId, approvalsNeeded: approvalsOutstanding, limit, proposedBy = metadata.actor } = data;
    const award = { offerId, proposedBy, approvedBy: [], approvalsOutstanding };
    return { ...purchase, award: { ...award, ...ifSet({ limit }) } };
  },
  AwardApproved: (purchase, { data: { approvalsOutstanding }, metadata }) => {
    if (!purchase.award) return purchase;
    const approvedBy = [...purchase.award.approvedBy, metadata.actor];
    return { ...purchase, award: { ...purchase.award, approvedBy, approvalsOutstanding } };
  },
  // The state is the same as before the proposal.
  AwardRejected: ({ award: _, ...purchase }) => purchase,
  // The supplier will not deliver as offered, so its offer can't be chosen again.
  AwardWithdrawn: ({ award: _, ...purchase }, { data }) => withExpired(purchase, data),
  ConflictOfInterestStated: (purchase, { data: { personId } }) => ({
    ...purchase,
    conflicts: [...purchase.conflicts, personId],
  }),
  ConflictOfInterestEnded: (purchase, { data: { personId } }) => ({
    ...purchase,
    conflicts: purchase.conflicts.filter((conflict) => conflict !== personId),
  }),
};
