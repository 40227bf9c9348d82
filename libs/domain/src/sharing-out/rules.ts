// Calculates the surplus of a joint action, and each party's part of it.
//
// Example: of a surplus of 1,000, a reserve with a share of 20 % gets 200. Interest on members' capital takes another
// 50. The remaining 750 are shared by the agreed method, such as in proportion to what each member paid for use.
//
// The "pool" holds all income and costs of the joint action. A "taking" is what one party paid for one kind of thing,
// such as use. Costs are negative takings. Amounts that are plain numbers are in minor units.
import { sum, uniq } from 'es-toolkit';
import {
  allocate,
  Decimal,
  ifSet,
  latest,
  millisecondsBetween,
  money,
  negateMoney,
  days,
  sumAmounts,
  type EnterpriseId,
  type Instant,
  type Money,
} from '@jointly/kernel';
import { sumTakings, unsharedSurplus, type PoolTaking } from '../accounts/pool';
import type { Part, SharingMethod } from './events';
import { takingsSinceDistribution, type Pool, type Distribution } from './state';

type Figures = Omit<Distribution, 'action' | 'distributionId' | 'proposedBy' | 'undoes'>;

/** What else the result depends on, beside the money of the joint action. */
export interface Circumstances {
  /** The number of ownership shares of each member. */
  readonly shares?: Iterable<[EnterpriseId, number]>;
  /** The part of the losses that the funders bore, in minor units. */
  readonly covered: number;
  readonly now: Instant;
}

/**
 * Calculates how the money is shared, in the agreed order: earlier losses, reserves, interest on capital, and the rest.
 * Rounding loses nothing.
 */
export function computeDistribution(pool: Pool, { shares, covered, now }: Circumstances): Figures {
  const { currency = '', terms } = pool;
  const toMoney = (minor: number): Money => money(minor, currency);
  const sharingMethod = terms.rest;
  const recentTakings = takingsSinceDistribution(pool);
  const received = sumTakings(recentTakings, ['use', 'income']);
  const costs = -sumTakings(recentTakings, ['cost']);
  const wholeSurplus = unsharedSurplus(pool, covered);
  const putAside = fillReserves(pool, wholeSurplus);
  const afterReserves = wholeSurplus - sumAmounts(putAside);
  const interestParts = computeInterest(pool, now, Math.max(0, afterReserves));
  const rest = afterReserves - sumParts(interestParts);
  const weights = agreedWeights(sharingMethod, recentTakings, shares);
  const restParts = allocateByWeight(toMoney(Math.max(0, rest)), weights, pool);
  const keptAmount = sharingMethod === 'KEPT' ? rest : 0;
  const carriedFromEarlierPeriods = wholeSurplus - received + costs;

  const parts: Part[] = [];
  const recipients = uniq([...interestParts.keys(), ...restParts.keys()]).sort();
  for (const enterpriseId of recipients) {
    const interest = interestParts.get(enterpriseId) ?? 0;
    const total = interest + (restParts.get(enterpriseId) ?? 0);
    if (total === 0) continue;
    const weight = weights.get(enterpriseId) ?? 0;
    parts.push({ enterpriseId, weight, interest: toMoney(interest), amount: toMoney(total) });
  }

  return {
    countedAt: now,
    received: toMoney(received),
    spent: toMoney(costs),
    carried: toMoney(carriedFromEarlierPeriods),
    surplus: toMoney(wholeSurplus - keptAmount),
    method: sharingMethod,
    putAside,
    parts,
  };
}

/** Amounts in minor units, or weights, by enterprise. */
type Parts = ReadonlyMap<EnterpriseId, number>;

const sumParts = (parts: Parts): number => sum([...parts.values()]);

