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
 * Checks what is posted beside a payment without an entry of its own. A small difference is within the association's
 * limit and 1 % of a bill that the payment settled. An exchange difference is the one that the second person saw.
 */
export function differences(): Invariant {
  const limits = new Map<AssociationId, number>();
  return ({ association, stream, type, data }: RecordedEvent, after: unknown) => {
    if (stream.startsWith('association-')) {
      const state = after as AssociationState;
      if ('rules' in state) limits.set(association, state.rules.smallDifferenceLimit?.minor ?? 0);
    }
    const posting = data as Posting;
    if (type !== 'ItemPosted' || posting.undoes !== undefined) return [];
    const paymentId = paymentOfDifference(posting.itemId);
    if (!paymentId) return [];
    const account = after as OpenAccount;
    const size = Math.abs(posting.amount.minor);
    if (!isSmallDifference(posting)) return exchangeFaults(account, paymentId, posting.amount.minor);
    if (size > (limits.get(association) ?? 0)) return [`it lets ${size} go, which is above the association’s limit`];
    // `left` is the amount of a bill, less what was taken back of it.
    const isSmall = billsPaidBy(account, paymentId).some(({ left }) => size * 100 <= left);
    return isSmall ? [] : [`it lets ${size} go, which is above 1 % of every bill that ${paymentId} paid`];
  };
}

function exchangeFaults({ entered }: OpenAccount, paymentId: string, minor: number): string[] {
  const { amount, settledAmount } = entered.get(paymentId) ?? {};
  const isEntered = amount && settledAmount && settledAmount.minor - amount.minor === minor;
  return isEntered ? [] : [`${minor} is not the exchange difference that was entered with ${paymentId}`];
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
