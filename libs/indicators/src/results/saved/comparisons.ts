// Calculates what each member saved: the lowest hard baseline, less what its own bill asks for the compared things.
// A baseline is what these things would have cost alone, and it is hard if it has independent proof. With hard
// baselines of 1,200 and 1,100 and a bill of 1,000, the saving is 100. All amounts are in minor units.
// Version 3 of the formula uses this file too, so a change here would change closed statements.
//
// A "use" is a fact `compared`: one purchase, sale or use of a machine by one member, with its baselines.
// `facts.named(name)` returns all facts of that name, and `facts.about(place, name)` those about one member and part.
import { clamp, maxBy, minBy, sumBy, uniq } from 'es-toolkit';
import { campaignSales, Decimal, gatePrice, groupBy, latest, oncePerState, sumMinor } from '@jointly/kernel';
import type { ActionRef, AmountAlone, EnterpriseId, Instant } from '@jointly/kernel';
import type { ResultLine } from '../line';
import { placeKey, type FactNamed, type StandingFacts } from '../standing-facts';

/** A member's bill after all corrections. The total is positive if the member pays, and negative if it is credited. */
interface Bill {
  readonly total: number;
  readonly items: readonly FactNamed<'item'>[];
}

/** What one member got in a joint action or a part of it, with its baselines and its bill. */
interface Comparison {
  readonly action: ActionRef;
  readonly enterprise: EnterpriseId;
  readonly at: Instant;
  readonly baselines: readonly AmountAlone[];
  /** The amount of the bill that is for the compared things. */
  readonly compared: number;
  readonly subsidy: number;
  readonly bill: Bill;
}

/** Says where a bill is: the member, and the part of the joint action, such as a booking or a monthly invoice. */
export interface BillPlace {
  readonly enterprise: EnterpriseId;
  readonly action: { readonly part?: string | undefined };
}

/** @param sharesOddCents whether the subsidies of a campaign add up to its grants. Up to version 5, all were equal. */
export function compareBills(facts: StandingFacts, sharesOddCents = false): ResultLine[] {
  const comparisons = [...listBilledComparisons(facts), ...listPooledComparisons(facts, sharesOddCents)];
  return comparisons.filter(({ baselines }) => baselines.length > 0).map(toResultLine);
}

/** Returns minor × part / whole, rounded. If the whole is zero, the amount stays as it is. */
export function scale(minor: number, part: number, whole: number): number {
  if (part === whole || whole === 0) return minor;
  return new Decimal(minor).times(part).div(whole).round().toNumber();
}

/** Returns where the bill for a use is: on a monthly invoice if the use was put on one, or else with the use itself. */
export function locateBill(facts: StandingFacts, use: BillPlace): BillPlace {
  const invoiceId = facts.about(use, 'invoiced')[0]?.invoice;
  return { enterprise: use.enterprise, action: { part: invoiceId ?? use.action.part } };
}

/**
 * Returns the time of the last use of a machine on each bill. A monthly invoice can have several uses. The
 * association's fee is dated by this time, since the member's cost is dated by the use too.
 */
export function findLastUseByBill(facts: StandingFacts): Map<string | undefined, Instant> {
  const lastUses = new Map<string | undefined, Instant>();
  for (const use of facts.named('compared')) {
    const bill = locateBill(facts, use).action.part;
    const at = facts.dateOf(use);
    if (bill) lastUses.set(bill, latest(at, lastUses.get(bill) ?? at));
  }
  return lastUses;
}

/** Lists the purchases, sales and uses that members have bills for. Several uses can be on one monthly invoice. */
const listBilledComparisons = oncePerState((facts: StandingFacts): readonly Comparison[] => {
  const usesByBill = groupBy(facts.named('compared'), (use) => placeKey(locateBill(facts, use)));
  const claimedBills = new Set(usesByBill.keys());
  return [...usesByBill.values()].flatMap((uses) => {
    const billedMinor = sumBy(uses, ({ bill }) => bill);
    const corrections = claimCorrections(facts, uses, claimedBills);
    return uses.map((use) => compareUse(facts, use, billedMinor, corrections));
  });
});

/**
 * Compares one use with its share of the bill. What a dispute takes off a bill is shared among all uses on it.
 * @param billedMinor what all uses on the same bill were billed, before any dispute
 * @param corrections the further invoices that correct this bill
 */
