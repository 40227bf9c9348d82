// The folds of a consortium's budget, and of what is counted against it. `spending.byThing` holds, for each joint
// action and each own expense, how much was ordered, paid in advance and billed, in minor units.
import { Set } from 'immutable';
import { isIdOf, type Instant } from '@jointly/kernel';
import { coveredByBudgets } from '../../../book-owner/budget';
import type { Spent } from '../../../book-owner/state';
import type { RecordedConsortiumEvent } from '../events';
import type { Consortium } from './consortium';

const nothingSpent: Spent = { ordered: 0, advanced: 0, billed: 0, assumed: 0, before: 0 };

/** Whether the id is that of an own expense, and not of a joint action. It then begins with `item_` or `decision_`. */
export const isOwnExpense = (spentOn: string): boolean => /^(item|decision)_/.test(spentOn);

/**
 * Starts to count spending at the time `since`, unless it is counted already. An asset that was approved before is
 * `assumed` to have cost the approved amount, until its bill arrives.
 */
function withCounting(consortium: Consortium, since: Instant) {
  const byThing = consortium.approved
    .filter((_amount, spentOn) => isIdOf(spentOn, 'sharedAsset'))
    .map(({ minor }): Spent => ({ ...nothingSpent, assumed: minor }));
  return { ...consortium, spending: consortium.spending ?? { since, causes: Set<string>(), byThing } };
}

function withSpent(consortium: Consortium, spentOn: string, change: (spent: Spent) => Partial<Spent>): Consortium {
  const { spending } = consortium;
  if (!spending) return consortium;
  const byThing = spending.byThing.update(spentOn, nothingSpent, (spent) => ({ ...spent, ...change(spent) }));
  return { ...consortium, spending: { ...spending, byThing } };
}

/**
 * Starts a new budget, which replaces what is left of the last one. Each entry notes in `before` what earlier budgets
 * covered, so that only later spending counts against the new budget. Own expenses are dropped unless they still wait
 * for approval.
 */
function withBudget(previous: Consortium, budget: NonNullable<Consortium['budget']>, now: Instant): Consortium {
  const consortium = withCounting(previous, now);
  const byThing = consortium.spending.byThing
    .filter(({ ordered }, spentOn) => !isOwnExpense(spentOn) || ordered > 0)
    .map((spent, spentOn) => ({ ...spent, before: coveredByBudgets(consortium, spentOn) }));
  return { ...consortium, budget, spending: { ...consortium.spending, byThing } };
}

/** Folds a decision into the budget. Spending that officers decide counts against it, but a meeting's does not. */
export function withSpendingDecision(
  consortium: Consortium,
  { decisionId, by, motion }: Pick<RecordedConsortiumEvent<'DecisionTaken'>['data'], 'decisionId' | 'by' | 'motion'>,
  recordedAt: Instant,
): Consortium {
  const { subject, amount, endsAt } = motion;
  if (!amount) return consortium;
  if (subject === 'BUDGET' && endsAt) return withBudget(consortium, { amount, endsAt }, recordedAt);
  if (subject === 'APPROVE_COSTS') return withCounting(consortium, recordedAt);
  const isByOfficers = subject === 'SPEND' && by === 'OFFICERS';
  return isByOfficers ? withSpent(consortium, decisionId, () => ({ billed: amount.minor })) : consortium;
}

export const withoutSpendingDecision = (consortium: Consortium, decisionId: string): Consortium =>
  withSpent(consortium, decisionId, () => ({ billed: 0 }));

type Noted = RecordedConsortiumEvent<'SpendingNoted'>['data'];

function addNotedAmount({ on: spentOn, stage, amount: { minor } }: Noted, spent: Spent): Partial<Spent> {
  if (stage === 'ADVANCED') return { advanced: spent.advanced + minor };
  if (stage === 'ACQUIRED') return { billed: spent.billed + minor, assumed: 0 };
  // An own expense counts as ordered while it waits for approval, and only as billed afterwards.
  if (stage === 'BILLED') return { billed: spent.billed + minor, ...(isOwnExpense(spentOn) && { ordered: 0 }) };
  return { ordered: minor };
}

export function withNotedSpending(consortium: Consortium, noted: Noted): Consortium {
  const { spending } = consortium;
  const { on: spentOn, causeId, aboveLimit } = noted;
  if (!spending) return consortium;
  const withCause = { ...consortium, spending: { ...spending, causes: spending.causes.add(causeId) } };
  return withSpent(withCause, spentOn, (spent) => ({
    ...addNotedAmount(noted, spent),
    ...(aboveLimit && { excess: aboveLimit.minor }),
  }));
}
