// A basket that was entered for the wrong member can be moved to the right one. Returned crates and bottles ("empties")
// follow it, as far as they can be from that basket. If it had 3 crates and the wrong member returned 5, then 3 move.
// The other 2 are from that member's earlier baskets, and stay.
import { partition, sumBy } from 'es-toolkit';
import { Map } from 'immutable';
import { Decimal, money, sumMinor, type EnterpriseId } from '@jointly/kernel';
import { getOrThrow } from '../../../framework/get-or-throw';
import type { MovedBetween } from '../../../joint-action/moving';
import type { ArticleQuantity } from '../events/billing';
import { isByDeposit, sumHeldDeposits } from '../extras/deposits';
import type { Articles } from '../price-list/price-list';
import type { HandedOut, Round } from '../state';
import { takenAtAnyPrice } from './held-empties';
import { depositsOn } from './order';

/** Lists the member's empties, without those that it had returned before a basket was moved to it. */
function listMovable({ empties, ownEmpties }: Round, member: EnterpriseId): ArticleQuantity[] {
  return [...(empties?.get(member)?.sortBy((_line, code) => code) ?? [])].map(([article, { quantity }]) => ({
    article,
    quantity: Decimal.max(0, Decimal.sub(quantity, ownEmpties?.get(member)?.get(article) ?? 0)).toFixed(),
  }));
}

/**
 * Lists the empties that follow the member's basket. Those of a named article move up to the quantity taken. Those that
 * were entered only by the value of their deposit move as far as the basket's remaining deposits cover them.
 */
export function listMovedEmpties(round: Round, articles: Articles, member: EnterpriseId): ArticleQuantity[] {
  if (!round.empties?.has(member)) return [];
  const valueOf = (line: ArticleQuantity) => sumMinor(depositsOn(articles, [line]));
  const [byDeposit, byArticle] = partition(listMovable(round, member), ({ article }) => isByDeposit(round, article));
  const moved = byArticle.map(({ article, quantity }) => ({
    article,
    quantity: Decimal.min(quantity, takenAtAnyPrice(round, member, article)).toFixed(),
  }));
  const basketDeposits = sumHeldDeposits({ ...round, empties: Map() }, articles, member);
  for (const line of byDeposit.filter((returned) => valueOf(returned) > 0)) {
    const covered = Decimal.mul(line.quantity, basketDeposits - sumBy(moved, valueOf)).divToInt(valueOf(line));
    moved.push({ ...line, quantity: covered.clamp(0, line.quantity).toFixed() });
  }
  return moved.filter(({ quantity }) => quantity !== '0');
}

/** Moves the amount that a second person allowed to be refunded beyond the paid deposits. */
function moveApprovedExcess({ beyondDeposits, currency }: Round, { fromEnterpriseId, enterpriseId }: MovedBetween) {
  if (!beyondDeposits?.has(fromEnterpriseId)) return {};
  const minor = sumBy([fromEnterpriseId, enterpriseId], (member) => beyondDeposits.get(member)?.minor ?? 0);
  return { beyondDeposits: beyondDeposits.delete(fromEnterpriseId).set(enterpriseId, money(minor, currency)) };
}

/** Returns the fields of the round that change. */
export function moveEmpties(round: Round, move: MovedBetween, lines: readonly ArticleQuantity[]): Partial<Round> {
  const { fromEnterpriseId: wrongMember, enterpriseId: rightMember } = move;
  if (!round.empties) return {};
  let ofRight = round.empties.get(rightMember) ?? Map<string, HandedOut>();
  const ownCounts = ofRight.map(({ quantity }) => quantity);
  const ownEmpties = (round.ownEmpties ?? Map<EnterpriseId, typeof ownCounts>()).set(rightMember, ownCounts);
  if (lines.length === 0) return { ownEmpties };
  let ofWrong = getOrThrow(round.empties, wrongMember);
  for (const { article, quantity } of lines) {
    const entry = getOrThrow(ofWrong, article);
    const rest = Decimal.sub(entry.quantity, quantity).toFixed();
    const total = Decimal.sum(ownCounts.get(article, '0'), quantity).toFixed();
    ofWrong = rest === '0' ? ofWrong.delete(article) : ofWrong.set(article, { ...entry, quantity: rest });
    ofRight = ofRight.set(article, { ...ofRight.get(article), ...entry, quantity: total });
  }
  const empties = round.empties.set(wrongMember, ofWrong).set(rightMember, ofRight);
  return { empties: empties.filter(({ size }) => size > 0), ownEmpties, ...moveApprovedExcess(round, move) };
}
