// A notice is a member's report that it has paid a bill. When an officer enters the payment, that entry "takes up" the
// notice. This file finds those notices, and the date from which the payment counts for the member's reliability.
import { uniq } from 'es-toolkit';
import { daysAfter, daysBefore, orThrow, sumMinor, type Instant } from '@jointly/kernel';
import type { PaymentInput } from '../commands/entries';
import type { AccountState, Item, Notice } from '../state/account';

/**
 * A notice without a receipt is believed for 14 days. Otherwise a member could report first and pay whenever it likes.
 */
export const isLapsedNotice = (
  notice: { readonly reportedAt: Instant; readonly evidence?: unknown },
  now: Instant,
): boolean => !notice.evidence && daysAfter(notice.reportedAt, 14) < now;

/** The notice of a bill that waits for an officer. An entry takes it up, unless that entry is rejected. */
export function openNotice(account: AccountState, billId: string): Notice | undefined {
  if (account.status === 'ABSENT' || !account.open.has(billId)) return undefined;
  const notice = account.notices?.get(billId);
  const isWaiting = notice && !notice.hasEnded && (!notice.takenUpBy || account.rejected.has(notice.takenUpBy));
  return isWaiting ? notice : undefined;
}

/**
 * Finds the notices of the bills that a payment names. A payment that names no bill answers one notice with the same
 * amount, or all notices if they add up to it.
 */
function noticesAnsweredBy(payment: PaymentInput, account: AccountState): Notice[] {
  const { direction, payer, advanceFor, obligationId, furtherObligationIds = [], amount } = payment;
  if (account.status === 'ABSENT' || !account.notices || direction !== 'IN' || payer) return [];
  const openNotices = (bills: Iterable<string>) => uniq([...bills]).flatMap((id) => openNotice(account, id) ?? []);
  if (obligationId !== undefined) return openNotices([obligationId, ...furtherObligationIds]);
  if (advanceFor) return [];
  const waitingNotices = openNotices(account.notices.keys());
  const withSameAmount = waitingNotices.find(({ minor }) => minor === amount.minor);
  if (withSameAmount) return [withSameAmount];
  return sumMinor(waitingNotices) === amount.minor && waitingNotices.length <= mostBills ? waitingNotices : [];
}

/** One payment names so many bills at most. */
const mostBills = 50;

/** Without evidence, anybody could enter any date. So the payment counts at most this long before it became known. */
const daysWithoutEvidence = 7;

/** A correction may count as early as the wrong entry did, however late that was approved. */
function knownSince({ paidAt, countsFrom = paidAt, postedAt }: Item, now: Instant): Instant {
  const times = [postedAt ?? now, daysAfter(countsFrom ?? now, daysWithoutEvidence)];
  return times.sort()[0] ?? now;
}

/**
 * The fields of an entry that depend on what was known of the payment before: from notices that have not lapsed, or
 * from the wrong entry that it replaces. Either of them dates a payment only if it covered the payment's whole amount.
 */
export function fieldsFromNotices(payment: PaymentInput, account: AccountState, now: Instant, wrong?: Item) {
  const notices = noticesAnsweredBy(payment, account);
  const believedNotices = notices.filter((notice) => !isLapsedNotice(notice, now));
  // Money that came in is below zero on the account.
  const enteredAt = wrong && -wrong.minor >= payment.amount.minor ? knownSince(wrong, now) : now;
  const times = believedNotices.map(({ reportedAt }) => reportedAt).sort();
  const isFullyReported = sumMinor(believedNotices) >= payment.amount.minor;
  const knownAt = isFullyReported ? orThrow(times.at(-1), 'the time of the latest notice') : enteredAt;
  const { party, direction, paidAt, payer, evidence } = payment;
  const isOwnPayment = party.kind === 'MEMBER' && direction === 'IN' && !payer;
  const countsFrom = daysBefore(knownAt, daysWithoutEvidence);
  const isLateWithoutEvidence = isOwnPayment && !evidence && paidAt < countsFrom;
  return {
    ...(isLateWithoutEvidence && { countsFrom }),
    ...(notices.length > 0 && { takesUp: notices.map(({ billId }) => billId) }),
  };
}
