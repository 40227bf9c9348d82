// Savings by version 3 of the formula, which statements that were closed under it still show. It counts the
// association's losses and never its gains, and leaves out the wear of machines.
import { sortBy, sumBy } from 'es-toolkit';
import type { ResultLine } from '../line';
import type { StandingFacts } from '../standing-facts';
import { compareBills, findLastUseByBill } from './comparisons';

export const buildSavingsOfVersion3 = (facts: StandingFacts): ResultLine[] => [
  ...compareBills(facts),
  ...buildBurdenLines(facts),
];

/**
 * Builds the lines of the association's burden: what a joint action has cost the association so far, less its fees.
 * Each line is a change of the burden, so a machine's later fees make up for an earlier repair. A repair of 500 and
 * later fees of 200 and 400 give the lines +500, −200 and −300, because the burden never falls below zero.
 */
function buildBurdenLines(facts: StandingFacts): ResultLine[] {
  const lastUses = findLastUseByBill(facts);
  const datedEntries = facts.named('borne').map((costOrFee) => {
    const lastUseOnBill = lastUses.get(costOrFee.action.part);
    return { ...costOrFee, at: lastUseOnBill ?? facts.dateOf(costOrFee) };
  });
  const entries = sortBy(datedEntries, ['at']);
  const lines: ResultLine[] = [];
  // What a dispute took off a prepayment that no bill has used is no burden: the member would get it back anyway.
  const reductionsOfPrepayments = sumBy(facts.named('prepaid'), (prepaid) => facts.unbilledReduction(prepaid));
  let balance = -reductionsOfPrepayments;
  let previousBurden = 0;
  for (const [index, { action, at, minor }] of entries.entries()) {
    balance += minor;
    // Entries of the same moment make one line.
    const isLastOfMoment = entries[index + 1]?.at !== at;
    if (!isLastOfMoment) continue;
    const burden = Math.max(0, balance);
    lines.push({ action, enterprise: null, at, amounts: { borneByAssociation: burden - previousBurden } });
    previousBurden = burden;
  }
  return lines;
}
