// Turns facts into result lines. A line says what counts for one member in one joint action at one time, such as a
// saving or a kept commitment. Every figure of a period is a sum of such lines.
//
// `facts.named(name)` returns a joint action's facts of one name. An `item` is an entry on a member's account.
// `compared` is a purchase, sale or use whose price is compared with acting alone. `borne` is a cost or fee of the
// association.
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

/** The association's own lines have this in place of an enterprise. */
const noMember = null;

/**
 * Builds all lines: those that follow from facts, and those for commitments whose result is known.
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
  // `StandingFacts` keeps only the facts that no later fact has replaced.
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
function buildDeedLines(facts: StandingFacts): ResultLine[] {
  const lines: ResultLine[] = [];
  for (const { action, enterprise, times } of facts.named('tookPart')) {
    for (const at of times) lines.push({ action, enterprise, at, amounts: { deeds: 1 } });
  }
  return lines;
}

/**
 * Builds one deed for each contribution to a funding and each purchase of shares. The deed is dated when the member was
 * asked for the money. There is no deed if all of the money was returned or written off.
 */
function buildContributionLines(facts: StandingFacts): ResultLine[] {
  const contributions = facts.named('item').filter(({ isContribution }) => isContribution);
  // The items of a funding have `action.part`. A member's later items there correct its first one, so they form one
  // group. An issue of shares has no part, and is a group by itself.
  const itemsByContribution = groupBy(contributions, (item) => (item.action.part ? placeKey(item) : item.id));
  return [...itemsByContribution.values()].map((items) => {
    const contributedMinor = sumBy(items, ({ minor, lost: writtenOff }) => minor - writtenOff);
    const deeds = contributedMinor > 0 ? 1 : 0;
    const { action, enterprise, at } = orThrow(items[0], 'the first item of a call');
    return { action, enterprise, at, amounts: { deeds } };
  });
}

/**
 * Builds one line for each item on a member's account, under the item's heading, such as `billed`. Income is negative
 * on the account, but positive in the line. Of an item's amount, `open` is still unpaid, and `lost` was written off.
 */
function buildAccountLines(facts: StandingFacts): ResultLine[] {
  return facts.named('item').map((item) => {
    const { action, enterprise, heading, minor, open, lost } = item;
    const isIncome = heading === 'earned' || heading === 'dividends';
    // Dues that were written off cost the member nothing.
    const countedMinor = heading === 'dues' ? minor - lost : minor;
    const amounts = {
      [heading]: isIncome ? -countedMinor : countedMinor,
      unpaid: Math.max(0, open),
      writtenOff: Math.max(0, lost),
    };
    const at = heading === 'dividends' ? item.at : facts.dateOf(item);
    return { action, enterprise, at, amounts };
  });
}

/**
 * Returns the time of the last use of a machine on each bill. A monthly invoice can have several uses. The
 * association's fee is dated by this time, since the member's cost is dated by the use too.
 */
function findLastUseByBill(facts: StandingFacts): Map<string | undefined, Instant> {
  const lastUses = new Map<string | undefined, Instant>();
  for (const use of facts.named('compared')) {
    const [invoicing] = facts.about(use, 'invoiced');
    // A use that is on no monthly invoice has a bill of its own.
    const bill = invoicing?.invoice ?? use.action.part;
    const at = facts.dateOf(use);
    if (bill) lastUses.set(bill, latest(at, lastUses.get(bill) ?? at));
  }
  return lastUses;
}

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
    lines.push({ action, enterprise: noMember, at, amounts: { borneByAssociation: burden - previousBurden } });
    previousBurden = burden;
  }
  return lines;
}

/**
 * Builds one line for each commitment whose result is known. The line is dated by the due date, or `now` if the
 * commitment was met ahead of a due date in the future.
 */
export function commitmentLines(state: ReliabilityState, now: Instant): ResultLine[] {
  const lines: ResultLine[] = [];
  for (const obligations of Object.values(state))
    for (const obligation of withoutUnearned(Object.values(obligations), now)) {
      const commitment = findCountedResult(obligation, now);
      if (!commitment) continue;
      const amounts = { due: 1, kept: commitment.result === 'KEPT' ? 1 : 0 };
      lines.push({
        action: obligation.action,
        enterprise: obligation.enterprise,
        at: earliest(commitment.dueAt, now),
        amounts,
      });
    }
  return lines;
}
