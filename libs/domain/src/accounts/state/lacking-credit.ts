import { updateOrThrow } from '../../framework/get-or-throw';
import type { Posting } from '../events';
import type { OpenAccount } from './account';
import { freeCredit } from './balances';

/**
 * A payout can still wait when its credit was taken back. This notes on a correction how much such payouts lacked
 * before it, so that they don't hold up the money that it frees.
 */
export function withLackingCredit(
  account: OpenAccount,
  before: OpenAccount,
  { itemId, kind, undoes }: Pick<Posting, 'itemId' | 'kind' | 'undoes'>,
): OpenAccount {
  if (kind !== 'OBLIGATION' || undoes === undefined || before.entered.isEmpty()) return account;
  const lackingCredit = -freeCredit(before);
  if (lackingCredit <= 0) return account;
  return { ...account, items: updateOrThrow(account.items, itemId, { lackingCredit }) };
}
