// In a joint sale, members can get advances before the buyer has paid. The terms may let them keep an advance above
// what they earn in the end. This file says who bears that: a member that got 500 and earned 450 keeps 50, which fall
// on the buyer, the association's free reserve, or the association as a loss. A "sharing" divides the proceeds among
// members.
import { sumBy } from 'es-toolkit';
import { money } from '@jointly/kernel';
import { isComplete } from './phase';
import { listShares, totalCost } from './sharing';
import type { Sale } from './state';

/** Calculates by how much the members' totals and the costs exceed the income, because members keep their advances. */
function totalKeptAdvances(sale: Sale): number {
  const dueToMembers = sumBy(listShares(sale), ({ due }) => due.minor);
  const income = sumBy([...sale.lots.values()], ({ result }) => result?.amount.minor ?? 0);
  return dueToMembers + totalCost(sale) - income;
}

/**
 * Divides a change of what members keep. A rise falls on the buyer or the free reserve, if they paid the advances, and
 * what they don't cover is the association's loss. A fall first lowers that loss (`lost`), and then goes back to the
 * reserve or the buyer.
 */
function divideChange({ currency, terms, lost }: Sale, changeMinor: number, freeReserve: number) {
  const fromBuyer = terms.advancesFrom === 'BUYER' ? changeMinor : 0;
  const reservePart =
    changeMinor < 0 ? Math.min(0, changeMinor + lost) : Math.min(changeMinor, Math.max(0, freeReserve));
  const fromReserve = terms.advancesFrom === 'RESERVE' ? reservePart : 0;
  return {
    fromBuyer: money(fromBuyer, currency),
    fromReserve: money(fromReserve, currency),
    lost: money(changeMinor - fromBuyer - fromReserve, currency),
  };
}

/** Covers what members keep once all income is known. `sale.borne` is the part that earlier sharings have covered. */
export const coverKeptAdvances = (sale: Sale, freeReserve: number) =>
  divideChange(sale, isComplete(sale) ? totalKeptAdvances(sale) - sale.borne : 0, freeReserve);

/** Gives back all that earlier sharings have covered. */
export const releaseKeptAdvances = (sale: Sale) => divideChange(sale, 0 - sale.borne, 0);
