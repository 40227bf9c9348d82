import { checkEvent, emptyCheck, type AccountEvent, type CheckedAccount, type OpenAccount } from '@jointly/domain';
import type { StreamId } from '@jointly/kernel';
import type { Invariant } from './check';

/**
 * Checks the account of every party. Its items are debts and payments, which are matched with each other. The double
 * entry of each item has to add up to zero, no item may be matched for more than its amount, and the balance of the
 * entries has to equal what is open.
 */
export function balance(): Invariant<AccountEvent, OpenAccount> {
  const accounts = new Map<StreamId, CheckedAccount>();
  // `after` is the state of the account after the event.
  return (event, after) => {
    if (!event.stream.startsWith('account-')) return [];
    const before = accounts.get(event.stream) ?? emptyCheck;
    const { faults, ...account } = checkEvent(before, event, after);
    accounts.set(event.stream, account);
    return faults;
  };
}
