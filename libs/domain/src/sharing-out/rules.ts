// Calculates the surplus of a joint action, and each party's part of it.
import { allocate, Decimal, latest, money, type EnterpriseId, type Instant, type Money } from '@jointly/kernel';
import type { TakingKind } from '../accounts/events';
import type { Part, RecordedSharingOutEvent } from './events';
import type { Pool, Taking } from './state';

type Distribution = RecordedSharingOutEvent<'DistributionProposed'>['data'];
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
 * What the joint action received of these kinds, in minor units: since the last distribution, or since its beginning if
 * `inTotal` is set. Costs are negative.
 */
const receivedBy = ({ takings, closed }: Pool, kinds: readonly TakingKind[], inTotal = false): number =>
  takings.reduce((sum, { of, minor }, key) => {
    const countedBefore = inTotal ? 0 : closed.counted.get(key, 0);
    return kinds.includes(of) ? sum + minor - countedBefore : sum;
  }, 0);

/**
 * What the joint action has earned in total and not shared yet. Negative if it made a loss.
 * @param covered the part of the losses that the funders bore
 * @param costs `cost` counts costs as soon as they are owed, and `spent` only once they are paid or written off
 */
export const surplusOf = (pool: Pool, covered: number, costs: 'cost' | 'spent' = 'cost'): number =>
  receivedBy(pool, ['use', 'income', costs], true) + covered - pool.distributed;

/**
 * How the money is shared, in the agreed order: earlier losses, reserves, interest on capital, and the rest. The parts
 * add up to the surplus exactly.
 */
export function distributionOf(pool: Pool, { shares, covered, now }: Circumstances): Figures {
  const { currency = '', terms } = pool;
  const amountOf = (minor: number): Money => money(minor, currency);
  const [received, costs] = [receivedBy(pool, ['use', 'income']), -receivedBy(pool, ['cost'])];
  const whole = surplusOf(pool, covered);
  const putAside = reservesOf(pool, whole);
  const afterReserves = whole - putAside.reduce((sum, { amount }) => sum + amount.minor, 0);
  const interestParts = interestOf(pool, now, Math.max(0, afterReserves));
  const rest = afterReserves - sumOf(interestParts);
  const weights = weightsOf(pool, shares);
  const restParts = allocated(amountOf(Math.max(0, rest)), weights, pool);
  const keptAmount = terms.rest === 'KEPT' ? rest : 0;
  return {
    countedAt: now,
    received: amountOf(received),
    spent: amountOf(costs),
    carried: amountOf(whole - received + costs),
    surplus: amountOf(whole - keptAmount),
    method: terms.rest,
    putAside,
    parts: [...new Set([...interestParts.keys(), ...restParts.keys()])].sort().flatMap((enterpriseId): Part[] => {
      const interest = interestParts.get(enterpriseId) ?? 0;
      const total = interest + (restParts.get(enterpriseId) ?? 0);
      const amounts = { interest: amountOf(interest), amount: amountOf(total) };
      return total === 0 ? [] : [{ enterpriseId, weight: weights.get(enterpriseId) ?? 0, ...amounts }];
    }),
  };
}

/** Amounts in minor units, or weights, by enterprise. */
type Parts = ReadonlyMap<EnterpriseId, number>;

const sumOf = (parts: Parts): number => [...parts.values()].reduce((sum, minor) => sum + minor, 0);

function allocated(total: Money, weights: Parts, { action, distributions }: Pool): Parts {
  if (total.minor <= 0 || weights.size === 0) return new Map();
  const shares = [...weights].map(([id, weight]) => ({ id, weight: new Decimal(weight) }));
  // The last argument decides who gets more if several members have equal claims. It differs for each distribution.
  const parts = allocate(total, shares, { action: action.id, line: `distribution-${distributions.length + 1}` });
  return new Map([...parts].map(([id, { minor }]) => [id as EnterpriseId, minor]));
}

/** Each reserve gets its share of the surplus until it is full. */
const reservesOf = ({ terms, putAside, currency = '' }: Pool, surplus: number): Figures['putAside'] =>
  terms.reserves.flatMap(({ reserve, share, upTo }) => {
    // The free reserve has an empty name.
    const room = upTo ? upTo.minor - putAside.get(reserve ?? '', 0) : Infinity;
    const minor = Math.min(room, new Decimal(Math.max(0, surplus)).times(share).floor().toNumber());
    return minor > 0 ? [{ ...(reserve !== undefined && { reserve }), amount: money(minor, currency) }] : [];
  });

const yearMs = 365 * 86_400_000;

/**
 * The yearly interest on paid capital, for the time since the last distribution. If the surplus is too small, all
 * members get proportionally less.
 */
function interestOf(pool: Pool, now: Instant, available: number): Parts {
  const { terms, capital, closed, currency = '' } = pool;
  const weights = new Map<EnterpriseId, number>();
  for (const [enterpriseId, balances] of capital) {
    // The member's capital in minor units, multiplied by the years for which it was paid.
    const capitalYears = balances.reduce((sum, { at, minor }, index) => {
      const from = latest(at, closed.countedAt ?? at);
      const until = balances[index + 1]?.at ?? now;
      return until > from ? sum.plus(new Decimal(minor).times(Date.parse(until) - Date.parse(from)).div(yearMs)) : sum;
    }, new Decimal(0));
    if (capitalYears.gte(1)) weights.set(enterpriseId, capitalYears.floor().toNumber());
  }
  const agreedInterest = new Decimal(sumOf(weights))
    .times(terms.interest ?? 0)
    .floor()
    .toNumber();
  return allocated(money(Math.min(available, agreedInterest), currency), weights, pool);
}

/** The weights by which the rest is shared, as agreed. Members without weight are left out. */
function weightsOf({ terms, takings, closed }: Pool, shares: Circumstances['shares'] = []): Parts {
  const users = takings.toArray().flatMap(([key, { of, party, minor }]: [string, Taking]): [EnterpriseId, number][] => {
    const paid = minor - closed.counted.get(key, 0);
    return of === 'use' && party.kind === 'MEMBER' && paid > 0 ? [[party.id as EnterpriseId, paid]] : [];
  });
  switch (terms.rest) {
    case 'USE':
      return new Map(users);
    case 'EQUAL':
      return new Map(users.map(([id]) => [id, 1]));
    case 'SHARES':
      return new Map(shares);
    case 'KEPT':
      return new Map();
  }
}

const opposite = ({ minor, currency }: Money): Money => money(-minor, currency);

/** The event that reverses a distribution. */
export const takenBack = ({ distributionId, putAside, parts, ...earlier }: Distribution, countedAt: Instant) => {
  const surplus = opposite(earlier.surplus);
  const nothing = money(0, surplus.currency);
  return {
    undoes: distributionId,
    countedAt,
    received: nothing,
    spent: nothing,
    carried: surplus,
    surplus,
    method: earlier.method,
    putAside: putAside.map((one) => ({ ...one, amount: opposite(one.amount) })),
    parts: parts.map((part) => ({ ...part, interest: opposite(part.interest), amount: opposite(part.amount) })),
  };
};
