// Builds the association's own lines: what a joint action cost it by its books, less what it kept. The amount is
// negative if it kept more. For a joint action in a consortium's book, the consortium takes the association's place.
import { clamp, sortBy, sumBy } from 'es-toolkit';
import { addTo, campaignSales, groupBy, sumMinor, type Instant } from '@jointly/kernel';
import type { ResultLine } from '../line';
import { placeKey, type StandingFacts } from '../standing-facts';
import { findLastUseByBill, scale } from './comparisons';
import { listHardPlaces } from './rest-of-bills';

export const ownLine = ({ action }: StandingFacts, at: Instant, amounts: ResultLine['amounts']): ResultLine => ({
  action,
  enterprise: null,
  at,
  amounts,
});

/** Takes a gain out of the savings, and lowers the worth of the uncompared things to their cost. */
export const withheldLine = (facts: StandingFacts, at: Instant, minor: number): ResultLine =>
  ownLine(facts, at, { borneByAssociation: minor, uncounted: minor, uncompared: -minor });

/** Builds one line for each moment. A fee has the date of what members paid it for. */
export function buildAssociationLines(facts: StandingFacts): ResultLine[] {
  const billDates = findLastUseByBill(facts);
  const costByTime = new Map<Instant, number>();
  // A monthly charge counts with its use, and not with the invoice that posts it.
  for (const charge of facts.named('accrued')) {
    const { invoice, minor, rent } = charge;
    const usedAt = facts.dateOf(charge);
    addTo(costByTime, usedAt, rent - minor);
    if (!invoice) continue;
    const invoicedAt = billDates.get(invoice) ?? usedAt;
    billDates.set(invoice, invoicedAt);
    addTo(costByTime, invoicedAt, minor - rent);
  }
  for (const cost of facts.named('borne'))
    if (!cost.isFinancing) addTo(costByTime, billDates.get(cost.action.part) ?? facts.dateOf(cost), cost.minor);
  for (const { at, minor, isGranted } of facts.named('worn')) if (!isGranted) addTo(costByTime, at, minor);
  // What a dispute took off a prepayment that no bill has used is no cost: the member would get it back anyway.
  const [firstAt] = costByTime.keys();
  const unbilledReductions = sumBy(facts.named('prepaid'), (prepaid) => facts.unbilledReduction(prepaid));
  if (firstAt) addTo(costByTime, firstAt, -unbilledReductions);
  return [...costByTime].map(([at, borneByAssociation]) => ownLine(facts, at, { borneByAssociation }));
}

/**
 * Builds the lines for grants that are in no member's `subsidy`. They are no saving either. The granted wear of a
 * machine is not shared among its users, since each share would reveal how much the others use it.
 */
export function buildGrantLines(facts: StandingFacts, comparisons: readonly ResultLine[]): ResultLine[] {
  const grantLine = (at: Instant, minor: number) => ownLine(facts, at, { borneByAssociation: minor, uncounted: minor });
  const [pool] = facts.named('pooled');
  const [end] = facts.named('happened');
  if (!pool || !end)
    return facts.named('worn').flatMap(({ at, minor, isGranted }) => (isGranted ? grantLine(at, minor) : []));

  const granted = sumMinor(facts.named('granted'));
  const spentGrants = pool.isCancelled ? 0 : clamp(granted, 0, pool.spent);
  const forCompared = pool.baselines.length > 0 ? scale(spentGrants, pool.compared, pool.spent) : 0;
  const uncompared = spentGrants - forCompared;
  const subsidy = sumBy(comparisons, ({ amounts }) => amounts.subsidy ?? 0);
  return [ownLine(facts, end.at, { uncompared }), grantLine(end.at, granted - uncompared - subsidy)];
}

/** What a moment adds to the association's gain, and to the bills for things with and without a hard baseline. */
interface Change {
  readonly at: Instant;
  readonly gain?: number;
  readonly compared?: number;
  readonly uncompared?: number;
}

function listChanges(facts: StandingFacts, lines: readonly ResultLine[]): Change[] {
  const hardPlaces = listHardPlaces(lines);
  const uses = facts.named('compared').filter(({ baselines }) => baselines[0]?.basis !== campaignSales);
  return [
    // What members pay for nothing, such as a fee for staying away, is no gain on any thing.
    ...lines.map(({ at, comparison, amounts: { borneByAssociation = 0, costTogether = 0 } }) => ({
      at,
      gain: -borneByAssociation - (comparison ? 0 : costTogether),
    })),
    // Leftovers are recovered by later sales, and must not be recovered here too.
    ...facts.named('stock').map((stock) => ({ at: facts.dateOf(stock), gain: stock.leftovers })),
    ...uses.map((use) => ({
      at: facts.dateOf(use),
      [hardPlaces.has(placeKey(use)) ? 'compared' : 'uncompared']: Math.abs(use.compared),
    })),
    ...facts
      .named('happened')
      .flatMap(({ at }) =>
        facts.named('pooled').map(({ spent, compared }) => ({ at, compared, uncompared: spent - compared })),
      ),
  ];
}

/**
 * Withholds the share of the association's gain so far that comes from things without a hard baseline. If uses without
 * a hire rate pay 400 and the machine costs 80, then 320 are withheld. A later repair of 100 releases 100 of them.
 */
export function withholdGain(facts: StandingFacts, lines: readonly ResultLine[]): ResultLine[] {
  const total = { gain: 0, compared: 0, uncompared: 0 };
  const changesByTime = groupBy(sortBy(listChanges(facts, lines), ['at']), ({ at }) => at);
  let withheldBefore = 0;
  return [...changesByTime].map(([at, changes]) => {
    for (const name of ['gain', 'compared', 'uncompared'] as const)
      total[name] += sumBy(changes, (change) => change[name] ?? 0);
    const share = scale(Math.max(0, total.gain), total.uncompared, total.compared + total.uncompared);
    // A machine can also gain from outsiders, when it is sold.
    const withheld = facts.action.kind === 'sharedAsset' ? Math.min(share, total.uncompared) : share;
    const line = withheldLine(facts, at, withheld - withheldBefore);
    withheldBefore = withheld;
    return line;
  });
}
