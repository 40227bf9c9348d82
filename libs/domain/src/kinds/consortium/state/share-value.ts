// What a share is worth. The consortium's `accounts` are its last annual accounts, not the accounts in its book.
import { sumBy } from 'es-toolkit';
import { Decimal, ifSet, money, sumAmounts, type Money } from '@jointly/kernel';
import { ruleOn } from '../../../book-owner/statutes';
import { sharesWithValue, type Consortium, type AnnualAccounts } from './consortium';
import { multiplyMoney, sharePrice, fractionOfAmount } from './statutes';

/** The price of all shares that count: founders' shares only as far as they are paid, and other members' in full. */
export const shareCapital = (consortium: Consortium): Money =>
  multiplyMoney(sharePrice(consortium), sharesWithValue(consortium));

/**
 * Divides an amount in minor units by a number of shares. That number can be an inexact fraction, such as a third, if a
 * founder has paid only a part of a share. So the function divides by the total price of the shares, which is a whole
 * number, and multiplies by the price of one share.
 */
export function amountPerShare(consortium: Consortium, minor: number, shares: number): Decimal {
  const price = sharePrice(consortium);
  const cost = multiplyMoney(price, shares).minor;
  return cost === 0 ? new Decimal(0) : new Decimal(minor).times(price.minor).div(cost);
}

/**
 * The amount that is paid back for a member's shares: their value in the last annual accounts, or their price if there
 * are no accounts yet.
 */
export const redemptionValue = (consortium: Consortium, shares: number): Money =>
  multiplyMoney(consortium.accounts?.perShare ?? sharePrice(consortium), shares);

/** The shares that were paid back since the last annual accounts, and what was paid for them in minor units. */
function redeemedSinceAccounts({ redeemed }: Consortium): { shares: number; minor: number } {
  const redemptions = [...redeemed.values()];
  return { shares: sumBy(redemptions, ({ shares }) => shares), minor: sumAmounts(redemptions) };
}

/**
 * Calculates what the consortium owns beyond its share capital and its reserves. It starts from the net assets in the
 * last annual accounts, adds the price of the shares issued since, and subtracts what was paid to members who left.
 */
export function freeSurplus(consortium: Consortium): Money {
  const { accounts: lastAccounts, currency } = consortium;
  if (!lastAccounts) return money(0, currency);
  const redeemed = redeemedSinceAccounts(consortium);
  // `lastAccounts.shares` includes the shares that were paid back since.
  const issuedSince = sharesWithValue(consortium) + redeemed.shares - lastAccounts.shares;
  const assets =
    lastAccounts.netAssets.minor + multiplyMoney(sharePrice(consortium), issuedSince).minor - redeemed.minor;
  return money(Math.max(0, assets - lastAccounts.reserves.minor - shareCapital(consortium).minor), currency);
}

/** Returns the most that can be paid out: the free surplus by the last accounts or by the books, whichever is less. */
export function largestPayout(consortium: Consortium): Money {
  const { bookSurplus = Infinity, accounts, currency } = consortium;
  const surplusInBooks = Math.max(0, bookSurplus - (accounts?.reserves.minor ?? 0));
  return money(Math.min(freeSurplus(consortium).minor, surplusInBooks), currency);
}

/**
 * Calculates the reserves for new annual accounts, in minor units. The statutes put a part of the earnings since the
 * last accounts into the reserves, up to a limit. A loss does not reduce the reserves. `assets` and `shares` include
 * those of members who left since the last accounts.
 */
function newReserves(consortium: Consortium, assets: number, shares: number): number {
  const { accounts: lastAccounts, currency } = consortium;
  const reservedPart = ruleOn(consortium, 'RESERVED_SURPLUS');
  const limit = ruleOn(consortium, 'RESERVES_UP_TO');
  const reservesBefore = lastAccounts?.reserves.minor ?? 0;
  const newCapital = multiplyMoney(sharePrice(consortium), shares - (lastAccounts?.shares ?? 0));
  const earnings = assets - (lastAccounts?.netAssets.minor ?? 0) - newCapital.minor;
  if (!reservedPart || earnings <= 0) return reservesBefore;
  const highestReserves = limit ? fractionOfAmount(shareCapital(consortium), limit).minor : Infinity;
  const addedReserves = fractionOfAmount(money(earnings, currency), reservedPart).minor;
  const cappedReserves = Math.min(reservesBefore + addedReserves, highestReserves);
  return Math.max(reservesBefore, cappedReserves);
}

/**
 * The new annual accounts, made from the net assets that a meeting approved. Members who left since the last accounts share
 * the result as if they were still members.
 */
export function drawUpAnnualAccounts(consortium: Consortium, netAssets: Money): Omit<AnnualAccounts, 'shares'> {
  const { currency } = consortium;
  const redeemed = redeemedSinceAccounts(consortium);
  const assets = netAssets.minor + redeemed.minor;
  const shares = sharesWithValue(consortium) + redeemed.shares;
  const reserves = newReserves(consortium, assets, shares);
  const valuePerShare = amountPerShare(consortium, Math.max(0, assets - reserves), shares)
    .floor()
    .toNumber();
  // A share is never paid back above its price.
  const perShare = money(Math.min(sharePrice(consortium).minor, valuePerShare), currency);
  return { netAssets, reserves: money(reserves, currency), perShare };
}

/**
 * Stores the approved accounts, and starts a new period. The accounts make three things final: what was paid to members
 * who left, the creditors' claims, and the officers' decisions to spend. So the state forgets these.
 */
export const withApprovedAccounts = (consortium: Consortium, approved: Omit<AnnualAccounts, 'shares'>): Consortium => ({
  ...consortium,
  accounts: { ...approved, shares: sharesWithValue(consortium) },
  redeemed: consortium.redeemed.clear(),
  claims: [],
  ...ifSet({ officerDecisions: consortium.officerDecisions?.filter(({ subject }) => subject !== 'SPEND') }),
});

/** The consortium as it would be if a meeting approved these net assets. */
export const afterAccounts = (consortium: Consortium, netAssets: Money): Consortium =>
  withApprovedAccounts(consortium, drawUpAnnualAccounts(consortium, netAssets));
