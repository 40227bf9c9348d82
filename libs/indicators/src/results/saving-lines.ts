// The one rule for savings: the lowest hard baseline, less what the member's own bill asks for the compared things.
import { clamp, maxBy, minBy, sumBy, uniq } from 'es-toolkit';
import { campaignSales, Decimal, gatePrice, groupBy, sumMinor } from '@jointly/kernel';
import type { ActionRef, AmountAlone, EnterpriseId, Instant } from '@jointly/kernel';
import type { ResultLine } from './line';
import { placeKey, type FactNamed, type StandingFacts } from './standing-facts';

/** A member's bill as it stands, with the sign of its account. */
interface Bill {
  readonly total: number;
  readonly items: readonly FactNamed<'item'>[];
}

interface Part {
  readonly action: ActionRef;
  readonly enterprise: EnterpriseId;
  readonly at: Instant;
  readonly baselines: readonly AmountAlone[];
  /** The share of the bill that is for the compared things. */
  readonly compared: number;
  readonly subsidy: number;
  readonly bill: Bill;
}

export const savingLines = (facts: StandingFacts): ResultLine[] =>
  [...billedParts(facts), ...pooledParts(facts)].filter(({ baselines }) => baselines.length > 0).map(savingLine);

/** minor × part / whole, rounded. */
const scale = (minor: number, part: number, whole: number): number =>
  part === whole || whole === 0 ? minor : new Decimal(minor).times(part).div(whole).round().toNumber();

/** Several uses can be on one monthly invoice. What a dispute takes off it is shared among them. */
function billedParts(facts: StandingFacts): Part[] {
  const billOf = (part: FactNamed<'compared'>) => ({
    enterprise: part.enterprise,
    action: { part: facts.about(part, 'invoiced')[0]?.invoice ?? part.action.part },
  });
  const byBill = groupBy(facts.named('compared'), (part) => placeKey(billOf(part)));
  const counted = new Set(byBill.keys());
  return [...byBill.values()].flatMap((parts) => {
    const billed = sumBy(parts, ({ bill }) => bill);
    const corrections = takeCorrections(facts, parts, counted);
    return parts.map((part) => {
      const place = billOf(part);
      const places = [place, ...corrections];
      const disputed = sumMinor(places.flatMap((one) => facts.about(one, 'disputed')));
      const total = billed + disputed + facts.unbilledReduction(place);
      const bill = { total, items: places.flatMap((one) => facts.about(one, 'item')) };
      const isUnproven = facts.about(part, 'tookPart')[0]?.isUnconfirmed && !isPaid(bill);
      const baselines = isUnproven ? part.baselines.map(asSoft) : part.baselines;
      const compared = scale(part.compared, bill.total, billed);
      return { ...part, at: facts.dateOf(part), baselines, compared, subsidy: 0, bill };
    });
  });
}

/** The monthly invoices that have only corrections. Each counts once, with the first bill that it corrects. */
function takeCorrections(facts: StandingFacts, parts: readonly FactNamed<'compared'>[], counted: Set<string>) {
  return parts
    .flatMap((part) => facts.about(part, 'invoicedAgain'))
    .map(({ enterprise, id }) => ({ enterprise, action: { part: id } }))
    .filter((place) => !counted.has(placeKey(place)) && counted.add(placeKey(place)));
}

const isPaid = ({ items }: Bill): boolean =>
  sumMinor(items) > 0 && items.every(({ open, lost }) => open <= 0 && lost <= 0);

const asSoft = (baseline: AmountAlone): AmountAlone => ({ ...baseline, class: 'SOFT' });

/** A contributor that had no stand pays for the others' stands, and so has a loss. Grants count for the users alike. */
function pooledParts(facts: StandingFacts): Part[] {
  const [pool] = facts.named('pooled');
  const [happened] = facts.named('happened');
  if (!pool || !happened) return [];
  const { action, spent, users } = pool;
  const granted = clamp(sumMinor(facts.named('granted')), 0, spent);
  const contributions = groupBy(
    facts.named('item').filter(({ isContribution }) => isContribution),
    ({ enterprise }) => enterprise,
  );
  return uniq([...users, ...contributions.keys()] as EnterpriseId[]).map((enterprise) => {
    const items = contributions.get(enterprise) ?? [];
    const isUser = users.includes(enterprise);
    return {
      action,
      enterprise,
      at: happened.at,
      baselines: isUser ? pool.baselines : pool.baselines.map((baseline) => ({ ...baseline, minor: 0 })),
      compared: scale(sumMinor(items), pool.compared, spent),
      subsidy: isUser ? scale(granted, pool.compared, spent * users.length) : 0,
      bill: { total: sumMinor(items), items },
    };
  });
}

/** The share of a bill that was written off is no saving, so it is left out of every amount. */
function savingLine({ action, enterprise, at, bill, ...part }: Part): ResultLine {
  const whole = Math.abs(bill.total);
  const lost = clamp(Math.sign(bill.total) * sumBy(bill.items, (item) => item.lost), 0, whole);
  const remainder = (minor: number) => scale(minor, whole - lost, whole);
  const baselines = part.baselines.map((baseline) => ({ ...baseline, minor: remainder(baseline.minor) }));
  const compared = remainder(part.compared);
  const subsidy = remainder(part.subsidy);
  const isIncome = baselines.some(({ basis }) => basis === gatePrice || basis === campaignSales);
  const amounts = isIncome ? incomeAmounts(baselines, -compared) : costAmounts(baselines, compared, subsidy);
  const deeds = part.baselines.some(({ minor }) => minor > 0) ? 1 : 0;
  const comparison = { baselines, together: isIncome ? -compared : compared + subsidy };
  return { action, enterprise, at, amounts: { ...amounts, deeds }, comparison };
}

const isHard = (baseline: AmountAlone): boolean => baseline.class === 'HARD';

function costAmounts(baselines: readonly AmountAlone[], costTogether: number, subsidy: number): ResultLine['amounts'] {
  const lowestHard = minBy(baselines.filter(isHard), ({ minor }) => minor);
  if (lowestHard) return { costAlone: lowestHard.minor, costTogether, subsidy };
  return { softSaved: Math.min(...baselines.map(({ minor }) => minor)) - costTogether - subsidy };
}

function incomeAmounts(baselines: readonly AmountAlone[], incomeTogether: number): ResultLine['amounts'] {
  const highestHard = maxBy(baselines.filter(isHard), ({ minor }) => minor);
  return highestHard ? { incomeAlone: highestHard.minor, incomeTogether } : { reportedSales: incomeTogether };
}
