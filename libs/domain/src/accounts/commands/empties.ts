// Rules for officers' transfers from the ledger account `empties`. It holds the deposits on crates and bottles that
// suppliers have yet to credit, and only the billing of an order round adds to it. Officers can give deposits up as a
// loss, or record that they were paid back. A transfer goes from the account `against` to the account `to`.
import { sortBy } from 'es-toolkit';
import { ifSet, inputRefusal, money, type Instant, type Refusal } from '@jointly/kernel';
import { refusal } from '../../framework/refusals';
import { isMoneyAccount } from '../chart';
import type { NewItem } from '../events';
import type { AccountState } from '../state/account';
import { requireItemDate } from '../state/items';
import { listStoreTransfers, sumDepositClaim, sumLostDeposits } from '../state/store';

type Transfer = Pick<NewItem, 'against' | 'to' | 'amount'>;

/**
 * A transfer can take no more than suppliers owe. Its reversal, which has a negative amount, can restore no more than
 * is still lost.
 */
export function emptiesRefusal(state: AccountState, { against, to, amount }: Transfer): Refusal | undefined {
  if (to === 'empties') return inputRefusal('to', 'must not be EMPTIES, which only the billing of a round fills');
  if (against !== 'empties') return undefined;
  if (to !== 'loss' && !isMoneyAccount(to)) return inputRefusal('to', 'must be LOSS, BANK, CASH or MOBILE');
  if (to === 'loss' && -amount.minor > sumLostDeposits(state)) return refusal('ALREADY_REVERSED');
  const claim = money(Math.max(0, sumDepositClaim(state)), amount.currency);
  return amount.minor > claim.minor ? refusal('ABOVE_DEPOSITS', { claim }) : undefined;
}

/**
 * Names the round whose savings a loss of deposits lowers. That is the last round that added deposits before the loss.
 * A loss that is dated before all of them goes to the first round.
 */
export function losingRoundField(state: AccountState, { against, to }: Transfer, lostAt: Instant) {
  if (against !== 'empties' || to !== 'loss') return {};
  const additions = listStoreTransfers(state, (item) => item.to === 'empties' && item.minor > 0);
  const lastAddition = sortBy(additions, [requireItemDate]).findLast((item) => requireItemDate(item) <= lostAt);
  return ifSet({ action: (lastAddition ?? additions[0])?.action });
}
