// A notice is a member's report that it has paid a bill. When an officer enters the payment, that entry "takes up" the
// notice. This file finds those notices, and the date from which the payment counts for the member's reliability.
import { uniq } from 'es-toolkit';
import { daysAfter, daysBefore, orThrow, sumMinor, type Instant } from '@jointly/kernel';
import type { PaymentInput } from '../commands/entries';
import type { AccountState, Item, Notice } from '../state/account';

/**
 * Whether a notice has no receipt and is more than 14 days old. Such a notice is not believed. Without this limit, a
 * member could report first and pay whenever it likes.
 */
export const isLapsedNotice = (
  notice: { readonly reportedAt: Instant; readonly evidence?: unknown },
  now: Instant,
): boolean => !notice.evidence && daysAfter(notice.reportedAt, 14) < now;

/** Finds the notice of an open bill that waits for an officer. It waits again if the entry for it was rejected. */
export function openNotice(account: AccountState, billId: string): Notice | undefined {
  if (account.status === 'ABSENT' || !account.open.has(billId)) return undefined;
  const notice = account.notices?.get(billId);
  if (!notice || notice.hasEnded) return undefined;
  const entryId = notice.takenUpBy;
  if (!entryId) return notice;
  return account.rejected.has(entryId) ? notice : undefined;
}

/**
 * Finds the notices of the bills that a payment names. A payment that names no bill answers one notice with the same
 * amount, or all notices if they add up to it.
 */
function noticesAnsweredBy(payment: PaymentInput, account: AccountState): Notice[] {
  const { direction, payer, advanceFor, obligationId, furtherObligationIds = [], amount } = payment;
  if (account.status === 'ABSENT' || !account.notices) return [];
  const isPaidByPartyItself = direction === 'IN' && !payer;
  if (!isPaidByPartyItself) return [];
  const openNotices = (bills: Iterable<string>) => uniq([...bills]).flatMap((id) => openNotice(account, id) ?? []);
  if (obligationId !== undefined) return openNotices([obligationId, ...furtherObligationIds]);
  if (advanceFor) return [];
  const waitingNotices = openNotices(account.notices.keys());
  const withSameAmount = waitingNotices.find(({ minor }) => minor === amount.minor);
  if (withSameAmount) return [withSameAmount];
  const paysAllNotices = sumMinor(waitingNotices) === amount.minor;
  return paysAllNotices && waitingNotices.length <= mostBills ? waitingNotices : [];
}

/** One payment names so many bills at most. */
const mostBills = 50;

/** Without evidence, anybody could enter any date. So the payment counts at most this long before it became known. */
const daysWithoutEvidence = 7;

/**
 * Returns since when a wrongly entered payment counts as known. The time is chosen so that its correction may count as
 * early as the wrong entry did, however late the wrong entry was approved.
 */
function knownSince({ paidAt, countsFrom = paidAt, postedAt }: Item, now: Instant): Instant {
  const approvedAt = postedAt ?? now;
  const knownAtLatest = daysAfter(countsFrom ?? now, daysWithoutEvidence);
  return approvedAt < knownAtLatest ? approvedAt : knownAtLatest;
}

/**
 * Builds two fields of a payment's entry. `takesUp` lists the bills whose notices the entry answers. `countsFrom` is
 * set if a member's payment has no evidence and became known more than 7 days after its stated date.
 *
 * A payment becomes known when it is entered. It was known earlier if notices that have not lapsed cover its whole
 * amount, or if the wrong entry that it replaces does.
 */
export function fieldsFromNotices(payment: PaymentInput, account: AccountState, now: Instant, replacedItem?: Item) {
  const notices = noticesAnsweredBy(payment, account);
  const believedNotices = notices.filter((notice) => !isLapsedNotice(notice, now));
  // Money that came in is below zero on the account.
  const wasEnteredBefore = replacedItem !== undefined && -replacedItem.minor >= payment.amount.minor;
  const enteredAt = wasEnteredBefore ? knownSince(replacedItem, now) : now;
  const reportTimes = believedNotices.map(({ reportedAt }) => reportedAt).sort();
  const isFullyReported = sumMinor(believedNotices) >= payment.amount.minor;
  const knownAt = isFullyReported ? orThrow(reportTimes.at(-1), 'the time of the latest notice') : enteredAt;
  const { party, direction, paidAt, payer, evidence } = payment;
  const isOwnPayment = party.kind === 'MEMBER' && direction === 'IN' && !payer;
  const countsFrom = daysBefore(knownAt, daysWithoutEvidence);
  const isLateWithoutEvidence = isOwnPayment && !evidence && paidAt < countsFrom;
  return {
    ...(isLateWithoutEvidence && { countsFrom }),
    ...(notices.length > 0 && { takesUp: notices.map(({ billId }) => billId) }),
  };
}
