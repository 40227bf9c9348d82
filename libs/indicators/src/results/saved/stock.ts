// Leftovers are a cost when they are bought. A round's "margin" recovers that cost: what the association keeps for
// goods from its shelf, and its fee on goods without a hard baseline. A margin beyond the book's leftovers is no saving.
import { sortBy, sumBy } from 'es-toolkit';
import { getOrAdd, sumMinor, type ResultFact } from '@jointly/kernel';
import type { ResultLine } from '../line';
import type { FactNamed, StandingFacts } from '../standing-facts';
import { withheldLine } from './withheld-gain';
import { scale } from './comparisons';

/** What the earlier joint actions of a book mean for one round, in minor units. */
export interface StockUse {
  /** The part of the round's margin that recovers no leftovers. */
  readonly gain: number;
  /** The change of the deposits that the association holds for crates from its shelf. */
  readonly heldDeposits: number;
}

/** What a book has not recovered or paid back yet. `crates` are refunds that no supplier has credited. */
type Shelf = Record<'leftovers' | 'deposits' | 'crates', number>;

function useShelf(
  shelf: Shelf,
  { leftovers, margin = 0, deposits = 0, refunds = 0, credits = 0 }: FactNamed<'stock'>,
): StockUse {
  // A refund beyond the held deposits is for a supplier's crates too.
  const heldDeposits = Math.max(deposits, -shelf.deposits);
  const crates = shelf.crates + refunds + heldDeposits - deposits;
  // A credit beyond the returned crates is a rebate.
  const takings = Math.max(0, margin) + Math.max(0, credits - crates);
  const recovered = Math.min(takings, shelf.leftovers + leftovers);
  shelf.deposits += heldDeposits;
  shelf.crates = Math.max(0, crates - credits);
  shelf.leftovers += leftovers - recovered;
  return { gain: takings - recovered, heldDeposits };
}

/** Follows each book's leftovers through its joint actions, in the order of their deliveries. */
export function followStock(recorded: readonly ResultFact[]): Map<string, StockUse> {
  const latestByAction = new Map<string, FactNamed<'stock'>>();
  for (const fact of recorded) if (fact.fact === 'stock') latestByAction.set(fact.action.id, fact);
  const shelves = new Map<string, Shelf>();
  const uses = new Map<string, StockUse>();
  for (const stock of sortBy([...latestByAction.values()], ['at'])) {
    const shelf = getOrAdd(shelves, stock.book, () => ({ leftovers: 0, deposits: 0, crates: 0 }));
    uses.set(stock.action.id, useShelf(shelf, stock));
  }
  return uses;
}

/** What the association does not keep after all. A reduction uses up its part first, and a write-off in proportion. */
function calculateUnpaidMargin(facts: StandingFacts, use: FactNamed<'compared'>): number {
  const { bill, uncompared } = use;
  if (bill <= 0 || !uncompared) return 0;
  const { net, kept } = uncompared;
  const reduction = Math.min(bill, -sumMinor(facts.about(use, 'disputed')));
  const keptAfterReduction = Math.max(0, kept - scale(Math.max(net, kept), reduction, bill));
  const paid = bill - reduction - sumBy(facts.about(use, 'item'), ({ lost }) => lost);
  return kept - scale(keptAfterReduction, Math.max(0, paid), bill - reduction);
}

/** Withholds the part of a round's margin that recovers no leftovers, and the deposits that will be paid back. */
export function withholdMargin(facts: StandingFacts, stockUse?: StockUse): ResultLine[] {
  const [stock] = facts.named('stock');
  if (!stock || !stockUse) return [];
  const { gain, heldDeposits } = stockUse;
  const unpaid = sumBy(facts.named('compared'), (use) => calculateUnpaidMargin(facts, use));
  const withheld = gain + heldDeposits - Math.min(unpaid, gain + Math.max(0, heldDeposits));
  return [withheldLine(facts, facts.dateOf(stock), withheld)];
}
