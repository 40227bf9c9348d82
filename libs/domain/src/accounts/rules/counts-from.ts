// From when a payment counts for a member's reliability. Without evidence, anybody could enter any date.
import { days, later, type Instant } from '@jointly/kernel';
import type { PaymentInput } from '../commands/entries';

/** A payment without evidence counts as made at most so many days before it became known. */
const daysWithoutEvidence = 7;

/**
 * The field `countsFrom` of an entry, if the payment counts from a later time than its `paidAt`.
 * @param knownAt when the log first heard of the payment: the time of its entry or, if the member has given notice that
 * it paid, the time of that notice
 */
export function countsFromField(payment: PaymentInput, knownAt: Instant): { readonly countsFrom?: Instant } {
  const { party, direction, paidAt, payer, evidence } = payment;
  const isOwnPayment = party.kind === 'MEMBER' && direction === 'IN' && !payer;
  const countsFrom = later(knownAt, -days(daysWithoutEvidence));
  return isOwnPayment && !evidence && paidAt < countsFrom ? { countsFrom } : {};
}
