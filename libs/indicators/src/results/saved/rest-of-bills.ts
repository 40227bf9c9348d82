// Accounts for what members pay beyond the things that are compared with a hard baseline. Mostly they get something
// for it, such as other goods or a deposit, or it is tax. Then it is `uncompared`. Otherwise it is their loss.
//
// A hard baseline is a proven price for acting alone. If a bill of 130 has 100 for goods with such a price, 20 of tax
// and a deposit of 10, its rest is 30. A "place" is a member with a part of the joint action, such as one booking.
// `locateBill` gives the place of a use's monthly invoice, or else that of the use. `scale(amount, part, whole)` is
// amount × part / whole, or the full amount if `whole` is 0.
import { sumBy } from 'es-toolkit';
import { getOrAdd, groupBy, ifSet, type Instant } from '@jointly/kernel';
import type { ResultLine } from '../line';
import { kindOfAction } from '../rows';
import { placeKey, type FactNamed, type StandingFacts } from '../standing-facts';
import { findLastUseByBill, locateBill, scale, type BillPlace } from './comparisons';

/** What is left of one member's bill, in minor units. */
interface Rest extends BillPlace {
  readonly at: Instant;
  minor: number;
  /** The uses of a machine that it has, if it is a monthly invoice. */
  readonly monthlyUses: BillPlace[];
}

/** Lists the places of the purchases, sales and uses that have a hard baseline, by `placeKey`. */
export const listHardPlaces = (lines: readonly ResultLine[]): Set<string> =>
  new Set(
    lines.flatMap(({ enterprise, action, amounts }) =>
      enterprise && (amounts.costAlone ?? amounts.incomeAlone) !== undefined ? placeKey({ enterprise, action }) : [],
    ),
  );

/** A member that lets its machine is its supplier, so its rent is no part of its bills. */
const isOnBill = ({ heading, action }: FactNamed<'item'>): boolean =>
  heading === 'billed' || (heading === 'earned' && kindOfAction(action) === 'JOINT_SALE');

/**
 * Adds up each bill, and takes off what the comparisons cover and what is only prepaid. A bill consists of the `item`s
 * on the member's account less their write-offs (`lost`), of amounts that were settled outside the books, and of
 * charges for a monthly invoice (`accrued`).
 */
function listRests(facts: StandingFacts, comparisons: readonly ResultLine[]): Rest[] {
  const rests = new Map<string, Rest>();
  const restAt = ({ enterprise, action: { part } }: BillPlace, at: Instant): Rest => {
    // The fundings of a campaign all pay for the same things.
    const place = { enterprise, action: facts.action.kind === 'campaign' ? {} : { part } };
    return getOrAdd(rests, placeKey(place), () => ({ ...place, at, minor: 0, monthlyUses: [] }));
  };
  for (const item of facts.named('item').filter(isOnBill)) restAt(item, item.at).minor += item.minor - item.lost;
  for (const use of facts.named('compared')) if (use.isSettledOutside) restAt(use, use.at).minor += use.bill;
  // A monthly charge counts with its use, and not with the invoice that posts it.
  for (const charge of facts.named('accrued')) {
    const { enterprise, invoice, minor, tax = 0, at } = charge;
    // The association owes no tax before the invoice.
    restAt(locateBill(facts, charge), at).minor += invoice ? minor : minor - tax;
    if (!invoice) continue;
    const ofInvoice = restAt({ enterprise, action: { part: invoice } }, at);
    ofInvoice.minor -= minor;
    ofInvoice.monthlyUses.push(charge);
  }
  for (const { enterprise, action, at, amounts } of comparisons) {
    const { costTogether = 0, incomeTogether = 0 } = amounts;
    if (enterprise) restAt(locateBill(facts, { enterprise, action }), at).minor -= costTogether - incomeTogether;
  }
  for (const prepaid of facts.named('prepaid')) {
    const rest = rests.get(placeKey(prepaid));
    if (rest) rest.minor -= prepaid.minor - facts.unbilledReduction(prepaid);
  }
  return [...rests.values()].filter(({ minor }) => minor !== 0);
}

