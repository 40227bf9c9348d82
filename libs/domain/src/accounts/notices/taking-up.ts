// Which notices an officer's entry of a payment answers.
import type { Instant, Money } from '@jointly/kernel';
import { countsFromOf } from '../rules/counts-from';
import type { AccountState, Notice } from '../state/account';

type Payment = Parameters<typeof countsFromOf>[0] & {
  readonly amount: Money;
  readonly obligationId?: string;
  readonly furtherObligationIds?: readonly string[];
  readonly advanceFor?: object;
};

/** The notice of a bill that waits for an officer. An entry takes it up, unless that entry is rejected. */
export function openNotice(account: AccountState, billId: string): Notice | undefined {
  if (account.status === 'ABSENT' || !account.open.has(billId)) return undefined;
  const notice = account.notices?.get(billId);
  const isWaiting = notice && !notice.hasEnded && (!notice.takenUpBy || account.rejected.has(notice.takenUpBy));
  return isWaiting ? notice : undefined;
}

/** Those of the bills that the payment names. If it names none: one with its amount, or all if they add up to it. */
function noticesAnsweredBy(payment: Payment, account: AccountState): Notice[] {
  const { direction, payer, advanceFor, obligationId, furtherObligationIds = [], amount } = payment;
  if (account.status === 'ABSENT' || !account.notices || direction !== 'IN' || payer) return [];
  const openOf = (bills: Iterable<string>) => [...new Set(bills)].flatMap((id) => openNotice(account, id) ?? []);
  if (obligationId !== undefined) return openOf([obligationId, ...furtherObligationIds]);
  if (advanceFor) return [];
  const all = openOf(account.notices.keys());
  const same = all.find(({ minor }) => minor === amount.minor);
  return same ? [same] : sumOf(all) === amount.minor && all.length <= 50 ? all : [];
}

const sumOf = (notices: readonly Notice[]): number => notices.reduce((sum, { minor }) => sum + minor, 0);

/** The fields of an entry that depend on notices. A notice dates a payment only if it reported that much. */
export function takingUp(payment: Payment, account: AccountState, now: Instant) {
  const notices = noticesAnsweredBy(payment, account);
  const times = notices.map(({ reportedAt }) => reportedAt).sort();
  const knownAt = sumOf(notices) >= payment.amount.minor ? times.at(-1)! : now;
  return {
    ...countsFromOf(payment, knownAt),
    ...(notices.length > 0 && { takesUp: notices.map(({ billId }) => billId) }),
  };
}
