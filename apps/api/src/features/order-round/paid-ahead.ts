// The terms of a round can ask members to pay ahead. This file finds whether a member's credit covers its basket.
// The same credit can't cover two baskets, so the rounds that are ordered earlier use it first. For example, a member
// has a credit of 100, and its basket in an earlier round needs 70. Then 30 are left for this round.
import { mapAsync, sortBy, sumBy } from 'es-toolkit';
import {
  accountStream,
  amountPaidAhead,
  bookOf,
  creditForAction,
  isInOrder,
  limitWithTax,
  type AccountState,
  type Round,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { money, type ActionRef, type EnterpriseId, type Money } from '@jointly/kernel';
import { loadRound, type LoadedRound } from './reading';
import { wholeList } from '@jointly/read-models';

/** The figures of a basket for which paying ahead does not apply or is not shown. */
export const nothingAhead = { credit: null, waived: null, isPaidAhead: null };

const toActionRef = (id: string): ActionRef => ({ kind: 'orderRound', id });

/**
 * Loads the rounds that use a member's credit before this round does. They are the unbilled rounds of the same book
 * that ask for payment ahead and come earlier in turn: ordered rounds first, and then the others by their deadlines.
 */
async function loadEarlierRounds({ roundId }: Round, models: ReadModels): Promise<LoadedRound[]> {
  const phase = ['OPEN', 'CLOSED', 'ORDERED', 'RECEIVED'];
  const { entries } = await models.orderRounds.rounds(wholeList, { phase });
  const roundsInBook = entries.filter(({ id }) => bookOf(id) === bookOf(roundId));
  const roundsInTurn = sortBy(roundsInBook, [({ orderedAt }) => (orderedAt ? 0 : 1), 'closesAt', 'since']);
  const ownIndex = roundsInTurn.findIndex(({ id }) => id === roundId);
  const roundsBeforeOwn = ownIndex < 0 ? roundsInTurn : roundsInTurn.slice(0, ownIndex);
  const earlierRounds = roundsBeforeOwn.filter(({ terms }) => terms.paidAhead);
  return mapAsync(earlierRounds, ({ id }) => loadRound(id, models));
}

/**
 * Calculates how much of a member's free credit its baskets in these rounds use up. Free credit is not tied to a joint
 * action. A basket uses it only for the amount that the member's advance and waiver for that round do not cover.
 */
function calculateCreditInUse(account: AccountState, member: EnterpriseId, rounds: readonly LoadedRound[]): number {
  // `creditForAction` returns the advance for a joint action plus the free credit. No joint action has the empty id.
  const actionWithoutAdvance = toActionRef('');
  const freeCredit = creditForAction(account, actionWithoutAdvance);
  const neededCredit = sumBy(rounds, ({ round, articles }) => {
    const basket = round.baskets.get(member);
    if (!isInOrder(basket)) return 0;
    const advance = creditForAction(account, toActionRef(round.roundId)) - freeCredit;
    const waived = round.waivers?.get(member) ?? 0;
    return Math.max(0, limitWithTax(round, articles, basket.lines).minor - advance - waived);
  });
  return Math.min(neededCredit, Math.max(0, freeCredit));
}

/**
 * Returns a function that finds what a member has paid ahead for its basket, and what it need not pay ahead (`waived`).
 * These figures exist only until the order, and only if the round's terms ask members to pay ahead.
 */
export async function loadPaidAheadFinder(round: Round, models: ReadModels) {
  const isBeforeOrder = round.status === 'OPEN' || round.status === 'CLOSED';
  if (!round.terms.paidAhead || !isBeforeOrder) return () => nothingAhead;
  const earlierRounds = await loadEarlierRounds(round, models);
  return async (member: EnterpriseId, { limitWithTax: limit }: { readonly limitWithTax: Money }) => {
    const { state } = await models.load<AccountState>(accountStream(models.association, member, bookOf(round.roundId)));
    const action = toActionRef(round.roundId);
    // Newer prices may have made the basket cheaper than its waiver.
    const waived = Math.min(limit.minor, round.waivers?.get(member) ?? 0);
    const creditInUse = calculateCreditInUse(state, member, earlierRounds);
    return {
      credit: money(creditForAction(state, action) - creditInUse, round.currency),
      waived: waived > 0 ? money(waived, round.currency) : null,
      isPaidAhead: amountPaidAhead(state, action, waived) - creditInUse >= limit.minor,
    };
  };
}
