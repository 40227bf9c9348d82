// When a supplier's invoice has to be paid, if it names no date itself.
import { daysAfter, latest, type Instant } from '@jointly/kernel';
import { dueByTerms } from '../../../accounts/rules/supplier-invoice';
import type { Offer, Purchase } from '../state/purchase';
import { requireConfirmation } from '../state/required-parts';
import { awardedOffer } from './pool';

/** The due date by the awarded offer. Undefined for other suppliers, and if the offer does not say when to pay. */
export function dueByOffer(purchase: Purchase, supplierId: string, now: Instant): Instant | undefined {
  const offer = awardedOffer(purchase);
  if (offer?.supplierId !== supplierId || !offer.payment) return undefined;
  return dueByTerms(offer.payment, lastArrival(purchase) ?? expectedArrival(purchase, offer, now), now);
}

const lastArrival = ({ deliveries }: Purchase): Instant | undefined =>
  deliveries.map(({ arrivedAt }) => arrivedAt).max();

const expectedArrival = (purchase: Purchase, { deliveryDays = 0 }: Offer, now: Instant): Instant =>
  latest(now, daysAfter(requireConfirmation(purchase).orderedAt, deliveryDays));
