// Things without a hard baseline can recover a loss, but never create a saving. Nothing else is kept out of savings,
// apart from grants.
import { sortBy, sumBy } from 'es-toolkit';
import { bookOf, calculateStock, orderRound, type Round } from '@jointly/domain';
import { groupBy, type Money } from '@jointly/kernel';
import { sumPayable } from '../../books';
import { addUpResultLines } from '../../figures';
import { roundOf } from '../../moves/round-billing';
import { requireThat } from '../law';
import { sumUsedUp } from './outsiders';
import { sumAmount, sumTransfers, type Pocket } from './pocket';

export function checkUncounted(pocket: Pocket): void {
  const { name, action, lines, debts } = pocket;
  if (action.kind === 'orderRound') return;
  const { saved, costAlone, incomeAlone, uncounted, uncompared } = addUpResultLines(lines);
  const proceeds = sumPayable(debts.filter((debt) => debt.against === 'income' && !debt.action?.part));
  const isCompared = costAlone.minor > 0 || incomeAlone.minor > 0;
  const givenUp = sumBy(debts, ({ minor, lost }) => (minor < 0 ? lost : 0));
  // A supplier's credit notes can exceed its invoices, once their tax is reclaimed.
  const refunded = action.kind === 'bulkPurchase' ? -sumUsedUp(pocket) : 0;
  const fromOutsiders = Math.max(proceeds + givenUp, refunded);
  requireThat(isCompared || saved.minor <= fromOutsiders, `${name} saved ${saved.minor} without a hard baseline.`);
  if (action.kind !== 'sharedAsset' || lines.some(({ enterprise, amounts }) => enterprise && amounts.uncompared))
    return;
  const upkeep = -sumPayable(debts.filter(({ against }) => against === 'cost'));
  const grantedUpkeep = Math.min(
    upkeep,
    sumBy(pocket.grants, ({ minor }) => Math.max(0, minor)),
  );
  const grantedWear = sumTransfers(pocket, 'asset', 'grant');
  requireThat(
    uncounted.minor >= grantedWear && uncounted.minor <= grantedWear + grantedUpkeep + 1 && uncompared.minor === 0,
    `${name} leaves ${uncounted.minor} uncounted, and grants paid ${grantedWear}.`,
  );
}

/** A round's margin counts as far as the leftovers of its book go, and no further. */
export function checkLeftovers(pockets: readonly Pocket[]): void {
  for (const ofBook of groupBy(pockets, ({ action }) => bookOf(action.id)).values()) {
    // The surplus of a purchase is a part of what the association bore for it.
    const purchases = ofBook.filter(({ action }) => action.kind === 'bulkPurchase');
    const allocations = purchases.flatMap(({ events }) => events.filter(({ type }) => type === 'CostsAllocated'));
    const mostSurplus = sumBy(allocations, ({ data }) => Math.max(0, (data['borneByAssociation'] as Money).minor));
    checkRounds(
      ofBook.filter(({ action }) => action.kind === 'orderRound'),
      mostSurplus,
    );
  }
}

/** Adds the round as it stood at its last billing. A round that was never billed is left out. */
function readAsBilled(pocket: Pocket) {
  const events = pocket.events.filter(({ stream }) => stream.startsWith('orderRound-'));
  const billings = events.filter(({ type }) => type === 'RoundBillingFinished');
  if (!billings[0]) return [];
  const untilBilled = events.slice(0, events.indexOf(billings.at(-1)!) + 1);
  const round = untilBilled.reduce(
    (state, event) => orderRound.evolve(state, event as never),
    orderRound.initial,
  ) as Round;
  return {
    ...pocket,
    round,
    // A corrected day of the receipt moves the bills without a new billing.
    receivedAt: (roundOf(pocket.play, pocket.action.id).receipt ?? round.receipt)?.receivedAt,
    billedAt: pocket.play.world.log.indexOf(billings[0]),
  };
}

function checkRounds(pockets: readonly Pocket[], mostSurplus: number): void {
  const shelf = { leftovers: 0 };
  for (const { name, round, lines, debts, postings } of sortBy(pockets.flatMap(readAsBilled), [
    'receivedAt',
    'billedAt',
  ])) {
    const { leftovers, ...stock } = calculateStock(round);
    const margin = Math.max(0, stock.margin) + stock.credits;
    const beyondLeftovers = Math.max(0, margin - shelf.leftovers - leftovers);
    shelf.leftovers = Math.max(0, shelf.leftovers + leftovers - margin);
    const changesOfBills =
      sumBy(debts, ({ lost }) => lost) +
      sumBy(postings, ({ byDispute, amount }) => (byDispute ? Math.abs(amount.minor) : 0));
    const withheld = sumAmount(lines, 'uncounted');
    const fits =
      withheld <= beyondLeftovers + changesOfBills && withheld >= beyondLeftovers - changesOfBills - mostSurplus;
    requireThat(fits, `${name} leaves ${withheld} uncounted, and took in ${beyondLeftovers} beyond the leftovers.`);
  }
}
