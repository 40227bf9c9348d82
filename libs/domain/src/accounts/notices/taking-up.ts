// Which notices an officer's entry of a payment answers, and from when the payment counts for a member's reliability.
import { uniq } from 'es-toolkit';
import { daysAfter, daysBefore, sumMinor, type Instant } from '@jointly/kernel';
import type { PaymentInput } from '../commands/entries';
import type { AccountState, Item, Notice } from '../state/account';

/** A notice without a receipt is believed for 14 days. Otherwise a member could report first and pay whenever it likes. */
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

/** The notices of the bills that the payment names. If it names none: one with its amount, or all if they add up to it. */
function noticesAnsweredBy(payment: PaymentInput, account: AccountState): Notice[] {
  const { direction, payer, advanceFor, obligationId, furtherObligationIds = [], amount } = payment;
  if (account.status === 'ABSENT' || !account.notices || direction !== 'IN' || payer) return [];
  const openNotices = (bills: Iterable<string>) => uniq([...bills]).flatMap((id) => openNotice(account, id) ?? []);
  if (obligationId !== undefined) return openNotices([obligationId, ...furtherObligationIds]);
  if (advanceFor) return [];
  const all = openNotices(account.notices.keys());
  const withSameAmount = all.find(({ minor }) => minor === amount.minor);
  if (withSameAmount) return [withSameAmount];
  return sumMinor(all) === amount.minor && all.length <= mostBills ? all : [];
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
 * The fields of an entry that depend on what was known of the payment before: from notices that have not lapsed, or from
 * the wrong entry that it replaces. Either dates a payment only if it was about that much.
 */
export function fieldsFromNotices(payment: PaymentInput, account: AccountState, now: Instant, wrong?: Item) {
  const notices = noticesAnsweredBy(payment, account);
  const believed = notices.filter((notice) => !isLapsedNotice(notice, now));
  const enteredAt = wrong && -wrong.minor >= payment.amount.minor ? knownSince(wrong, now) : now;
  const times = believed.map(({ reportedAt }) => reportedAt).sort();
  const knownAt = sumMinor(believed) >= payment.amount.minor ? times.at(-1)! : enteredAt;
  const { party, direction, paidAt, payer, evidence } = payment;
  const isOwnPayment = party.kind === 'MEMBER' && direction === 'IN' && !payer;
  const countsFrom = daysBefore(knownAt, daysWithoutEvidence);
  return {
    ...(isOwnPayment && !evidence && paidAt < countsFrom && { countsFrom }),
    ...(notices.length > 0 && { takesUp: notices.map(({ billId }) => billId) }),
  };
}
