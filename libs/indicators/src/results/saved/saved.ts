// The one rule for savings: saved is what the things that members got would have cost alone, less what outsiders
// charged for everything that was used up or lost. Money between members and the association only changes who saved.
//
// So each amount that outsiders charged is in exactly one of four places: a member's `costTogether`, the association's
// `borneByAssociation`, `subsidy`, or `uncompared`. A sale has the opposite signs. Amounts are in minor units.
// `uncompared` is for tax, deposits and things without a "hard baseline", which is a proven price for acting alone.
import type { ResultLine } from '../line';
import { kindOfAction } from '../rows';
import type { StandingFacts } from '../standing-facts';
import { buildAssociationLines, buildGrantLines } from './association';
import { compareBills } from './comparisons';
import { buildFunderLines } from './funders';
import { asAssociationsLoss, buildGivenUpLines } from './given-up';
import { buildOverrunLines } from './overrun';
import { buildRestLines, buildSurplusLines } from './rest-of-bills';
import { restateBills } from './restated-bills';
import { withholdMargin, type StockUse } from './stock';
import { withholdGain, withholdUnsharedCharges } from './withheld-gain';

/**
 * Builds the result lines for the savings of one joint action.
 * @param stockUse for an order round: how its margin is set against the leftovers of other rounds
 * @param version the version of the formula. From 6 on, a campaign's grants are shared to the last cent.
 *   From 7 on, `restateBills` corrects some rare cases of disputes and write-offs, and a campaign's overrun.
 */
export function buildSavings(recorded: StandingFacts, stockUse: StockUse | undefined, version: number): ResultLine[] {
  if (!hasSavings(recorded)) return [];
  const facts = restateBills(recorded, version);
  const comparisons = compareBills(facts, version >= 6);
  const lines = [
    ...comparisons,
    ...buildRestLines(facts, comparisons, version),
    ...buildAssociationLines(facts),
    ...(version >= 7 ? buildOverrunLines(recorded) : []),
    ...buildGrantLines(facts, comparisons, version),
    ...withholdUnsharedCharges(facts),
  ];
  // A thing without a hard baseline is worth at most its cost, so the association's gain on it is no saving.
  const withheld =
    facts.action.kind === 'orderRound'
      ? withholdMargin(facts, stockUse)
      : withholdGain(facts, [...lines, ...asAssociationsLoss(facts)], version);
  const ofMembers = [...buildFunderLines(facts), ...buildSurplusLines(facts, comparisons), ...buildGivenUpLines(facts)];
  return [...lines, ...withheld, ...ofMembers];
}

/** Only the comparisons with baselines, exactly as `buildSavings` uses them. */
export const listComparisons = (recorded: StandingFacts, version: number): ResultLine[] =>
  compareBills(restateBills(recorded, version), version >= 6);

/** Dues and a consortium's own business are overheads. A campaign counts at its end, when it is known who got what. */
function hasSavings(facts: StandingFacts): boolean {
  const kind = kindOfAction(facts.action);
  if (kind === 'CAMPAIGN') return facts.named('happened').length > 0;
  return kind !== null && kind !== 'CONSORTIUM';
}
