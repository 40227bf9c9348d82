// A saving needs a "hard baseline", which is a proven price for acting alone. If the association bills a thing without
// one above its cost, that gain proves no saving, and is withheld from the savings. If uses without a hire rate pay 400
// and the machine costs 80, then 320 are withheld. A later repair of 100 releases 100 of them.
import { sortBy, sumBy } from 'es-toolkit';
import { groupBy, sumMinor, type Instant } from '@jointly/kernel';
import type { ResultLine } from '../line';
import { kindOfAction } from '../rows';
import { placeKey, type StandingFacts } from '../standing-facts';
import { ownLine } from './association';
import { listLostTax, listPaidUses, scale } from './comparisons';
import { listHardPlaces, sumUncomparedSpending } from './rest-of-bills';

/** Takes a gain out of the savings, and lowers the worth of the uncompared things to their cost. */
export const withheldLine = (facts: StandingFacts, at: Instant, minor: number): ResultLine =>
  ownLine(facts, at, { borneByAssociation: minor, uncounted: minor, uncompared: -minor });

/** What the association charges a sale is no gain until the members bear it. */
export function withholdUnsharedCharges(facts: StandingFacts): ResultLine[] {
  const chargesByTime = groupBy(facts.named('charged'), (charge) => facts.dateOf(charge));
  return [...chargesByTime]
    .filter(([, charges]) => sumMinor(charges) !== 0)
    .map(([at, charges]) => withheldLine(facts, at, sumMinor(charges)));
}

/**
 * `cost` is what outsiders charged, and `billed` what all things were billed. Of the things without a hard baseline,
 * `received` is the bill for those that are not lost, and `paid` is what members pay in the end.
 */
const amountNames = ['cost', 'billed', 'received', 'paid'] as const;
type Amounts = Record<(typeof amountNames)[number], number>;
type Change = Partial<Amounts> & { readonly at: Instant };

/**
 * Lists what members were billed. A campaign (`pooled`) counts as one bill at its end, without spending that was lost.
 */
function listBills(facts: StandingFacts, lines: readonly ResultLine[]): Change[] {
  const [pool] = facts.named('pooled');
  const [end] = facts.named('happened');
  if (pool && end) {
    const uncompared = sumUncomparedSpending(pool);
    return [
      {
        at: end.at,
        cost: pool.spent - pool.lost,
        billed: pool.spent - pool.lost,
        received: uncompared,
        paid: uncompared,
      },
    ];
  }
  const hardPlaces = listHardPlaces(lines);
  return listPaidUses(facts).map(({ at, billed, received, paid, action, enterprise }) => ({
    at,
    cost: paid,
    billed,
    ...(!hardPlaces.has(placeKey({ action, enterprise })) && { received, paid }),
  }));
}

/**
 * Lists the tax that is included in the bills for a machine's uses. It is treated like a thing without a baseline: if
 * members pay more tax than suppliers charged the association, the difference is no saving.
 */
const listTaxInTariff = (facts: StandingFacts): Change[] =>
  listPaidUses(facts).flatMap((use) => {
    const tax = sumBy(facts.about(use, 'compared'), ({ bill, compared, owedTax = 0 }) => bill - owedTax - compared);
    if (tax === 0) return [];
    const paid = scale(tax, use.paid, use.billed);
    return { at: use.at, cost: paid, billed: tax, received: scale(tax, use.received, use.billed), paid };
  });

/** Lists all changes of the four amounts. `cost` is added up from what members pay and what the association bears. */
function listChanges(facts: StandingFacts, lines: readonly ResultLine[], version: number): Change[] {
  const lostTax = version >= 6 && kindOfAction(facts.action) === 'BULK_PURCHASE' ? listLostTax(facts) : [];
  const isFee = ({ action, comparison }: ResultLine) => action.kind === 'sharedAsset' && !comparison;
  return [
    ...listBills(facts, lines),
    ...(facts.action.kind === 'sharedAsset' ? listTaxInTariff(facts) : []),
    ...lines.map(({ at, amounts }) => ({ at, cost: amounts.borneByAssociation ?? 0 })),
    // A fee for staying away lowers what the association bears, but makes nothing cheaper.
    ...lines.filter(isFee).map(({ at, amounts }) => ({ at, cost: amounts.costTogether ?? 0 })),
    // The tax on a bill that was written off makes no other member's goods dearer.
    ...lostTax.map(({ at, minor }) => ({ at, cost: -minor })),
    // Leftovers are recovered by later sales, and must not be recovered here too.
    ...facts.named('stock').map((stock) => ({ at: facts.dateOf(stock), cost: -stock.leftovers })),
  ];
}

/**
 * Builds the changes of the withheld amount over time. Things share the cost so far by their bills, so the withheld
 * amount is paid - cost × received / billed. `version` is that of the results' formula.
 */
export function withholdGain(facts: StandingFacts, lines: readonly ResultLine[], version: number): ResultLine[] {
  const total: Amounts = { cost: 0, billed: 0, received: 0, paid: 0 };
  const changesByTime = groupBy(sortBy(listChanges(facts, lines, version), ['at']), ({ at }) => at);
  let withheldBefore = 0;
  return [...changesByTime].map(([at, changes]) => {
    for (const name of amountNames) total[name] += sumBy(changes, (change) => change[name] ?? 0);
    // If a machine is sold for more than it has cost, that gain comes from outsiders.
    const cost = facts.action.kind === 'sharedAsset' ? Math.max(0, total.cost) : total.cost;
    const withheld = Math.max(0, total.paid - scale(cost, total.received, total.billed));
    const line = withheldLine(facts, at, withheld - withheldBefore);
    withheldBefore = withheld;
    return line;
  });
}
