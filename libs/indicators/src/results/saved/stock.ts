// Leftovers are a cost when they are bought. A round's "margin" recovers that cost: what the association keeps for
// goods from its shelf, and its fee on goods without a hard baseline. A margin beyond the book's leftovers is no saving.
import { clamp, sortBy, sumBy } from 'es-toolkit';
import { getOrAdd, sumMinor, type ResultFact } from '@jointly/kernel';
import type { ResultLine } from '../line';
import type { FactNamed, StandingFacts } from '../standing-facts';
import { withheldLine } from './association';
import { scale } from './comparisons';

/** What the earlier joint actions of a book mean for one round, in minor units. */
export interface StockUse {
  /** The cost of leftovers that the round's margin recovers. */
  readonly recovered: number;
  /** The change of the deposits that the association holds for crates from its shelf. */
  readonly heldDeposits: number;
}

/** Follows each book's leftovers through its joint actions, in the order of their deliveries. */
export function followStock(recorded: readonly ResultFact[]): Map<string, StockUse> {
  const latestByAction = new Map<string, FactNamed<'stock'>>();
  for (const fact of recorded) if (fact.fact === 'stock') latestByAction.set(fact.action.id, fact);
  const shelves = new Map<string, { leftovers: number; deposits: number }>();
  const uses = new Map<string, StockUse>();
  for (const { action, book, leftovers, margin, deposits } of sortBy([...latestByAction.values()], ['at'])) {
    const shelf = getOrAdd(shelves, book, () => ({ leftovers: 0, deposits: 0 }));
    const recovered = clamp(margin, 0, shelf.leftovers + leftovers);
    // A refund beyond the held deposits is for a supplier's crates. It is a cost until the supplier credits them.
    const heldDeposits = Math.max(deposits, -shelf.deposits);
    shelf.leftovers += leftovers - recovered;
    shelf.deposits += heldDeposits;
    uses.set(action.id, { recovered, heldDeposits });
  }
  return uses;
}

/** The share of a member's margin that was written off, or that mediators took off its bill. */
function calculateUnpaidMargin(facts: StandingFacts, use: FactNamed<'compared'>): number {
  const unpaid = sumBy(facts.about(use, 'item'), ({ lost }) => lost) - sumMinor(facts.about(use, 'disputed'));
  return use.bill <= 0 ? 0 : scale(use.margin ?? 0, Math.min(unpaid, use.bill), use.bill);
}

/** Withholds the part of a round's margin that recovers no leftovers, and the deposits that will be paid back. */
export function withholdMargin(facts: StandingFacts, stockUse?: StockUse): ResultLine[] {
  const [stock] = facts.named('stock');
  if (!stock || !stockUse) return [];
  const margin = stock.margin - sumBy(facts.named('compared'), (use) => calculateUnpaidMargin(facts, use));
  const withheld = Math.max(0, margin - stockUse.recovered) + stockUse.heldDeposits;
  return [withheldLine(facts, facts.dateOf(stock), withheld)];
}
