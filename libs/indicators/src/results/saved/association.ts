// Builds the association's own lines: what a joint action cost it by its books, less what it kept. The amount is
// negative if it kept more. For a joint action in a consortium's book, the consortium takes the association's place.
//
// A line has amounts that count in the results at one time. A "hard baseline" is a proven price for acting alone.
// `uncompared` is the worth of things without one, and `uncounted` is income that is no saving. The lines follow from
// these facts, in minor units:
// - `borne`: a cost or, if negative, a fee. With `isFinancing`, only capital or a loan changed.
// - `accrued`: a charge for using a machine, which a monthly invoice posts. The machine's owner gets `rent` of it.
// - `worn`: a machine's depreciation. With `isGranted`, a grant or a gift paid for it.
// - `pooled`: what a campaign spent of its members' contributions and its grants.
// `facts.dateOf` gives the member's last delivery or use, or else when the action happened, or else the fact's time.
import { clamp, sumBy } from 'es-toolkit';
import { addTo, sumMinor, type Instant } from '@jointly/kernel';
import { isRecorded } from '../../scope';
import type { ResultLine } from '../line';
import type { StandingFacts } from '../standing-facts';
import { findLastUseByBill, listSubsidies, scale } from './comparisons';
import { sumUncomparedSpending } from './rest-of-bills';

export const ownLine = ({ action }: StandingFacts, at: Instant, amounts: ResultLine['amounts']): ResultLine => ({
  action,
  enterprise: null,
  at,
  amounts,
});

/** Builds one line for each moment. A fee has the date of what members paid it for. */
export function buildAssociationLines(facts: StandingFacts): ResultLine[] {
  const billDates = findLastUseByBill(facts);
  const costByTime = new Map<Instant, number>();
  // A monthly charge counts with its use. Its invoice states the same income as `borne`, so it is taken out there.
  for (const charge of facts.named('accrued')) {
    const { invoice, minor, rent, tax = 0 } = charge;
    const usedAt = facts.dateOf(charge);
    addTo(costByTime, usedAt, rent + tax - minor);
    if (!invoice) continue;
    const invoicedAt = billDates.get(invoice) ?? usedAt;
    billDates.set(invoice, invoicedAt);
    addTo(costByTime, invoicedAt, minor - rent - tax);
  }
  // Without a delivery, the costs of buying count with the first of them. So entering an invoice again moves none.
  const isBuying = facts.action.kind === 'bulkPurchase' || facts.action.kind === 'orderRound';
  const [firstCost] = isBuying ? facts.named('borne') : [];
  // The tax that mediators take off a machine's bill counts with that bill. Its id is made from that of the reduction.
  const reductions = facts.action.kind === 'sharedAsset' ? facts.named('disputed') : [];
  const billsByTaxId = new Map(reductions.map(({ id, action }) => [`${id}_tax`, action.part]));
  for (const cost of facts.named('borne')) {
    const billedAt = billDates.get(cost.action.part ?? billsByTaxId.get(cost.id));
    if (!cost.isFinancing) addTo(costByTime, billedAt ?? facts.dateOf(firstCost ?? cost), cost.minor);
  }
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
export function buildGrantLines(
  facts: StandingFacts,
  comparisons: readonly ResultLine[],
  version: number,
): ResultLine[] {
  const grantLine = (at: Instant, minor: number) => ownLine(facts, at, { borneByAssociation: minor, uncounted: minor });
  const [end] = facts.named('happened');
  const subsidy = sumBy(comparisons, ({ amounts }) => amounts.subsidy ?? 0);
  const grants = isRecorded(facts.action) ? sumGrantsOfRecord(facts, subsidy, version) : sumGrantsOfPool(facts);
  if (!grants || !end)
    return facts.named('worn').flatMap(({ at, minor, isGranted }) => (isGranted ? grantLine(at, minor) : []));

  const { granted, uncompared } = grants;
  return [ownLine(facts, end.at, { uncompared }), grantLine(end.at, granted - uncompared - subsidy)];
}

/** Returns a campaign's grants, and the part of them that paid for things without a hard baseline. */
function sumGrantsOfPool(facts: StandingFacts) {
  const [pool] = facts.named('pooled');
  if (!pool) return undefined;
  const granted = sumMinor(facts.named('granted'));
  const { spent, tax = 0 } = pool;
  // Grants pay for the net cost first. If 1,200 were spent with 200 of tax, a grant of 1,100 pays 100 of the tax.
  const netGrants = clamp(granted, 0, spent - tax);
  const grantedTax = clamp(granted, 0, spent) - netGrants;
  return { granted, uncompared: grantedTax + scale(netGrants, sumUncomparedSpending(pool) - tax, spent - tax) };
}

function sumGrantsOfRecord(facts: StandingFacts, comparedSubsidy: number, version: number) {
  const subsidies = listSubsidies(facts);
  const uncompared = sumBy(subsidies, ({ received }) => received) - comparedSubsidy;
  // Up to version 5, a grant that was written off counted as a grant and as a loss.
  const writtenOff = version < 6 ? 0 : -sumMinor(facts.named('granted'));
  return { granted: sumBy(subsidies, ({ subsidy }) => subsidy) - writtenOff, uncompared };
}
