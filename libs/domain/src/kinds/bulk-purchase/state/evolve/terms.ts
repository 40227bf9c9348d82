// How new terms and moved dates change the state of a purchase.
import { ifSet, type Instant } from '@jointly/kernel';
import { noProgress } from '../../../../parts/progress';
import type { RecordedBulkPurchaseEvent } from '../../events';
import type { Terms } from '../../events/schemas';
import type { Purchase } from '../purchase';
import { areBidsSealed } from '../../tender/tender';

/** Whether the demand can't open again: the price is known, or bids, an award or commitments build on it. */
export const isDemandFixed = ({ award, commitments, tender, knownPrice }: Purchase): boolean =>
  knownPrice !== undefined || award !== undefined || !commitments.isEmpty() || areBidsSealed(tender);

/**
 * Applies new terms. If they are worse for members, `keepsAnswers` is absent: earlier demands and offers stop counting,
 * and demand opens again.
 */
export function withTerms(
  { salesTax: _, ...before }: Purchase,
  { data }: RecordedBulkPurchaseEvent<'TermsChanged'>,
): Purchase {
  const { terms, termsVersion, keepsAnswers, salesTax } = data;
  const purchase = { ...before, ...ifSet({ salesTax }) };
  if (!keepsAnswers)
    return {
      ...purchase,
      terms,
      termsVersion,
      answersCountFrom: termsVersion,
      demandClosed: false,
      progress: noProgress,
    };
  // `progress` tells members how full the pool is, in percent of the minimum quantity. A new minimum resets it.
  const hasSameMinimum = terms.minimumQuantity.value === purchase.terms.minimumQuantity.value;
  const progress = hasSameMinimum ? purchase.progress : noProgress;
  return { ...purchase, terms, termsVersion, progress, demandClosed: isDemandFixed(purchase) };
}

export function withKnownPrice(purchase: Purchase, { data }: RecordedBulkPurchaseEvent<'KnownPriceStated'>): Purchase {
  const { purchaseId: _, item, ...knownPrice } = data;
  const committedQuantity = { ...purchase.committedQuantity, unit: item.unit };
  return { ...purchase, item, knownPrice, committedQuantity, demandClosed: true };
}

type MovedDates = Partial<Record<'demandClosesAt' | 'commitmentsCloseAt' | 'prepaymentDueAt', Instant>>;

export function termsWithDates(
  terms: Terms,
  { demandClosesAt, commitmentsCloseAt, prepaymentDueAt }: MovedDates,
): Terms {
  const prepayment = terms.prepayment && { ...terms.prepayment, ...ifSet({ dueAt: prepaymentDueAt }) };
  return { ...terms, ...ifSet({ demandClosesAt, commitmentsCloseAt, prepayment }) };
}

/**
 * Applies moved dates. A moved deadline reopens the demand or the commitments that it had closed. Commitments count as
 * open while `thresholdMet` is absent.
 */
export function withMovedDates(
  purchase: Purchase,
  { data }: RecordedBulkPurchaseEvent<'PurchaseDatesMoved'>,
): Purchase {
  const { thresholdMet: _thresholdMet, leftOutAt: _leftOutAt, ...withOpenCommitments } = purchase;
  return {
    ...(data.commitmentsCloseAt ? withOpenCommitments : purchase),
    ...(data.demandClosesAt && { demandClosed: false }),
    ...ifSet({ deliveryAt: data.deliveryAt }),
    terms: termsWithDates(purchase.terms, data),
  };
}
