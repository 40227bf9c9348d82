// The association bears what a campaign spends beyond its contributions and grants (`uncovered`). That overrun must not
// change what the group saves. A saving is measured only for things with a "price alone", which is what members would
// have paid by themselves.
//
// Example: stands cost 300, a van without a price alone costs 130, and members pay 400. The association's 30 are
// counted towards the van, so that the stands still cost the members 300, as they would if the members paid all 430.
import type { ResultLine } from '../line';
import type { FactNamed, StandingFacts } from '../standing-facts';
import { ownLine } from './association';
import { sumUncomparedSpending } from './rest-of-bills';

type Spending = Pick<FactNamed<'pooled'>, 'spent' | 'tax' | 'uncovered'>;

/**
 * Takes what the association paid for things without a price alone, and then for tax, out of a campaign's spending.
 * @param uncompared what these things and all tax cost
 */
export function takeOutOverrun(pool: Spending, uncompared: number): { spent: number; tax: number } {
  const overrun = Math.min(pool.uncovered ?? 0, uncompared);
  return { spent: pool.spent - overrun, tax: Math.min(pool.tax ?? 0, uncompared - overrun) };
}

/** Returns the campaign's fact `pooled`, which states its spending, without the overrun. */
export const restateOverrun = (facts: StandingFacts): FactNamed<'pooled'>[] =>
  facts
    .named('pooled')
    .flatMap((pool) => (pool.uncovered ? { ...pool, ...takeOutOverrun(pool, sumUncomparedSpending(pool)) } : []));

/** What `restateOverrun` took out is no loss of the association, since members got something for it. */
export function buildOverrunLines(recorded: StandingFacts): ResultLine[] {
  const [pool] = recorded.named('pooled');
  const [end] = recorded.named('happened');
  if (!pool?.uncovered || !end) return [];
  const overrun = pool.spent - takeOutOverrun(pool, sumUncomparedSpending(pool)).spent;
  return [ownLine(recorded, end.at, { borneByAssociation: 0 - overrun, uncompared: overrun })];
}
