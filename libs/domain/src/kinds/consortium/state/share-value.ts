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
 * An amount in minor units, divided by a number of shares. If a founder has paid a third of its share, that number
 * can't be written exactly. So the shares are counted by their price in minor units.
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
 * What the consortium has beyond capital and reserves: by the last annual accounts, and by the shares issued and paid
 * back since.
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

/** The largest payout: the free surplus by the last accounts, as far as the books show it too. */
export function largestPayout(consortium: Consortium): Money {
  const { bookSurplus = Infinity, accounts, currency } = consortium;
  const inBooks = Math.max(0, bookSurplus - (accounts?.reserves.minor ?? 0));
  return money(Math.min(freeSurplus(consortium).minor, inBooks), currency);
}

/**
 * The reserves that nobody can withdraw, with the part of the earnings since the last accounts that goes into them. A
 * loss does not reduce them. `assets` and `shares` include those of members who left since the last accounts.
 */
function newReserves(consortium: Consortium, assets: number, shares: number): number {
  const { accounts: lastAccounts, currency } = consortium;
  const reservedPart = ruleOn(consortium, 'RESERVED_SURPLUS');
  const limit = ruleOn(consortium, 'RESERVES_UP_TO');
  const reservesBefore = lastAccounts?.reserves.minor ?? 0;
  const issued = multiplyMoney(sharePrice(consortium), shares - (lastAccounts?.shares ?? 0));
  const earnings = assets - (lastAccounts?.netAssets.minor ?? 0) - issued.minor;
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
 * These accounts settle the shares of members who left before. Members who leave from now on are settled by the next
 * ones.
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
