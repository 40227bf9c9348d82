import { money } from '@jointly/kernel';
import { sharesWithValue, type AnnualAccounts, type Consortium } from './consortium';
import { withFinalShares } from './corrected-shares';
import { multiplyMoney, sharePrice } from './statutes';

/**
 * Changes a consortium's annual accounts between two approvals, for example after a payout. If it has no accounts yet,
 * the change starts from net assets that equal its share capital. The changed accounts rest on the members' numbers of
 * shares, so those numbers can't be corrected afterwards.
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
