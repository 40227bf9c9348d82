// Which notices an officer's entry of a payment answers.
import { uniq } from 'es-toolkit';
import { sumMinor, type Instant } from '@jointly/kernel';
import type { PaymentInput } from '../commands/entries';
import { countsFromField } from '../rules/counts-from';
import type { AccountState, Notice } from '../state/account';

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

/** The fields of an entry that depend on notices. A notice dates a payment only if it reported that much. */
export function fieldsFromNotices(payment: PaymentInput, account: AccountState, now: Instant) {
  const notices = noticesAnsweredBy(payment, account);
  const times = notices.map(({ reportedAt }) => reportedAt).sort();
  const knownAt = sumMinor(notices) >= payment.amount.minor ? times.at(-1)! : now;
  return {
    ...countsFromField(payment, knownAt),
    ...(notices.length > 0 && { takesUp: notices.map(({ billId }) => billId) }),
  };
}
