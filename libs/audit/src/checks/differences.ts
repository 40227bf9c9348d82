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
    // A posting that `undoes` another one is a reversal, and is not checked.
    if (type !== 'ItemPosted' || posting.undoes !== undefined) return [];
    const paymentId = paymentOfDifference(posting.itemId);
    if (!paymentId) return [];
    const account = after as OpenAccount;
    const size = Math.abs(posting.amount.minor);
    if (!isSmallDifference(posting)) return exchangeFaults(account, paymentId, posting.amount.minor);
    if (size > (smallDifferenceLimits.get(association) ?? 0))
      return [`it lets ${size} go, which is above the association’s limit`];
    // A bill's `left` is its amount after any reversals.
    const isSmall = billsPaidBy(account, paymentId).some(({ left: billAmount }) => size * 100 <= billAmount);
    return isSmall ? [] : [`it lets ${size} go, which is above 1 % of every bill that ${paymentId} paid`];
  };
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
    return getOrThrow(items, debit === paymentId ? credit : debit);
  });
  return matchedItems.filter(({ kind }) => kind === 'OBLIGATION');
}
