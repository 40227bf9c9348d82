// The association bears what a campaign spends beyond its contributions and grants. That must not change what the group
// saves. Say that stands cost 300 and a van without a price alone 130, and members pay 400. The association's 30 then
// pay for the van, so that the stands cost 300, as they would if the members paid 430.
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
