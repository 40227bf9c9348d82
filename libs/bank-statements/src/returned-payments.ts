// Finds the rows by which a bank takes back a payment that it had credited, such as a cheque that bounced. Banks word
// these rows in too many ways, so they are found by their amount and party. A person decides whether it is so.
import { groupBy } from '@jointly/kernel';
import type { Movement } from './matching/fits';

type Payment = Pick<Movement, 'day' | 'minor' | 'partyIds'>;

/** A payer can have a direct debit returned for eight weeks, and the banks need some days more. */
const mostDaysUntilReturn = 63;
const dayInMs = 86_400_000;

function isShortlyBefore(payment: Payment, row: Payment): boolean {
  const dayCount = (Date.parse(row.day) - Date.parse(payment.day)) / dayInMs;
  return dayCount >= 0 && dayCount <= mostDaysUntilReturn;
}

/**
 * Returns a function that finds the payment which a row may take back. That is the latest one of the row's party with
 * the same amount. If the row names nobody, only one payment may have that amount.
 * @param received the payments that came in and still count, the earliest first
 */
export function createReturnFinder<Received extends Payment>(received: readonly Received[]) {
  const paymentsByAmount = groupBy(received, ({ minor }) => String(minor));
  return (row: Payment): Received | undefined => {
    if (row.minor >= 0) return undefined;
    const recentPayments = (paymentsByAmount.get(String(-row.minor)) ?? []).filter((payment) =>
      isShortlyBefore(payment, row),
    );
    if (row.partyIds.length === 0) return recentPayments.length === 1 ? recentPayments[0] : undefined;
    return recentPayments.findLast(({ partyIds }) => partyIds.some((id) => row.partyIds.includes(id)));
  };
}
