// A payout that waits for approval reserves credit on the account. If that credit is taken back meanwhile, the payout
// lacks it, and would reserve any other money that becomes free.
//
// Example: a payout of 50 waits although its credit is gone. Then a paid bill of 100 is voided and issued again. The
// freed payment must settle all of the new bill, so the voiding notes that 50 were lacking before it.
import { updateOrThrow } from '../../framework/get-or-throw';
import type { Posting } from '../events';
import type { OpenAccount } from './account';
import { freeCredit } from './balances';

/** If the posted item corrects a bill or a credit, notes on it how much credit the waiting payouts lacked `before`. */
export function withLackingCredit(
  account: OpenAccount,
  before: OpenAccount,
  { itemId, kind, undoes }: Pick<Posting, 'itemId' | 'kind' | 'undoes'>,
): OpenAccount {
  // A correction is an obligation that `undoes` an earlier one. Waiting payouts are among the `entered` items.
  if (kind !== 'OBLIGATION' || undoes === undefined || before.entered.isEmpty()) return account;
  const lackingCredit = -freeCredit(before);
  if (lackingCredit <= 0) return account;
  return { ...account, items: updateOrThrow(account.items, itemId, { lackingCredit }) };
}
