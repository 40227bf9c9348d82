// Follows the balances in messages of mobile money. Unlike the rows of a statement, messages are often incomplete, and
// can be about several wallets.
import { sortBy, sumBy } from 'es-toolkit';
import { listPossibleOrders, type Sign, type Step } from '../table/balance';

/** With more earlier balances to choose from, round amounts would fit by chance. */
const mostWallets = 3;

/** The signs with which each balance follows from an earlier one. A message that can't be checked has no entry. */
export type FittingSigns = ReadonlyMap<Step, readonly Sign[]>;

/** If the days don't show which end is the oldest, the order counts in which more balances fit. */
export function findFittingSigns(steps: readonly Step[]): FittingSigns {
  const [best, other] = sortBy(listPossibleOrders(steps).map(followBalances), [(fits) => -scoreFits(fits)]);
  const isUnclear = !best || (other && scoreFits(best) > 0 && scoreFits(best) === scoreFits(other));
  return isUnclear ? new Map() : best;
}

/** A balance counts twice if it also agrees with the verb. */
const scoreFits = (fits: FittingSigns): number =>
  sumBy([...fits], ([{ sign }, signs]) => (sign && signs.includes(sign) ? 2 : Math.sign(signs.length)));

function followBalances(oldestFirst: readonly Step[]): FittingSigns {
  const fits = new Map<Step, Sign[]>();
  // The last balance of each wallet, with the latest first. A gap looks like another wallet.
  let wallets: number[] = [];
  for (const step of oldestFirst) {
    const { amount, charged, balance } = step;
    const [latest] = wallets;
    if (balance === undefined) {
      if (latest !== undefined && step.sign) wallets.unshift(latest + step.sign * amount - charged);
      continue;
    }
    const balanceBefore = (sign: Sign) => balance - sign * amount + charged;
    const signs = ([1, -1] as const).filter((sign) => wallets.includes(balanceBefore(sign)));
    if (latest !== undefined) fits.set(step, signs);
    const wallet = wallets.findIndex((earlier) => signs.map(balanceBefore).includes(earlier));
    wallets = [balance, ...wallets.filter((_, index) => index !== wallet)].slice(0, mostWallets);
  }
  return fits;
}
