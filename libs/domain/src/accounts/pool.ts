// A pool adds up the income and costs of one joint action over all accounts. sharing-out/ keeps its stream. Accounts
// and fundings read only its totals.
import { sumBy } from 'es-toolkit';
import type { Map } from 'immutable';
import type { Absent } from '../framework/existing';
import type { Party, TakingKind } from './events';

/** What a party has paid in total for one kind of item, in minor units. Negative if it is owed. */
export interface PoolTaking {
  readonly of: TakingKind;
  readonly party: Party;
  readonly minor: number;
}

export interface PoolTotals {
  readonly status: 'OPEN';
  /** What each party has paid, by `takingKey`. */
  readonly takings: Map<string, PoolTaking>;
  /** The sum of all distributions in minor units. */
  readonly distributed: number;
  /** Set after the joint action has ended, when advances are no longer tied to it. */
  readonly isOver?: true;
}

export type PoolTotalsState = Absent | PoolTotals;

/** What the joint action has received of these kinds, in minor units. Costs are negative. */
export const sumTakings = (takings: Iterable<PoolTaking>, kinds: readonly TakingKind[]): number =>
  sumBy([...takings], ({ of, minor }) => (kinds.includes(of) ? minor : 0));

/**
 * What the joint action has earned in total and not shared yet. Negative if it made a loss.
 * @param covered the part of the losses that the funders bore
 * @param costs `cost` counts costs as soon as they are owed, and `spent` only once they are paid or written off
 */
export const unsharedSurplus = (pool: PoolTotals, covered: number, costs: 'cost' | 'spent' = 'cost'): number =>
  sumTakings(pool.takings.values(), ['use', 'income', costs]) + covered - pool.distributed;

/** Advances and waivers are released when their joint action is over. */
export const endsWithAction = (kind: TakingKind): boolean => kind === 'advance' || kind === 'waiver';

/** Whether the end of the joint action would release an advance or a waiver. */
export const hasSomethingToRelease = (pool: PoolTotalsState): boolean =>
  pool.status === 'OPEN' && pool.takings.some(({ of: kind, minor }) => endsWithAction(kind) && minor !== 0);