function compareUse(
  facts: StandingFacts,
  use: FactNamed<'compared'>,
  billedMinor: number,
  corrections: readonly BillPlace[],
): Comparison {
  const billPlace = locateBill(facts, use);
  const places = [billPlace, ...corrections];
  const changeByDisputes = sumMinor(places.flatMap((place) => facts.about(place, 'disputed')));
  // What a dispute took off an unused prepayment is added back, since that reduction did not lower the bill.
  const total = billedMinor + changeByDisputes + facts.unbilledReduction(billPlace);
  const bill = { total, items: places.flatMap((place) => facts.about(place, 'item')) };
  // A use that nobody confirmed and nobody paid for may not have happened, so its saving is soft.
  const [participation] = facts.about(use, 'tookPart');
  const isUnproven = participation?.isUnconfirmed === true && !isPaid(bill);
  const baselines = isUnproven ? use.baselines.map(asSoft) : use.baselines;
  const compared = use.isWhollyCompared ? total : scale(use.compared, total, billedMinor);
  const { action, enterprise, subsidy = 0 } = use;
  return { action, enterprise, at: facts.dateOf(use), baselines, compared, subsidy, bill };
}

/**
 * Returns the monthly invoices that have only corrections of these uses, and adds them to `claimedBills`. So each such
 * invoice counts once, with the first bill that it corrects.
 */
function claimCorrections(
  facts: StandingFacts,
  uses: readonly FactNamed<'compared'>[],
  claimedBills: Set<string>,
): BillPlace[] {
  const corrections: BillPlace[] = [];
  for (const { enterprise, id } of uses.flatMap((use) => facts.about(use, 'invoicedAgain'))) {
    const place = { enterprise, action: { part: id } };
    if (claimedBills.has(placeKey(place))) continue;
    claimedBills.add(placeKey(place));
    corrections.push(place);
  }
  return corrections;
}

/** Whether something was billed, and nothing of it is still unpaid (`open`) or was written off (`lost`). */
const isPaid = ({ items }: Bill): boolean =>
  sumMinor(items) > 0 && items.every(({ open, lost }) => open <= 0 && lost <= 0);

const asSoft = (baseline: AmountAlone): AmountAlone => ({ ...baseline, class: 'SOFT' });

const withoutAmount = (baseline: AmountAlone): AmountAlone => ({ ...baseline, minor: 0 });

/**
 * Lists the comparisons of a campaign, whose members pay into a pool, such as for stands at a fair. A contributor that
 * had no stand pays for the others' stands, and so has a loss. Grants are shared equally among those that had a stand.
 */
function listPooledComparisons(facts: StandingFacts, sharesOddCents: boolean): Comparison[] {
  const [pool] = facts.named('pooled');
  const [campaignEnd] = facts.named('happened');
  if (!pool || !campaignEnd) return [];
  const { action, spent, tax = 0, users: standHolders } = pool;
  // Savings are compared without tax. Say that two stands cost 1,000 plus 200 of tax, a grant pays 400, and each of two
  // members 400. The grant counts against the net cost, so each member has a subsidy of 200 and a compared cost of 300.
  const net = spent - tax;
  const grantedMinor = clamp(sumMinor(facts.named('granted')), 0, spent);
  const netGrants = Math.min(grantedMinor, net);
  const withoutTax = (minor: number) => scale(minor, net - netGrants, spent - grantedMinor);
  const contributions = facts.named('item').filter(({ isContribution }) => isContribution);
  const contributionsByMember = groupBy(contributions, ({ enterprise }) => enterprise);
  const members = uniq([...standHolders, ...contributionsByMember.keys()] as EnterpriseId[]);
  // The subsidy of so many stands together. A member gets the difference that its stand makes, so no cent is lost.
  const subsidise = (stands: number) => scale(netGrants * stands, pool.compared, net * standHolders.length);
  const sortedHolders = [...standHolders].sort();
  return members.map((enterprise) => {
    const standsBefore = sharesOddCents ? sortedHolders.indexOf(enterprise) : 0;
    const items = contributionsByMember.get(enterprise) ?? [];
    const contributedMinor = sumMinor(items);
    const hadStand = standHolders.includes(enterprise);
    // Of all that the pool has spent without tax, only `pool.compared` was for the compared things. Contributions
    // and grants count in that proportion.
    return {
      action,
      enterprise,
      at: campaignEnd.at,
      baselines: hadStand ? pool.baselines : pool.baselines.map(withoutAmount),
      compared: scale(withoutTax(contributedMinor), pool.compared, net),
      subsidy: hadStand ? subsidise(standsBefore + 1) - subsidise(standsBefore) : 0,
      bill: { total: contributedMinor, items },
    };
  });
}

