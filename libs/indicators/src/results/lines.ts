// Turns facts into result lines. A line says what counts for one member in one joint action at one time, such as a
// saving or a kept commitment. Every figure of a period is a sum of such lines.
import { sortBy, sumBy } from 'es-toolkit';
import { earliest, groupBy, latest, orThrow, type Instant, type ResultFact } from '@jointly/kernel';
import type { ReliabilityState } from '../reliability/reliability';
import { findCountedResult } from '../reliability/results';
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
  const factsByAction = groupBy(facts, ({ action }) => action.id);
  return [...factsByAction.values()].flatMap(buildActionLines).filter(hasAnyAmount);
}

function buildActionLines(factsOfAction: readonly ResultFact[]): ResultLine[] {
  const facts = new StandingFacts(factsOfAction);
  return [
    ...buildDeedLines(facts),
    ...buildContributionLines(facts),
    ...savingLines(facts),
    ...buildAccountLines(facts),
    ...buildBurdenLines(facts),
  ];
}

const hasAnyAmount = ({ amounts }: ResultLine): boolean => Object.values(amounts).some((amount) => amount !== 0);

/** Each time that a member did something, such as receiving goods or using a machine, is one deed. */
const buildDeedLines = (facts: StandingFacts): ResultLine[] =>
  facts
    .named('tookPart')
    .flatMap(({ action, enterprise, times }) => times.map((at) => ({ action, enterprise, at, amounts: { deeds: 1 } })));

/** A contribution counts on the day on which it was called, unless all of it was returned or written off. */
function buildContributionLines(facts: StandingFacts): ResultLine[] {
  const contributions = facts.named('item').filter(({ isContribution }) => isContribution);
  // A funding is a part of its joint action, and its later items correct the first. Each issue of shares is one item.
  const calls = groupBy(contributions, (item) => (item.action.part ? placeKey(item) : item.id));
  return [...calls.values()].map((items) => {
    const deeds = sumBy(items, ({ minor, lost }) => minor - lost) > 0 ? 1 : 0;
    const { action, enterprise, at } = orThrow(items[0], 'the first item of a call');
    return { action, enterprise, at, amounts: { deeds } };
  });
}

/** Each item on a member's account counts under its heading. Income is negative there, and `lost` was written off. */
function buildAccountLines(facts: StandingFacts): ResultLine[] {
  return facts.named('item').map((item) => {
    const { action, enterprise, heading, minor, open, lost } = item;
    const isIncome = heading === 'earned' || heading === 'dividends';
    // Dues that were written off cost the member nothing.
    const counted = heading === 'dues' ? minor - lost : minor;
    const amounts = {
      [heading]: isIncome ? -counted : counted,
      unpaid: Math.max(0, open),
      writtenOff: Math.max(0, lost),
    };
    const at = heading === 'dividends' ? item.at : facts.dateOf(item);
    return { action, enterprise, at, amounts };
  });
}

/** The fee for a use counts on the day of that use, as the member's cost does. A monthly invoice takes its last use. */
function findLastUseByBill(facts: StandingFacts): Map<string | undefined, Instant> {
  const lastUses = new Map<string | undefined, Instant>();
  for (const use of facts.named('compared')) {
    const bill = facts.about(use, 'invoiced')[0]?.invoice ?? use.action.part;
    const at = facts.dateOf(use);
    if (bill) lastUses.set(bill, latest(at, lastUses.get(bill) ?? at));
  }
  return lastUses;
}

/**
 * The association bears what a joint action has cost it so far beyond its fees. Each line is a change of that amount,
 * so a machine's later fees make up for an earlier repair. A repair of 500 and later fees of 200 and 400 give the lines
 * +500, −200 and −300: the amount never falls below zero.
 */
function buildBurdenLines(facts: StandingFacts): ResultLine[] {
  const lastUses = findLastUseByBill(facts);
  const datedEntries = facts
    .named('borne')
    .map((entry) => ({ ...entry, at: lastUses.get(entry.action.part) ?? facts.dateOf(entry) }));
  const entries = sortBy(datedEntries, ['at']);
  const lines: ResultLine[] = [];
  let balance = -sumBy(facts.named('prepaid'), (prepaid) => facts.unbilledReduction(prepaid));
  let borne = 0;
  for (const [index, { action, at, minor }] of entries.entries()) {
    balance += minor;
    // Entries of the same moment make one line.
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
      const counted = findCountedResult(obligation, now);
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
