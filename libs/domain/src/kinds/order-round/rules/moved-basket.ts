// What changes if a basket was entered for the wrong member, and is moved to the right one.
import { Map } from 'immutable';
import { ifSet, money, type EnterpriseId, type EventId } from '@jointly/kernel';
import { withWaiver } from '../../../accounts/rules/waiver';
import type { Values } from '../../../framework/changes';
import { getOrThrow } from '../../../framework/get-or-throw';
import type { MovedBetween } from '../../../joint-action/moving';
import { isInOrder, type Basket, type Round } from '../state';
import { listTakenQuantities } from './quantities';

/** Whether the member has a basket in the order, or takes leftovers. */
export const takesPart = ({ baskets, handOuts }: Round, member: EnterpriseId): boolean =>
  isInOrder(baskets.get(member)) || handOuts.get(member)?.some(({ quantity }) => quantity !== '0') === true;

const noLines = { lines: [], goods: 0, limit: 0 };

/** The basket keeps its number, so ties and shared lines come out as before. The wrong member gets an empty one. */
function moveBaskets({ baskets, numbered }: Round, move: MovedBetween, statedIn?: EventId) {
  const { fromEnterpriseId: wrong, enterpriseId: right } = move;
  const basket = getOrThrow(baskets, wrong);
  // `isInOrder` is a type guard. It gets a copy, so that it does not narrow the type of `basket`.
  const { lines, goods, limit } = isInOrder({ ...basket }) ? basket : noLines;
  const moved: Basket = {
    enterpriseId: right,
    number: basket.number,
    lines,
    goods,
    limit,
    statedIn,
    ...ifSet({ changes: basket.changes }),
  };
  // The wrong member gets the right member's former number. Zero means that there was none.
  const number = baskets.get(right)?.number || numbered + 1;
  return {
    baskets: baskets.set(right, moved).set(wrong, { enterpriseId: wrong, number, ...noLines }),
    numbered: Math.max(number, numbered),
  };
}

/** A wrong member that was billed keeps an empty hand-out, so that the next billing credits it. */
export function withMovedBasket(round: Round, move: MovedBetween, eventId?: EventId): Round {
  const { fromEnterpriseId: wrong, enterpriseId: right } = move;
  const swap = (id: EnterpriseId): EnterpriseId => {
    if (id === wrong) return right;
    return id === right ? wrong : id;
  };
  const moveEntry = <Value>(entries: Map<EnterpriseId, Value>) => entries.delete(right).mapKeys(swap);
  const { allotted, replanned, handOuts, bills, billing } = round;
  const billedMembers = [wrong, right].filter((id) => bills.has(id));
  const emptyHandOuts: Round['handOuts'] = Map(billedMembers.map((id) => [id, Map<string, never>()] as const));
  const weights = billing?.weights.map((share) => ({ ...share, enterpriseId: swap(share.enterpriseId) })) ?? [];
  return {
    ...withWaiver(round, wrong, 0),
    ...moveBaskets(round, move, eventId),
    allotted: allotted.map(moveEntry),
    replanned: replanned.map(moveEntry),
    handOuts: emptyHandOuts.merge(moveEntry(handOuts)),
    ...(billing && { billing: { ...billing, weights } }),
    isUnbilled: true,
  };
}

/** Shows the person who confirms the move which goods the right member gets, and what was billed for them. */
export function describeMovedBasket({ fromEnterpriseId: wrong }: MovedBetween, round: Round): Values {
  const basket = round.baskets.get(wrong);
  const bill = round.bills.get(wrong);
  if (!basket) return {};
  const taken = [...listTakenQuantities(round, basket)].map(([article, quantity]) => ({ article, quantity }));
  return {
    lines: round.order ? taken : basket.lines,
    ...(bill ? { total: money(bill.sums.total, round.currency) } : { limit: money(basket.limit, round.currency) }),
  };
}