/** Lowers an amount by the share of the bill that was written off. */
function takeOffWriteOff({ total, items }: Bill, minor: number): number {
  const billMinor = Math.abs(total);
  // A write-off has the sign of its bill, so it is negative for a credit.
  const signedWriteOff = sumBy(items, (item) => item.lost);
  const writtenOffMinor = clamp(Math.sign(total) * signedWriteOff, 0, billMinor);
  return scale(minor, billMinor - writtenOffMinor, billMinor);
}

/**
 * Lists what each use was `billed` without tax, how much of that is not lost (`received`), and what is `paid` for it.
 */
export const listPaidUses = (facts: StandingFacts) =>
  listBilledComparisons(facts).map(({ action, enterprise, at, compared, bill }) => {
    const billed = facts.about({ action, enterprise }, 'compared')[0]?.compared ?? 0;
    return {
      action,
      enterprise,
      at,
      billed,
      received: takeOffWriteOff(bill, billed),
      paid: takeOffWriteOff(bill, compared),
    };
  });

/** Lists what was written off beyond each bill's compared amount. In a purchase, that is tax. */
export const listLostTax = (facts: StandingFacts) =>
  listBilledComparisons(facts).map(({ at, compared, bill }) => {
    const tax = bill.total - compared;
    return { at, minor: tax - takeOffWriteOff(bill, tax) };
  });

/** Lists the grants in a record by member, each with the part that paid for things which are not lost. */
export const listSubsidies = (facts: StandingFacts) =>
  listBilledComparisons(facts).map(({ subsidy, bill }) => ({ subsidy, received: takeOffWriteOff(bill, subsidy) }));

/**
 * Turns a comparison into a result line. A write-off is no saving. So if a quarter of the bill was written off, the
 * baselines, the compared amount and the subsidy all shrink by a quarter.
 */
function toResultLine(beforeWriteOff: Comparison): ResultLine {
  const { action, enterprise, at, bill } = beforeWriteOff;
  const withoutWriteOff = (minor: number) => takeOffWriteOff(bill, minor);
  const baselines = beforeWriteOff.baselines.map((baseline) => ({
    ...baseline,
    minor: withoutWriteOff(baseline.minor),
  }));
  const compared = withoutWriteOff(beforeWriteOff.compared);
  const subsidy = withoutWriteOff(beforeWriteOff.subsidy);
  // For a sale or a campaign's sales, the member is credited, so its bill is negative.
  const isIncome = baselines.some(({ basis }) => basis === gatePrice || basis === campaignSales);
  const amounts = isIncome
    ? calculateIncomeAmounts(baselines, -compared)
    : calculateCostAmounts(baselines, compared, subsidy);
  // A deed makes the member a participant. A contributor that got nothing has baselines of 0, and so no deed here.
  const gotSomething = beforeWriteOff.baselines.some(({ minor }) => minor > 0);
  const deeds = gotSomething ? 1 : 0;
  const comparison = { baselines, together: isIncome ? -compared : compared + subsidy };
  return { action, enterprise, at, amounts: Object.assign(amounts, { deeds }), comparison };
}

const isHard = (baseline: AmountAlone): boolean => baseline.class === 'HARD';

function calculateCostAmounts(
  baselines: readonly AmountAlone[],
  costTogether: number,
  subsidy: number,
): ResultLine['amounts'] {
  const lowestHard = minBy(baselines.filter(isHard), ({ minor }) => minor);
  if (lowestHard) return { costAlone: lowestHard.minor, costTogether, subsidy };
  const lowestSoftMinor = Math.min(...baselines.map(({ minor }) => minor));
  return { softSaved: lowestSoftMinor - costTogether - subsidy };
}

function calculateIncomeAmounts(baselines: readonly AmountAlone[], incomeTogether: number): ResultLine['amounts'] {
  const highestHard = maxBy(baselines.filter(isHard), ({ minor }) => minor);
  if (highestHard) return { incomeAlone: highestHard.minor, incomeTogether };
  const estimate = baselines.find(({ basis }) => basis === gatePrice);
  return estimate ? { softSaved: incomeTogether - estimate.minor } : { reportedSales: incomeTogether };
}
