// Books the cost of an order round that members don't pay (`borne`). The association's reserve pays what it can, and
// the rest is written off. Later sales from the shelf first reverse ("recover") such write-offs. Amounts are in minor
// units.
//
// Example: leftovers cost 40 and the reserve has 25, so 15 are written off. The next round sells some of them for 20.
// That recovers the 15, and adds 5 to the reserve.
import { clamp, sumBy } from 'es-toolkit';
import type { AccountState } from '../../../accounts/state/account';
import { sumOtherLeftovers } from '../../../accounts/state/store';
import { actionOf } from '../action';
import type { Round } from '../state';
import { calculateLeftovers, sumFromShelf, type Bills } from './stock';

export interface OwnBook {
  readonly account: AccountState;
  /** What the reserve may pay, without what this round added to it. */
  readonly reserve: number;
}

/** Sums what members pay for goods from the shelf. The round's own leftovers, sold at a lower price, don't count. */
function sumShelfSales(round: Round, bills: Bills): number {
  if (!round.extras) return 0;
  const isFromShelf = ({ code = '' }) => round.extras?.get(code)?.source === 'SHELF';
  return sumBy(bills, ({ lines }) => sumFromShelf(round, { lines: lines.filter(isFromShelf) }, 'GOODS'));
}

/**
 * Calculates how much of other rounds' write-offs these sales reverse. A later billing keeps what was recovered, and
 * adds at most the rise in sales. If sales of 20 had recovered 15 and now rise to 22, they recover 15 to 17.
 */
function calculateRecovered(round: Round, sales: number, account: AccountState): number {
  if (sales === 0) return 0;
  const last = round.billing?.shelf ?? { sales: sumShelfSales(round, [...round.bills.values()]), recovered: 0 };
  const most = last.recovered + Math.max(0, sales - last.sales);
  const writtenOff = sumOtherLeftovers(account, actionOf(round));
  return Math.min(sales, clamp(writtenOff, last.recovered, most));
}

/** A gain goes to the reserve. What the reserve can't pay is a loss. */
function calculateReservePart({ billing }: Round, cost: number, reserve: number): number {
  const alreadyPaid = Math.max(0, billing?.fromReserve.minor ?? 0);
  // The reserve holds the gain of an earlier billing, which this billing replaces.
  const earlierGain = Math.max(0, -(billing?.fromReserve.minor ?? 0));
  return Math.min(cost, Math.max(0, reserve - earlierGain) + alreadyPaid);
}

/** `unsold` is the part of the round's write-off that is for leftovers, and that later sales can recover. */
export function divideBorneCost(round: Round, bills: Bills, borne: number, { account, reserve }: OwnBook) {
  const sales = sumShelfSales(round, bills);
  const recovered = calculateRecovered(round, sales, account);
  const fromReserve = calculateReservePart(round, borne + recovered, reserve);
  const loss = borne + recovered - fromReserve;
  const ownSold = sumBy(bills, (bill) => sumFromShelf(round, bill, 'GOODS')) - recovered;
  const unsold = loss > 0 ? clamp(calculateLeftovers(round, bills) - ownSold, 0, loss) : 0;
  return { fromReserve, shelf: { sales, recovered, unsold } };
}
