import {
  getOrThrow,
  isSmallDifference,
  paymentOfDifference,
  type AccountEvent,
  type AssociationState,
  type OpenAccount,
} from '@jointly/domain';
import type { AssociationId, DataOfType, RecordedEvent } from '@jointly/kernel';
import type { Invariant } from './check';

type Posting = DataOfType<AccountEvent, 'ItemPosted'>;

/**
 * Checks the differences that are posted automatically with a payment. There are two kinds:
 * - A small difference is written off, as when 999.50 is paid for a bill of 1,000. It must be within the association's
 *   limit, and at most 1 % of a bill that the payment settled.
 * - An exchange difference arises when a bill in a foreign currency is paid at another rate. It must follow from the
 *   amounts that were entered with the payment, since a second person confirmed only those.
 */
export function differences(): Invariant {
  const smallDifferenceLimits = new Map<AssociationId, number>();
  return ({ association, stream, type, data }: RecordedEvent, after: unknown) => {
    if (stream.startsWith('association-')) {
      const state = after as AssociationState;
      if ('rules' in state) smallDifferenceLimits.set(association, state.rules.smallDifferenceLimit?.minor ?? 0);
    }
    const posting = data as Posting;
    if (type !== 'ItemPosted') return [];
    const isReversal = posting.undoes !== undefined;
    if (isReversal) return [];
    // The id of a difference names its payment. A posting that is no difference is not checked here.
    const paymentId = paymentOfDifference(posting.itemId);
    if (!paymentId) return [];
    const account = after as OpenAccount;
    if (!isSmallDifference(posting)) return exchangeFaults(account, paymentId, posting.amount.minor);
    const limit = smallDifferenceLimits.get(association) ?? 0;
    return smallDifferenceFaults(account, paymentId, Math.abs(posting.amount.minor), limit);
  };
}

/** Checks a difference that is written off. `size` and `limit` are in minor units, such as cents. */
function smallDifferenceFaults(account: OpenAccount, paymentId: string, size: number, limit: number): string[] {
  if (size > limit) return [`it lets ${size} go, which is above the association’s limit`];
  // A bill's `left` is its amount after any reversals.
  const billAmounts = billsPaidBy(account, paymentId).map(({ left }) => left);
  const isWithinOnePercent = billAmounts.some((billAmount) => size * 100 <= billAmount);
  return isWithinOnePercent ? [] : [`it lets ${size} go, which is above 1 % of every bill that ${paymentId} paid`];
}

/**
 * Checks that an exchange difference is the amount that the payment settles at the bill's rate, less the amount paid.
 */
function exchangeFaults({ entered }: OpenAccount, paymentId: string, minor: number): string[] {
  const { amount, settledAmount } = entered.get(paymentId) ?? {};
  const matchesEnteredPayment = amount && settledAmount && settledAmount.minor - amount.minor === minor;
  return matchesEnteredPayment ? [] : [`${minor} is not the exchange difference that was entered with ${paymentId}`];
}

/** Lists the debts that a payment is matched with. */
function billsPaidBy({ items, matches }: OpenAccount, paymentId: string) {
  const matchKeys = items.get(paymentId)?.matchedBy ?? [];
  const matchedItems = matchKeys.map((key) => {
    const { debit, credit } = getOrThrow(matches, key);
    const otherItemId = debit === paymentId ? credit : debit;
    return getOrThrow(items, otherItemId);
  });
  return matchedItems.filter(({ kind }) => kind === 'OBLIGATION');
}
