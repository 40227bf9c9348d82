// Turns facts into dated lines.
import { sortBy, sumBy } from 'es-toolkit';
import { earliest, groupBy, latest, type Instant, type ResultFact } from '@jointly/kernel';
import type { ReliabilityState } from '../reliability/reliability';
import { countedResultOf } from '../reliability/results';
import { withoutUnearned } from '../reliability/unearned';
import type { ResultLine } from './line';
import { savingLines } from './saving-lines';
import { placeKey, StandingFacts } from './standing-facts';

/**
 * Must be raised with every change of how lines are made or added up. Version 1 added up all hard baselines. Version 2
 * kept a member's gain in a sale after its advance was corrected.
 */
export const resultsFormulaVersion = 3;

/**
 * @param facts in the order of their recording
 * @param now the time at which obligations are judged
 */
export const resultLines = (
  facts: readonly ResultFact[],
  obligations: ReliabilityState,
  now: Instant,
): ResultLine[] => [...linesOfFacts(facts), ...commitmentLines(obligations, now)];

/** The lines that don't change as time passes. */
export function linesOfFacts(facts: readonly ResultFact[]): ResultLine[] {
  const ofActions = [...groupBy(facts, ({ action }) => action.id).values()].flatMap((recorded) => {
    const standing = new StandingFacts(recorded);
    return [deedLines, contributionLines, savingLines, accountLines, burdenLines].flatMap((linesOf) =>
      linesOf(standing),
    );
  });
  return ofActions.filter(saysSomething);
}

const saysSomething = ({ amounts }: ResultLine): boolean => Object.values(amounts).some((amount) => amount !== 0);

const deedLines = (facts: StandingFacts): ResultLine[] =>
  facts
    .named('tookPart')
    .flatMap(({ action, enterprise, times }) => times.map((at) => ({ action, enterprise, at, amounts: { deeds: 1 } })));

/** A contribution counts on the day on which it was called, unless all of it was returned or written off. */
function contributionLines(facts: StandingFacts): ResultLine[] {
  const contributions = facts.named('item').filter(({ isContribution }) => isContribution);
  // A funding is a part of its joint action, and its later items correct the first. Each issue of shares is one item.
  const calls = groupBy(contributions, (item) => (item.action.part ? placeKey(item) : item.id));
  return [...calls.values()].flatMap((items) => {
    const deeds = sumBy(items, ({ minor, lost }) => minor - lost) > 0 ? 1 : 0;
    return items.slice(0, 1).map(({ action, enterprise, at }) => ({ action, enterprise, at, amounts: { deeds } }));
  });
}

function accountLines(facts: StandingFacts): ResultLine[] {
  return facts.named('item').map((item) => {
    const { action, enterprise, heading, minor, open, lost } = item;
    const isIncome = heading === 'earned' || heading === 'dividends';
    const counted = heading === 'dues' ? minor - lost : minor;
    const amounts = {
      [heading]: isIncome ? -counted : counted,
      unpaid: Math.max(0, open),
      writtenOff: Math.max(0, lost),
    };
    return { action, enterprise, at: heading === 'dividends' ? item.at : facts.dateOf(item), amounts };
  });
}

/** The fee for a use counts on the day of that use, as the member's cost does. A monthly invoice takes its last use. */
function lastUseByBill(facts: StandingFacts): Map<string | undefined, Instant> {
  const lastUses = new Map<string | undefined, Instant>();
  for (const use of facts.named('compared')) {
    const bill = facts.about(use, 'invoiced')[0]?.invoice ?? use.action.part;
    const at = facts.dateOf(use);
    if (bill) lastUses.set(bill, latest(at, lastUses.get(bill) ?? at));
  }
  return lastUses;
}

/**
 * The association bears what a joint action has cost it so far beyond its fees. Each line is a change of that amount, so
 * a machine's later fees make up for an earlier repair.
 */
function burdenLines(facts: StandingFacts): ResultLine[] {
  const lastUses = lastUseByBill(facts);
  const entries = sortBy(
    facts.named('borne').map((entry) => ({ ...entry, at: lastUses.get(entry.action.part) ?? facts.dateOf(entry) })),
    ['at'],
  );
  const lines: ResultLine[] = [];
  let balance = -sumBy(facts.named('prepaid'), (prepaid) => facts.unbilledReduction(prepaid));
  let borne = 0;
  for (const [index, { action, at, minor }] of entries.entries()) {
    balance += minor;
    if (entries[index + 1]?.at === at) continue;
    lines.push({ action, enterprise: null, at, amounts: { borneByAssociation: Math.max(0, balance) - borne } });
    borne = Math.max(0, balance);
  }
  return lines;
}

/** A commitment counts on its due date. One that was met ahead of a due date in the future counts now. */
export function commitmentLines(state: ReliabilityState, now: Instant): ResultLine[] {
  const lines: ResultLine[] = [];
  for (const obligations of Object.values(state))
    for (const obligation of withoutUnearned(Object.values(obligations), now)) {
      const counted = countedResultOf(obligation, now);
      if (!counted) continue;
      const amounts = { due: 1, kept: counted.result === 'KEPT' ? 1 : 0 };
      lines.push({
        action: obligation.action,
        enterprise: obligation.enterprise,
        at: earliest(counted.dueAt, now),
        amounts,
      });
    }
  return lines;
}
