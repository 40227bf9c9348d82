import { money } from '@jointly/kernel';
import { sharesWithValue, type AnnualAccounts, type Consortium } from './consortium';
import { withFinalShares } from './corrected-shares';
import { multiplyMoney, sharePrice } from './statutes';

/**
 * Changes a consortium's annual accounts between two approvals, for example after a payout. Before the first accounts,
 * its value is its capital. The change makes the numbers of shares final, so that they can't be corrected any more.
 */
export function withAccounts(
  consortium: Consortium,
  change: (accounts: AnnualAccounts) => Partial<AnnualAccounts>,
): Consortium {
  const shares = sharesWithValue(consortium);
  const perShare = sharePrice(consortium);
  const noReserves = money(0, consortium.currency);
  const accounts = consortium.accounts ?? {
    netAssets: multiplyMoney(perShare, shares),
    reserves: noReserves,
    perShare,
    shares,
  };
  return { ...withFinalShares(consortium), accounts: { ...accounts, ...change(accounts) } };
}
