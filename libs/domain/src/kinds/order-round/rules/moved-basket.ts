// What changes if a basket was entered for the wrong member, and is moved to the right one.
import { Map } from 'immutable';
import { Decimal, ifSet, money, type EnterpriseId, type EventId } from '@jointly/kernel';
import { withWaiver } from '../../../accounts/rules/waiver';
import type { Values } from '../../../framework/changes';
import { getOrThrow } from '../../../framework/get-or-throw';
import type { MovedBetween } from '../../../joint-action/moving';
import type { RoundData } from '../events';
import { isInOrder, type Basket, type Round, type SupplierInvoice } from '../state';
import { moveEmpties } from './moved-empties';
import { listTakenQuantities } from './quantities';

export type BasketMove = MovedBetween & Pick<RoundData<'BasketMoved'>, 'empties'>;

/** Whether the member has a basket in the order, or takes leftovers. */
export const takesPart = ({ baskets, handOuts }: Round, member: EnterpriseId): boolean =>
  isInOrder(baskets.get(member)) || handOuts.get(member)?.some(({ quantity }) => quantity !== '0') === true;

const noLines = { lines: [], goods: 0, limit: 0 };

/**
 * Gives the basket to the right member, and an empty basket to the wrong one. The moved basket keeps its number,
 * because the numbers decide ties when goods and charges are shared. `numbered` is the highest number of a basket.
 */
function moveBaskets({ baskets, numbered }: Round, move: MovedBetween, statedIn?: EventId) {
  const { fromEnterpriseId: wrongMember, enterpriseId: rightMember } = move;
  const basket = getOrThrow(baskets, wrongMember);
  // `isInOrder` is a type guard. It gets a copy, so that it does not narrow the type of `basket`.
  const { lines, goods, limit } = isInOrder({ ...basket }) ? basket : noLines;
  const movedBasket: Basket = {
    enterpriseId: rightMember,
    number: basket.number,
    lines,
    goods,
    limit,
    statedIn,
    ...ifSet({ changes: basket.changes }),
  };
  // The wrong member gets the right member's former number, or else a new one. Zero stands for no number.
  const formerNumber = baskets.get(rightMember)?.number ?? 0;
  const number = formerNumber === 0 ? numbered + 1 : formerNumber;
  return {
    baskets: baskets.set(rightMember, movedBasket).set(wrongMember, { enterpriseId: wrongMember, number, ...noLines }),
    numbered: Math.max(number, numbered),
  };
}

function withMovedReturns(paper: SupplierInvoice, move: MovedBetween): SupplierInvoice {
  const { fromEnterpriseId, enterpriseId } = move;
  const returned = paper.returned?.map((goods) =>
    goods.enterpriseId === fromEnterpriseId ? { ...goods, enterpriseId } : goods,
  );
  const replaces = paper.replaces && { ...paper.replaces, paper: withMovedReturns(paper.replaces.paper, move) };
  return { ...paper, ...ifSet({ returned, replaces }) };
}

/** The right member is asked to confirm the further goods, in addition to any that it was asked about already. */
function moveAsked({ asked }: Round, { fromEnterpriseId, enterpriseId }: MovedBetween): Partial<Round> {
  const moved = asked?.get(fromEnterpriseId);
  if (!asked || !moved) return {};
  const own = asked.get(enterpriseId);
  const totals = moved.map((line, code) => ({
    ...line,
    quantity: Decimal.sum(line.quantity, own?.get(code)?.quantity ?? 0).toFixed(),
  }));
  return { asked: asked.delete(fromEnterpriseId).set(enterpriseId, own?.merge(totals) ?? totals) };
}

/**
 * Returns the round after the move. The right member gets the basket, its goods and its part of the freight. Each of
 * the two members that was billed keeps at least an empty hand-out, so that the next billing corrects its bill.
 */
export function withMovedBasket(round: Round, move: BasketMove, eventId?: EventId): Round {
  const { fromEnterpriseId: wrongMember, enterpriseId: rightMember } = move;
  const swap = (id: EnterpriseId): EnterpriseId => {
    if (id === wrongMember) return rightMember;
    return id === rightMember ? wrongMember : id;
  };
  // This drops the right member's entry, and gives it the entry of the wrong member.
  const moveEntry = <Value>(entries: Map<EnterpriseId, Value>) => entries.delete(rightMember).mapKeys(swap);
  const { allotted, replanned, handOuts, bills, billing } = round;
  const billedMembers = [wrongMember, rightMember].filter((id) => bills.has(id));
  const emptyHandOuts: Round['handOuts'] = Map(billedMembers.map((id) => [id, Map<string, never>()] as const));
  const weights = billing?.weights.map((share) => ({ ...share, enterpriseId: swap(share.enterpriseId) })) ?? [];
  // A waiver is the amount that a member need not pay ahead for its basket.
  const noWaiver = 0;
  return {
    ...withWaiver(round, wrongMember, noWaiver),
    ...moveBaskets(round, move, eventId),
    // Moves up to release 0.6 lack `empties`. They left returned empties and unconfirmed goods with the wrong member.
    ...(move.empties && { ...moveEmpties(round, move, move.empties), ...moveAsked(round, move) }),
    invoices: round.invoices.map((paper) => withMovedReturns(paper, move)),
    allotted: allotted.map(moveEntry),
    replanned: replanned.map(moveEntry),
    handOuts: emptyHandOuts.merge(moveEntry(handOuts)),
    ...(billing && { billing: { ...billing, weights } }),
    isUnbilled: true,
  };
}

/** Shows the person who confirms the move which goods the right member gets, and what was billed for them. */
export function describeMovedBasket({ fromEnterpriseId: wrongMember }: MovedBetween, round: Round): Values {
  const basket = round.baskets.get(wrongMember);
  const bill = round.bills.get(wrongMember);
  if (!basket) return {};
  const takenLines = [...listTakenQuantities(round, basket)].map(([article, quantity]) => ({ article, quantity }));
  return {
    lines: round.order ? takenLines : basket.lines,
    ...(bill ? { total: money(bill.sums.total, round.currency) } : { limit: money(basket.limit, round.currency) }),
  };
}
