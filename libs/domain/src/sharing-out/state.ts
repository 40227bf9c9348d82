// The pool of a joint action: all its income and costs, and the distributions of its surplus. A taking is the total
// that one party has paid so far for one kind of thing, such as use or capital.
// `Map` is that of Immutable.js. Its `set` and `update` return a copy. `get` and `update` take a default value second.
import { Map } from 'immutable';
import { omit } from 'es-toolkit';
import { orThrow, type Currency, type EnterpriseId, type Instant } from '@jointly/kernel';
import type { Party, TakingKind } from '../accounts/events';
import type { PoolTaking, PoolTotals } from '../accounts/pool';
import { evolveByType, unchanged } from '../framework/fold-table';
import type { SharingOutEvent, RecordedSharingOutEvent, SharingTerms } from './events';
import type { Absent } from '../framework/existing';

export type Distribution = RecordedSharingOutEvent<'DistributionProposed'>['data'];

export const takingKey = (kind: TakingKind, party: Party): string => `${kind} ${party.id}`;

/** The time of the last distribution, and the amounts at that time. Only later changes belong to the next one. */
interface Closing {
  readonly countedAt?: Instant;
  /** In minor units, by the keys of `Pool.takings`. */
  readonly counted: Map<string, number>;
}

/** All income and costs of one joint action, and how its surplus was shared. */
export interface Pool extends PoolTotals {
  readonly action: Distribution['action'];
  readonly currency?: Currency;
  readonly terms: SharingTerms;
  /** New terms that were agreed after money came in. They apply after the next distribution. */
  readonly next?: SharingTerms;
  /** The history of each member's paid capital, the latest last. */
  readonly capital: Map<EnterpriseId, readonly { readonly at: Instant; readonly minor: number }[]>;
  /** What the last distribution counted. */
  readonly closed: Closing;
  /** The amount in each reserve, in minor units. The free reserve has an empty name. */
  readonly putAside: Map<string, number>;
  /** The distribution that waits for approval. Its `closing` becomes `closed` once it is approved. */
  readonly proposed?: { readonly distribution: Distribution; readonly closing: Closing };
  /** The distributions in effect, the latest last, each with the amounts before it. */
  readonly distributions: readonly { readonly distribution: Distribution; readonly before: Closing }[];
}

export type SharingOutState = Absent | Pool;

/** If nothing else was agreed, all of the surplus is shared in proportion to what each member has paid for use. */
export const defaultTerms: SharingTerms = { reserves: [], rest: 'USE' };

const findOrOpenPool = (state: SharingOutState, action: Pool['action']): Pool =>
  state.status === 'OPEN'
    ? state
    : {
        status: 'OPEN',
        action,
        terms: defaultTerms,
        takings: Map(),
        capital: Map(),
        closed: { counted: Map() },
        distributed: 0,
        putAside: Map(),
        distributions: [],
      };

/** The takings without what the last distribution counted. */
export const takingsSinceDistribution = ({ takings, closed }: Pool): PoolTaking[] =>
  [...takings].map(([key, taking]) => ({ ...taking, minor: taking.minor - closed.counted.get(key, 0) }));

/** Whether money came in since the last distribution. */
const hasEarned = (pool: Pool): boolean =>
  takingsSinceDistribution(pool).some(({ of, minor }) => (of === 'use' || of === 'income') && minor !== 0);

/** How each event changes the pool. An event with `creates` can be the first of the stream, and then opens the pool. */
export const evolvePool = evolveByType<SharingOutState, SharingOutEvent>({
  SharingAgreed: {
    creates: ({ data: { action, ...terms } }, state) => {
      const pool = findOrOpenPool(state, action);
      return hasEarned(pool) ? { ...pool, next: terms } : { ...pool, terms };
    },
  },
  TakingsCounted: { creates: (event, state) => withTaking(findOrOpenPool(state, event.data.action), event) },
  AdvancesReleased: { creates: ({ data: { action } }, state) => ({ ...findOrOpenPool(state, action), isOver: true }) },
  DistributionProposed: (pool, { data: distribution }) => {
    const closing = { countedAt: distribution.countedAt, counted: pool.takings.map(({ minor }) => minor) };
    return { ...pool, proposed: { distribution, closing } };
  },
  DistributionApproved: withApprovedDistribution,
  DistributionRejected: (pool) => omit(pool, ['proposed']),
  // The distribution was counted when it was approved.
  SurplusShared: unchanged,
});

function withTaking(pool: Pool, { data, occurredAt: at }: RecordedSharingOutEvent<'TakingsCounted'>): Pool {
  const { party, of: kind, amount } = data;
  const { minor, currency } = amount;
  const takings = pool.takings.set(takingKey(kind, party), { of: kind, party, minor });
  const isCapitalOfMember = party.kind === 'MEMBER' && kind === 'capital';
  if (!isCapitalOfMember) return { ...pool, currency, takings };
  const enterpriseId = party.id as EnterpriseId;
  const earlierBalances = pool.capital.get(enterpriseId) ?? [];
  const capital = pool.capital.set(enterpriseId, [...earlierBalances, { at, minor }]);
  return { ...pool, currency, takings, capital };
}

function withApprovedDistribution({ proposed, next, ...pool }: Pool): Pool {
  const { distribution, closing } = orThrow(proposed, 'the proposed distribution');
  // If the distribution takes back an earlier one, its amounts are negative.
  const { undoes, surplus } = distribution;
  let { putAside } = pool;
  for (const { reserve = '', amount } of distribution.putAside)
    putAside = putAside.update(reserve, 0, (balance) => balance + amount.minor);
  const updatedPool = { ...pool, terms: next ?? pool.terms, distributed: pool.distributed + surplus.minor, putAside };
  if (undoes === undefined)
    return {
      ...updatedPool,
      closed: closing,
      distributions: [...pool.distributions, { distribution, before: pool.closed }],
    };
  // When the last distribution is taken back, its money counts as not distributed again.
  const undoneEntry = orThrow(pool.distributions.at(-1), 'the distribution that is taken back');
  return { ...updatedPool, closed: undoneEntry.before, distributions: pool.distributions.slice(0, -1) };
}
