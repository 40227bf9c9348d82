// The members of a consortium can approve a budget: one sum that its officers may spend. Own expenses and joint actions
// use it up, as far as no meeting approved them separately. If a purchase costs 800, and a meeting approved 500 for
// that purchase, it uses up 300 of the budget.
import { sumBy } from 'es-toolkit';
import { money, type Money } from '@jointly/kernel';
import type { BookOwner, Spent } from './state';

/** Calculates in minor units what all budgets so far have covered of one joint action or own expense. */
export function coveredByBudgets({ spending, approved }: BookOwner, purposeId: string): number {
  const spentAmounts = spending?.byThing.get(purposeId);
  if (!spentAmounts) return 0;
  const approvedSeparately = approved.get(purposeId)?.minor ?? 0;
  return Math.max(0, countedAmount(spentAmounts) - approvedSeparately);
}

/**
 * Returns the amount that counts as spent. An order, its advance and its bill are the same money, so only the largest
 * counts. `assumed` stands for the price of an asset that was approved before spending was counted.
 */
const countedAmount = ({ ordered, advanced, billed, assumed }: Spent): number =>
  Math.max(ordered, advanced, billed + assumed);

/** What was spent since the present budget was approved. It can be more than the budget. */
export function spentOfBudget(owner: BookOwner): Money {
  const spentByPurpose = [...(owner.spending?.byThing ?? [])];
  // The part that earlier budgets covered does not count against the present budget.
  const minor = sumBy(spentByPurpose, ([purposeId, { before: coveredEarlier }]) =>
    Math.max(0, coveredByBudgets(owner, purposeId) - coveredEarlier),
  );
  return money(minor, owner.currency);
}

/** The ids of the joint actions and expenses that count against the present budget. */
export function listBudgetedPurposes(owner: BookOwner): string[] {
  if (!owner.budget) return [];
  return [...(owner.spending?.byThing ?? [])]
    .filter(([purposeId, { before: coveredEarlier }]) => coveredByBudgets(owner, purposeId) > coveredEarlier)
    .map(([purposeId]) => purposeId);
}

/** What is left of the present budget. It is zero if there is no budget. */
export function leftOfBudget(owner: BookOwner): Money {
  if (!owner.budget) return money(0, owner.currency);
  return money(Math.max(0, owner.budget.amount.minor - spentOfBudget(owner).minor), owner.currency);
}