function allocateByWeight(total: Money, weights: Parts, { action, distributions }: Pool): Parts {
  if (total.minor <= 0 || weights.size === 0) return new Map();
  const shares = [...weights].map(([id, weight]) => ({ id, weight: new Decimal(weight) }));
  // This decides who gets more if several members have equal claims. It differs for each distribution.
  const tieBreaker = { action: action.id, line: `distribution-${distributions.length + 1}` };
  const parts = allocate(total, shares, tieBreaker);
  return new Map([...parts].map(([id, { minor }]) => [id as EnterpriseId, minor]));
}

/** Each reserve gets its share of the surplus until it is full. */
const fillReserves = ({ terms, putAside, currency = '' }: Pool, surplus: number): Figures['putAside'] =>
  terms.reserves.flatMap(({ reserve, share, upTo }) => {
    // The free reserve has an empty name.
    const balance = putAside.get(reserve ?? '') ?? 0;
    const roomInReserve = upTo ? upTo.minor - balance : Infinity;
    const shareOfSurplus = new Decimal(Math.max(0, surplus)).times(share).floor().toNumber();
    const minor = Math.min(roomInReserve, shareOfSurplus);
    return minor > 0 ? [{ ...ifSet({ reserve }), amount: money(minor, currency) }] : [];
  });

const yearMs = days(365);

/**
 * The yearly interest on paid capital, for the time since the last distribution. If the surplus is too small, all
 * members get proportionally less.
 */
function computeInterest(pool: Pool, now: Instant, availableMinor: number): Parts {
  const { terms, capital, closed, currency = '' } = pool;
  const weights = new Map<EnterpriseId, number>();
  for (const [enterpriseId, balances] of capital) {
    // The member's capital in minor units, multiplied by the years for which it was paid.
    let capitalYears = new Decimal(0);
    for (const [index, { at, minor }] of balances.entries()) {
      // Each balance counts until the next one, but not before the last distribution (`closed.countedAt`).
      const from = latest(at, closed.countedAt ?? at);
      const until = balances[index + 1]?.at ?? now;
      if (until <= from) continue;
      const capitalYearsOfBalance = new Decimal(minor).times(millisecondsBetween(from, until)).div(yearMs);
      capitalYears = capitalYears.plus(capitalYearsOfBalance);
    }
    if (capitalYears.gte(1)) weights.set(enterpriseId, capitalYears.floor().toNumber());
  }
  const agreedInterest = new Decimal(sumParts(weights))
    .times(terms.interest ?? 0)
    .floor()
    .toNumber();
  return allocateByWeight(money(Math.min(availableMinor, agreedInterest), currency), weights, pool);
}

/** The weights by which the rest is shared, as agreed. Members without weight are left out. */
function agreedWeights(method: SharingMethod, takings: readonly PoolTaking[], shares: Circumstances['shares']): Parts {
  const paymentsForUse = takings.filter(({ of, party, minor }) => of === 'use' && party.kind === 'MEMBER' && minor > 0);
  switch (method) {
    case 'USE':
      return new Map(paymentsForUse.map(({ party, minor }) => [party.id as EnterpriseId, minor]));
    case 'EQUAL':
      return new Map(paymentsForUse.map(({ party }) => [party.id as EnterpriseId, 1]));
    case 'SHARES':
      return new Map(shares);
    case 'KEPT':
      return new Map();
  }
}

/** The figures of the distribution that takes an earlier one back. */
export const reverseDistribution = (
  { distributionId, putAside, parts, ...earlier }: Distribution,
  countedAt: Instant,
) => {
  const surplus = negateMoney(earlier.surplus);
  const nothing = money(0, surplus.currency);
  return {
    undoes: distributionId,
    countedAt,
    received: nothing,
    spent: nothing,
    carried: surplus,
    surplus,
    method: earlier.method,
    putAside: putAside.map((reservePart) => ({ ...reservePart, amount: negateMoney(reservePart.amount) })),
    parts: parts.map((part) => ({ ...part, interest: negateMoney(part.interest), amount: negateMoney(part.amount) })),
  };
};
