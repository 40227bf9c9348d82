import {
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
    const paymentId = type === 'ItemPosted' && posting.undoes === undefined && paymentOfDifference(posting.itemId);
    if (!paymentId) return [];
    const account = after as OpenAccount;
    const size = Math.abs(posting.amount.minor);
    if (!isSmallDifference(posting)) return exchangeFaults(account, paymentId, posting.amount.minor);
    if (size > (limits.get(association) ?? 0)) return [`it lets ${size} go, which is above the association’s limit`];
    const isSmall = billsPaidBy(account, paymentId).some(({ left }) => size * 100 <= left);
    return isSmall ? [] : [`it lets ${size} go, which is above 1 % of every bill that ${paymentId} paid`];
  };
}

function exchangeFaults({ entered }: OpenAccount, paymentId: string, minor: number): string[] {
  const { amount, settledAmount } = entered.get(paymentId) ?? {};
  const isEntered = amount && settledAmount && settledAmount.minor - amount.minor === minor;
  return isEntered ? [] : [`${minor} is not the exchange difference that was entered with ${paymentId}`];
}

const billsPaidBy = ({ items, matches }: OpenAccount, paymentId: string) =>
  (items.get(paymentId)?.matchedBy ?? [])
    .map((key) => matches.get(key)!)
    .map(({ debit, credit }) => items.get(debit === paymentId ? credit : debit)!)
    .filter(({ kind }) => kind === 'OBLIGATION');
