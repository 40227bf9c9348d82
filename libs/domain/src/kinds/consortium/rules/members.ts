// What members hold: shares and votes, and what a share is worth.
import { Seq } from 'immutable';
import { allocate, Decimal, money, type EnterpriseId, type Money } from '@jointly/kernel';
import type { Refusal } from '@jointly/kernel';
import { refusal } from '../refusals';
import { sharesWithValue, type Accounts, type Consortium, type Signature } from '../state/consortium';
import { compareWithRule, numberIn, partOf, sharePrice, multiplyMoney } from '../state/statutes';
import { ruleOn } from '../../../book-owner/statutes';

export const sum = (numbers: Iterable<number>): number => [...numbers].reduce((all, one) => all + one, 0);

/** The price of all shares that count: founders' shares only as far as they are paid, and other members' in full. */
export const shareCapital = (consortium: Consortium): Money =>
  multiplyMoney(sharePrice(consortium), sharesWithValue(consortium));

/** The member’s shares without those of charges that are not paid in full. */
export const paidShares = ({ shares, charges }: Consortium, enterprise: EnterpriseId): number => {
  const unpaid = charges.valueSeq().filter(({ enterpriseId, open }) => enterpriseId === enterprise && open.minor > 0);
  return Math.max(0, shares.get(enterprise, 0) - sum(unpaid.map((charge) => charge.shares)));
};

export const hasPaid = (consortium: Consortium, enterprise: EnterpriseId): boolean =>
  paidShares(consortium, enterprise) === consortium.shares.get(enterprise);

/** One vote for each member, or one for each paid share. */
export const votesOf = (consortium: Consortium, enterprise: EnterpriseId): number =>
  numberIn(ruleOn(consortium, 'VOTES_BY_SHARES')!) > 0 ? paidShares(consortium, enterprise) : 1;

/** The founders who signed the current version of the statutes. */
export const founders = ({ signatures, version }: Consortium): readonly (readonly [EnterpriseId, Signature])[] =>
  [...signatures].filter(([, signature]) => signature.version === version);

/**
 * The refusal if the largest number of members would be exceeded. It counts members who hold shares or will get some.
 */
export function fullRefusal(consortium: Consortium, members: number): Refusal | undefined {
  const limit = ruleOn(consortium, 'MOST_MEMBERS');
  return limit && members > numberIn(limit)
    ? refusal('TOO_MANY_MEMBERS', { most: limit.value, clause: limit.clause })
    : undefined;
}

/** The main enterprise of a group of related ones. */
export const headOf = ({ relations }: Pick<Consortium, 'relations'>, id: EnterpriseId): EnterpriseId => {
  const relatedId = relations.get(id)?.relatedId;
  return relatedId === undefined ? id : headOf({ relations }, relatedId);
};

/**
 * The refusal if related enterprises together, or outsiders of one kind, would hold more shares than allowed. With a
 * `buyer`, only the buyer's group is checked.
 */
export function holdingRefusal(
  consortium: Consortium,
  holdings: Iterable<readonly [EnterpriseId, number]>,
  buyer?: EnterpriseId,
): Refusal | undefined {
  const allHoldings = Seq.Indexed(holdings);
  const sharesIn = (of: typeof allHoldings) => sum(of.map(([, shares]) => shares));
  const groupsByRule = [
    ['LARGEST_HOLDING', allHoldings.groupBy(([id]) => headOf(consortium, id))],
    ['OUTSIDERS_HOLDING', allHoldings.groupBy(([id]) => consortium.relations.get(id)?.outsiders).delete(undefined)],
  ] as const;
  for (const [name, groups] of groupsByRule) {
    const limit = ruleOn(consortium, name);
    const checked = groups.valueSeq().filter((group) => !buyer || group.some(([id]) => id === buyer));
    const largest = Math.max(0, ...checked.map((group) => sharesIn(group.toIndexedSeq())));
    if (limit && compareWithRule(largest, sharesIn(allHoldings), limit) > 0)
      return refusal('HOLDING_TOO_LARGE', { most: limit.value, clause: limit.clause });
  }
  return undefined;
}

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
 * The amount that is paid back for a member's shares: their value in the last accounts, or their price before the first
 * accounts.
 */
