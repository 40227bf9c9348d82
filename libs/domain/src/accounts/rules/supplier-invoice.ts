// What holds for a supplier's invoice in every kind of purchase.
import { daysAfter, type Instant, type Refusal } from '@jointly/kernel';
import { hasDocument } from '../state/balances';
import type { AccountLookups } from '../lookups';
import { refusal } from '../../framework/refusals';
import type { PaymentTime } from '../../parts/tiers';

/**
 * Returns a refusal if the supplier has used this invoice number before, in any purchase. The number of a voided
 * invoice can be used again.
 * @param recorded the supplier's invoices in this joint action, which its account may not have yet
 */
export function usedNumberRefusal(
  number: string,
  recorded: Iterable<{ readonly number: string; readonly voided?: boolean }>,
  { account }: AccountLookups,
): Refusal | undefined {
  const isRecorded = [...recorded].some((invoice) => !invoice.voided && invoice.number === number);
  return isRecorded || hasDocument(account.state, number) ? refusal('INVOICE_RECORDED') : undefined;
}

const daysAfterDelivery = { ON_DELIVERY: 0, IN_30_DAYS: 30, IN_60_DAYS: 60 };

/**
 * When an invoice that is recorded now is due by the terms of the supplier's offer.
 * @param deliveredAt when the goods arrived or, until then, when they are expected
 */
export const dueByTerms = (payment: PaymentTime, deliveredAt: Instant, now: Instant): Instant =>
  payment === 'BEFORE_LOADING' ? now : daysAfter(deliveredAt, daysAfterDelivery[payment]);
