import { checkEvent, emptyCheck, type AccountEvent, type CheckedAccount, type OpenAccount } from '@jointly/domain';
import type { StreamId } from '@jointly/kernel';
import type { Invariant } from './check';

/**
 * Creates the check of every party's account. An account has debts and payments, which are matched with each other.
 * `checkEvent` tests three rules at each event:
 * - The lines of each double entry add up to zero.
 * - No debt or payment is matched for more than its amount.
 * - The balance of the entries equals the amounts that are still open.
 */
export function balance(): Invariant<AccountEvent, OpenAccount> {
  const accounts = new Map<StreamId, CheckedAccount>();
  // `after` is the state of the account after the event.
  return (event, after) => {
    if (!event.stream.startsWith('account-')) return [];
    const accountBefore = accounts.get(event.stream) ?? emptyCheck;
    const { faults, ...account } = checkEvent(accountBefore, event, after);
    accounts.set(event.stream, account);
    return faults;
  };
}
