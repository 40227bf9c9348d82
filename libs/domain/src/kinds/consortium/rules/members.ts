// What members hold: their shares and votes, and the limits on both.
import { sumBy } from 'es-toolkit';
import { allocate, Decimal, getOrAdd, groupBy, type EnterpriseId, type Money, type Refusal } from '@jointly/kernel';
import { calculateRuleAmount, ruleOn } from '../../../book-owner/statutes';
import type { Outsiders } from '../events/enums';
import { refusal } from '../refusals';
import { sharesWithValue, type Consortium, type Signature } from '../state/consortium';
import { compareWithRule, requireStatutesRule, ruleValue, sharePrice } from '../state/statutes';

/** Counts the member’s paid shares. Shares are billed in charges, and count only once their whole charge is paid. */
export const paidShares = ({ shares, charges }: Consortium, enterprise: EnterpriseId): number => {
  const unpaidCharges = [...charges.values()].filter(
    ({ enterpriseId, open }) => enterpriseId === enterprise && open.minor > 0,
  );
  return Math.max(0, shares.get(enterprise, 0) - sumBy(unpaidCharges, (charge) => charge.shares));
};

export const hasPaid = (consortium: Consortium, enterprise: EnterpriseId): boolean =>
  paidShares(consortium, enterprise) === consortium.shares.get(enterprise);

/** Counts a member's votes. It has one vote for each paid share if the statutes say so, and otherwise one vote. */
export function countVotes(consortium: Consortium, enterprise: EnterpriseId): number {
  const votesGoByShares = ruleValue(requireStatutesRule(consortium, 'VOTES_BY_SHARES')) > 0;
  return votesGoByShares ? paidShares(consortium, enterprise) : 1;
}

/**
 * Lists the founders with their signatures. A signature counts only for the version `signedFrom` or a later one. That
 * version is the last change of the statutes that could be a disadvantage to a founder.
 */
export const listFounders = ({
  signatures,
  signedFrom = 1,
}: Consortium): readonly (readonly [EnterpriseId, Signature])[] =>
  [...signatures].filter(([, signature]) => signature.version >= signedFrom);

/** Returns the refusal if the statutes or the law allow fewer members than this. */
export function memberLimitRefusal(consortium: Consortium, memberCount: number): Refusal | undefined {
  const limit = ruleOn(consortium, 'MOST_MEMBERS');
  return limit && memberCount > ruleValue(limit)
    ? refusal('TOO_MANY_MEMBERS', { most: limit.value, clause: limit.clause })
    : undefined;
}

/** Follows an enterprise's chain of relations to its end. Related enterprises have the same head, and count as one. */
export const findGroupHead = ({ relations }: Pick<Consortium, 'relations'>, id: EnterpriseId): EnterpriseId => {
  const relatedId = relations.get(id)?.relatedId;
  return relatedId === undefined ? id : findGroupHead({ relations }, relatedId);
};

type Holding = readonly [member: EnterpriseId, shares: number];

const countShares = (holdings: readonly Holding[]): number => sumBy(holdings, ([, shares]) => shares);

/**
 * The refusal if related enterprises together, or outsiders of one kind, would hold more shares than allowed. With a
 * `buyer`, only the buyer's group is checked. Outsiders are shareholders that don't use the consortium, such as
 * investors.
 */
export function holdingRefusal(
  consortium: Consortium,
  holdings: Iterable<Holding>,
  buyer?: EnterpriseId,
): Refusal | undefined {
  const allHoldings = [...holdings];
  const outsiderGroups = new Map<Outsiders, Holding[]>();
  for (const holding of allHoldings) {
    const [memberId] = holding;
    const outsiderKind = consortium.relations.get(memberId)?.outsiders;
    if (outsiderKind !== undefined) getOrAdd(outsiderGroups, outsiderKind, () => []).push(holding);
  }
  const relatedGroups = groupBy(allHoldings, ([id]) => findGroupHead(consortium, id));

  function largestGroupRefusal(rule: 'LARGEST_HOLDING' | 'OUTSIDERS_HOLDING', groups: Iterable<readonly Holding[]>) {
    const limit = ruleOn(consortium, rule);
    if (!limit) return undefined;
    const checkedGroups = [...groups].filter((group) => !buyer || group.some(([id]) => id === buyer));
    const largestHolding = Math.max(0, ...checkedGroups.map(countShares));
    const isTooLarge = compareWithRule(largestHolding, countShares(allHoldings), limit) > 0;
    return isTooLarge ? refusal('HOLDING_TOO_LARGE', { most: limit.value, clause: limit.clause }) : undefined;
  }

  return (
    largestGroupRefusal('LARGEST_HOLDING', relatedGroups.values()) ??
    largestGroupRefusal('OUTSIDERS_HOLDING', outsiderGroups.values())
  );
}

/** The refusal if all shares together would cost less than the statutes or the law require. */
export function capitalRefusal(consortium: Consortium, holdings: Iterable<Holding>): Refusal | undefined {
  const leastCapitalRule = ruleOn(consortium, 'LEAST_CAPITAL');
  const capital = sharePrice(consortium).minor * countShares([...holdings]);
  if (!leastCapitalRule) return undefined;
  const leastCapital = calculateRuleAmount(leastCapitalRule, consortium);
  return capital < leastCapital.minor
    ? refusal('CAPITAL_TOO_SMALL', { least: leastCapital, clause: leastCapitalRule.clause })
    : undefined;
}

/**
 * Each member's part of an amount, in proportion to its shares and exact to the minor unit. The id of the decision
 * determines who gets a unit that can't be divided.
 */
export function divideByShares(consortium: Consortium, amount: Money, decisionId: string): ReadonlyMap<string, Money> {
  const parts = [...consortium.shares.keys()].map((id) => ({
    id,
    weight: new Decimal(sharesWithValue(consortium, id)),
  }));
  const partsWithWeight = parts.filter(({ weight }) => !weight.isZero());
  const tieBreak = { action: decisionId, line: 'shares' };
  return partsWithWeight.length === 0 ? new Map() : allocate(amount, partsWithWeight, tieBreak);
}