/** Whether the member got nothing for the rest of its bill, as with a fee for staying away. */
function isLoss(facts: StandingFacts, rest: Rest, hardPlaces: ReadonlySet<string>): boolean {
  const isWhollyCompared = (use: BillPlace) =>
    hardPlaces.has(placeKey(use)) && facts.about(use, 'compared').every(({ bill, compared }) => bill === compared);
  // Only odd cents are left of a monthly invoice whose uses are all compared, and include no tax.
  if (rest.monthlyUses.length > 0) return rest.monthlyUses.every(isWhollyCompared);
  const { kind } = facts.action;
  const gotNothing = facts.about(rest, 'tookPart').every(({ times }) => times.length === 0);
  const isBilledPurchase = kind === 'bulkPurchase' && facts.about(rest, 'compared').length > 0;
  return gotNothing && (isBilledPurchase || kind === 'sharedAsset');
}

/** What a campaign spent on things that members got, and that have no price alone. */
export const sumUncomparedSpending = ({ spent, lost, compared, baselines }: FactNamed<'pooled'>): number =>
  spent - lost - (baselines.length > 0 ? compared : 0);

/** In a campaign (`pooled`), the rest is lost in proportion to the spending for which nobody got anything. */
function calculateLoss(facts: StandingFacts, rest: Rest, hardPlaces: ReadonlySet<string>): number {
  const [pool] = facts.named('pooled');
  if (!pool) return isLoss(facts, rest, hardPlaces) ? rest.minor : 0;
  return scale(rest.minor, pool.lost, pool.lost + sumUncomparedSpending(pool));
}

/** From version 7 on, the rest of a further invoice for a use counts on the day of the use's first invoice. */
export function buildRestLines(
  facts: StandingFacts,
  comparisons: readonly ResultLine[],
  version: number,
): ResultLine[] {
  const hardPlaces = listHardPlaces(comparisons);
  const lastUses = findLastUseByBill(facts);
  return listRests(facts, comparisons).map((rest) => {
    const loss = calculateLoss(facts, rest, hardPlaces);
    const [use] = version >= 7 ? rest.monthlyUses : [];
    const dayOfFirstInvoice = use && lastUses.get(locateBill(facts, use).action.part);
    return {
      action: { ...facts.action, ...ifSet({ part: rest.action.part }) },
      enterprise: rest.enterprise,
      at: lastUses.get(rest.action.part) ?? dayOfFirstInvoice ?? facts.dateOf(rest),
      amounts: { costTogether: loss, uncompared: rest.minor - loss },
    };
  });
}

/**
 * Builds the lines by which a machine's surplus returns savings from the association to members. If none of a member's
 * uses is compared, the association's gain on them was no saving. Then its return is none either. Nor is returned tax.
 */
export function buildSurplusLines(facts: StandingFacts, comparisons: readonly ResultLine[]): ResultLine[] {
  const shares = facts.named('item').filter(({ heading }) => heading === 'dividends');
  const usesByMember = groupBy(facts.named('compared'), ({ enterprise }) => enterprise);
  const savers = new Set(comparisons.filter(({ amounts }) => amounts.costAlone).map(({ enterprise }) => enterprise));
  return shares.flatMap(({ action, enterprise, at, minor, lost }) => {
    const returned = lost - minor;
    const uses = usesByMember.get(enterprise) ?? [];
    const income = sumBy(uses, ({ bill, owedTax = 0 }) => bill - owedTax);
    const isSaving = savers.has(enterprise) || uses.length === 0;
    // If the member's uses were billed at 120 and passed on 20 of tax, a returned surplus of 12 is a saving of 10.
    const saved = isSaving
      ? scale(
          returned,
          sumBy(uses, ({ compared }) => compared),
          income,
        )
      : 0;
    const rest = returned - saved;
    return [
      { action, enterprise, at, amounts: { costTogether: 0 - saved, uncompared: 0 - rest } },
      { action, enterprise: null, at, amounts: { borneByAssociation: saved, uncompared: rest, uncounted: 0 - rest } },
    ];
  });
}
