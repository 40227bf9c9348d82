// Finds out from the balances in messages of mobile money whether each payment came in (sign 1) or went out (sign -1).
// After a balance of 1,000, a payment of 200 with a fee of 5 and a new balance of 795 fits only the sign -1. Unlike the
// rows of a statement, messages are often incomplete, and can be about several wallets.
import { sortBy, sumBy } from 'es-toolkit';
import { listPossibleOrders, type Sign, type Step } from '../table/balance';

/** With more earlier balances to choose from, round amounts would fit by chance. */
const mostWallets = 3;

/** The signs with which each balance follows from an earlier one. A message that can't be checked has no entry. */
export type FittingSigns = ReadonlyMap<Step, readonly Sign[]>;

/**
 * A step is one message with its amount, its fee (`charged`) and its balance. If the days don't show which end of the
 * list is the oldest, both orders are tried, and the one wins in which more balances fit. A tie gives no result.
 */
export function findFittingSigns(steps: readonly Step[]): FittingSigns {
  const [best, other] = sortBy(listPossibleOrders(steps).map(followBalances), [(fits) => -scoreFits(fits)]);
  const isUnclear = !best || (other && scoreFits(best) > 0 && scoreFits(best) === scoreFits(other));
  return isUnclear ? new Map() : best;
}

/** A balance that fits gets one point, or two if its sign agrees with the message's verb, such as "received". */
const scoreFits = (fits: FittingSigns): number =>
  sumBy([...fits], ([{ sign }, signs]) => (sign && signs.includes(sign) ? 2 : Math.sign(signs.length)));

function followBalances(oldestFirst: readonly Step[]): FittingSigns {
  const fits = new Map<Step, Sign[]>();
  // The last balance of each wallet, the latest first. After a missing message, a wallet looks like a new one.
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
