// A budget is one sum. Own expenses and joint actions use it up, as far as no meeting approved them separately.
import { sumBy } from 'es-toolkit';
import { money, type Money } from '@jointly/kernel';
import type { BookOwner, Spent } from './state';

/** In minor units: what all budgets have covered of one thing. An order, its advance and its bill count once. */
export function coveredByBudgets({ spending, approved }: BookOwner, on: string): number {
  const spent = spending?.byThing.get(on);
  return spent ? Math.max(0, largestOf(spent) - (approved.get(on)?.minor ?? 0)) : 0;
}

const largestOf = ({ ordered, advanced, billed, assumed }: Spent): number =>
  Math.max(ordered, advanced, billed + assumed);

/** What was spent since the present budget was approved. It can be more than the budget. */
export function spentOfBudget(owner: BookOwner): Money {
  const things = [...(owner.spending?.byThing ?? [])];
  const minor = sumBy(things, ([on, { before }]) => Math.max(0, coveredByBudgets(owner, on) - before));
  return money(minor, owner.currency);
}

/** Zero if there is no budget. */
export const leftOfBudget = (owner: BookOwner): Money =>
  money(owner.budget ? Math.max(0, owner.budget.amount.minor - spentOfBudget(owner).minor) : 0, owner.currency);