export const worthOf = (consortium: Consortium, shares: number): Money =>
  multiplyMoney(consortium.accounts?.perShare ?? sharePrice(consortium), shares);

/**
 * What the consortium has beyond capital and reserves: by the last accounts, and by the shares issued and paid back
 * since.
 */
export function surplusOf(consortium: Consortium): Money {
  const { accounts, redeemed, currency } = consortium;
  if (!accounts) return money(0, currency);
  const redemptions = redeemed.valueSeq();
  // `accounts.shares` includes the shares that were paid back since.
  const issuedSince = sharesWithValue(consortium) + sum(redemptions.map(({ shares }) => shares)) - accounts.shares;
  const assets =
    accounts.netAssets.minor + multiplyMoney(sharePrice(consortium), issuedSince).minor - sum(redemptions.map(minorOf));
  return money(Math.max(0, assets - accounts.reserves.minor - shareCapital(consortium).minor), currency);
}

const minorOf = ({ amount }: { readonly amount: Money }): number => amount.minor;

/**
 * The reserves that nobody can withdraw, with the part of the earnings since the last accounts that goes into them. A
 * loss does not reduce them. `assets` and `shares` include those of members who left since the last accounts.
 */
function reservesOf(consortium: Consortium, assets: number, shares: number): number {
  const { accounts, currency } = consortium;
  const [reservedPart, limit] = [ruleOn(consortium, 'RESERVED_SURPLUS'), ruleOn(consortium, 'RESERVES_UP_TO')];
  const before = accounts?.reserves.minor ?? 0;
  const issued = multiplyMoney(sharePrice(consortium), shares - (accounts?.shares ?? 0));
  const earnings = assets - (accounts?.netAssets.minor ?? 0) - issued.minor;
  if (!reservedPart || earnings <= 0) return before;
  const highestReserves = limit ? partOf(shareCapital(consortium), limit).minor : Infinity;
  return Math.max(before, Math.min(before + partOf(money(earnings, currency), reservedPart).minor, highestReserves));
}

/**
 * The new accounts, made from the net assets that a meeting approved. Members who left since the last accounts share
 * the result as if they were still members.
 */
export function accountsOf(consortium: Consortium, netAssets: Money): Omit<Accounts, 'shares'> {
  const { currency, redeemed } = consortium;
  const assets = netAssets.minor + sum(redeemed.valueSeq().map(minorOf));
  const shares = sharesWithValue(consortium) + sum(redeemed.valueSeq().map((gone) => gone.shares));
  const reserves = reservesOf(consortium, assets, shares);
  const each = amountPerShare(consortium, Math.max(0, assets - reserves), shares)
    .floor()
    .toNumber();
  // A share is never paid back above its price.
  const perShare = money(Math.min(sharePrice(consortium).minor, each), currency);
  return { netAssets, reserves: money(reserves, currency), perShare };
}

/**
 * Each member's part of an amount, in proportion to its shares and exact to the minor unit. The id of the decision
 * determines who gets a unit that can't be divided.
 */
export function sharedByShares(consortium: Consortium, amount: Money, decisionId: string): ReadonlyMap<string, Money> {
  const parts = [...consortium.shares.keys()].map((id) => ({
    id,
    weight: new Decimal(sharesWithValue(consortium, id)),
  }));
  const partsWithWeight = parts.filter(({ weight }) => !weight.isZero());
  const tieBreak = { action: decisionId, line: 'shares' };
  return partsWithWeight.length === 0 ? new Map() : allocate(amount, partsWithWeight, tieBreak);
}
