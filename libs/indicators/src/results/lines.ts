// Turns facts into result lines. A line says what counts for one member in one joint action at one time, such as a
// saving or a kept commitment. Every figure of a period is a sum of such lines.
//
// `facts.named(name)` returns a joint action's facts of one name. An `item` is an entry on a member's account.
import { sumBy } from 'es-toolkit';
import { earliest, groupBy, orThrow, type Instant, type ResultFact } from '@jointly/kernel';
import type { ReliabilityState } from '../reliability/reliability';
import { findCountedResult } from '../reliability/results';
import { withoutUnearned } from '../reliability/unearned';
import type { ResultLine } from './line';
import { countPaidProceeds } from './saved/paid-proceeds';
import { buildSavings } from './saved/saved';
import { followStock, type StockUse } from './saved/stock';
import { buildSavingsOfVersion3 } from './saved/version-3';
import { placeKey, StandingFacts } from './standing-facts';

/**
 * Must be raised with every change of how lines are made or added up. Closed statements and finished quarters keep
 * their version, so each version from 3 on must stay computable.
 */
export const resultsFormulaVersion = 7;

/** The oldest version that can be computed. A statement that names no version has this one. */
export const oldestResultsFormulaVersion = 3;

export interface LineOptions {
  /** The version of the formula for savings. Absent for the present one. */
  readonly version?: number | undefined;
  /** The result of `followStock` for the whole book. Absent if the facts contain all of the book's `stock`. */
  readonly stockUse?: ReadonlyMap<string, StockUse>;
}

/**
 * Builds all lines: those that follow from facts, and those for commitments whose result is known.
 * @param facts in the order of their recording
 * @param now the time at which obligations are judged
 */
export const resultLines = (
  facts: readonly ResultFact[],
  obligations: ReliabilityState,
  now: Instant,
  options?: LineOptions,
): ResultLine[] => [...linesOfFacts(facts, options), ...commitmentLines(obligations, now)];

/** The lines that don't change as time passes. */
export function linesOfFacts(
  recorded: readonly ResultFact[],
  { version = resultsFormulaVersion, stockUse = followStock(recorded) }: LineOptions = {},
): ResultLine[] {
  const lines = [...groupBy(recorded, ({ action }) => action.id)].flatMap(([actionId, factsOfAction]) => {
    // `StandingFacts` keeps only the facts that no later fact has replaced.
    const stated = new StandingFacts(version < 5 ? factsOfAction : factsOfAction.map(softenUnchecked));
    // `countPaidProceeds` lowers the sellers' earnings in a sale to what the buyer has paid.
    const facts = version < 6 ? stated : countPaidProceeds(stated, version);
    // `stockUse` has the part of a round's margin that recovers no earlier leftovers, and the change of held deposits.
    const savings =
      version === 3 ? buildSavingsOfVersion3(facts) : buildSavings(facts, stockUse.get(actionId), version);
    const reopenedShares = version < 7 ? [] : buildReopenedLines(facts);
    const bills = [...buildAccountLines(facts), ...reopenedShares, ...buildOutsideLines(facts)];
    return [...buildDeedLines(facts), ...buildContributionLines(facts), ...savings, ...bills];
  });
  return lines.filter(hasAnyAmount);
}

/** Up to version 4, the gain of a sale was hard even if only sellers had seen the traders' prices. */
function softenUnchecked(fact: ResultFact): ResultFact {
  if (fact.fact !== 'compared' || !fact.isUnchecked) return fact;
  return { ...fact, baselines: fact.baselines.map((baseline) => ({ ...baseline, class: 'SOFT' })) };
}

const hasAnyAmount = ({ amounts }: ResultLine): boolean => Object.values(amounts).some((amount) => amount !== 0);

/** Each time that a member did something, such as receiving goods or using a machine, is one deed. */
function buildDeedLines(facts: StandingFacts): ResultLine[] {
  const lines: ResultLine[] = [];
  for (const { action, enterprise, times } of facts.named('tookPart')) {
    for (const at of times) lines.push({ action, enterprise, at, amounts: { deeds: 1 } });
  }
  // A stand in a campaign counts on the day of its end, also without a price alone.
  for (const { action, users } of facts.named('pooled')) {
    const { at } = orThrow(facts.named('happened')[0], 'the end of a campaign');
    for (const enterprise of users) lines.push({ action, enterprise, at, amounts: { deeds: 1 } });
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

/** A share that a wrong outlay had settled is unpaid again, although another bill asks for it. */
const buildReopenedLines = (facts: StandingFacts): ResultLine[] =>
  facts.named('reopened').map((share) => {
    const { action, enterprise, open, lost } = share;
    return { action, enterprise, at: facts.dateOf(share), amounts: { unpaid: open, writtenOff: lost } };
  });

/** Builds one line for what each member paid or earned in a record that posted nothing. */
function buildOutsideLines(facts: StandingFacts): ResultLine[] {
  const uses = facts.named('compared').filter(({ isSettledOutside }) => isSettledOutside);
  return uses.map((use) => {
    const { action, enterprise, bill } = use;
    const amounts = bill < 0 ? { earnedOutside: -bill } : { paidOutside: bill };
    return { action, enterprise, at: facts.dateOf(use), amounts };
  });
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
        commitment: { ...commitment, value: obligation.value },
      });
    }
  return lines;
}
