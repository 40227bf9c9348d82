// Rounds fill the account `empties` with the deposits that suppliers owe. Two people can give these up by a transfer,
// or record that they were paid back in money.
import { sortBy } from 'es-toolkit';
import { ifSet, inputRefusal, money, type Instant, type Refusal } from '@jointly/kernel';
import { refusal } from '../../framework/refusals';
import { isMoneyAccount } from '../chart';
import type { NewItem } from '../events';
import type { AccountState } from '../state/account';
import { requireItemDate } from '../state/items';
import { listStoreTransfers, sumDepositClaim, sumLostDeposits } from '../state/store';

type Transfer = Pick<NewItem, 'against' | 'to' | 'amount'>;

/** Checks a transfer or its reversal. No deposit leaves the books twice, and none comes back twice. */
export function emptiesRefusal(state: AccountState, { against, to, amount }: Transfer): Refusal | undefined {
  if (to === 'empties') return inputRefusal('to', 'must not be EMPTIES, which only the billing of a round fills');
  if (against !== 'empties') return undefined;
  if (to !== 'loss' && !isMoneyAccount(to)) return inputRefusal('to', 'must be LOSS, BANK, CASH or MOBILE');
  if (to === 'loss' && -amount.minor > sumLostDeposits(state)) return refusal('ALREADY_REVERSED');
  const claim = money(Math.max(0, sumDepositClaim(state)), amount.currency);
  return amount.minor > claim.minor ? refusal('ABOVE_DEPOSITS', { claim }) : undefined;
}

/** Lost deposits lower the savings of the last round that had added to them by then. */
export function losingRoundField(state: AccountState, { against, to }: Transfer, lostAt: Instant) {
  if (against !== 'empties' || to !== 'loss') return {};
  const additions = listStoreTransfers(state, (item) => item.to === 'empties' && item.minor > 0);
  const lastAddition = sortBy(additions, [requireItemDate]).findLast((item) => requireItemDate(item) <= lostAt);
  return ifSet({ action: (lastAddition ?? additions[0])?.action });
}
