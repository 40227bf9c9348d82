// What a member has paid ahead for a round. One credit covers one basket: that of the round that is ordered first.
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
import { money, type EnterpriseId, type Money } from '@jointly/kernel';
import { loadRound, type LoadedRound } from './reading';
import { wholeList } from '@jointly/read-models';

export const nothingAhead = { credit: null, waived: null, isPaidAhead: null };

const toActionRef = (id: string) => ({ kind: 'orderRound', id });

/** The unbilled rounds that are paid ahead, and that are ordered already or close before this one. */
async function loadEarlierRounds({ roundId }: Round, models: ReadModels): Promise<LoadedRound[]> {
  const phase = ['OPEN', 'CLOSED', 'ORDERED', 'RECEIVED'];
  const { entries } = await models.orderRounds.rounds(wholeList, { phase });
  const inBook = entries.filter(({ id }) => bookOf(id) === bookOf(roundId));
  const inTurn = sortBy(inBook, [({ orderedAt }) => (orderedAt ? 0 : 1), 'closesAt', 'since']);
  const ownIndex = inTurn.findIndex(({ id }) => id === roundId);
  const earlier = inTurn.filter(({ terms }, index) => terms.paidAhead && (ownIndex < 0 || index < ownIndex));
  return mapAsync(earlier, ({ id }) => loadRound(id, models));
}

/** The part of the member's free credit that its baskets in these rounds need, beyond their own advances and waivers. */
function calculateCreditInUse(account: AccountState, member: EnterpriseId, rounds: readonly LoadedRound[]): number {
  // The credit for a joint action is its own advance plus the free credit. No joint action has the empty id.
  const freeCredit = creditForAction(account, toActionRef(''));
  const needed = sumBy(rounds, ({ round, articles }) => {
    const basket = round.baskets.get(member);
    if (!isInOrder(basket)) return 0;
    const advance = creditForAction(account, toActionRef(round.roundId)) - freeCredit;
    const waived = round.waivers?.get(member) ?? 0;
    return Math.max(0, limitWithTax(round, articles, basket.lines).minor - advance - waived);
  });
  return Math.min(needed, Math.max(0, freeCredit));
}

/**
 * Returns a function that finds what a member has paid ahead for its basket, and what it need not pay ahead (`waived`).
 * These figures exist only until the order, and only if the round's terms ask members to pay ahead.
 */
export async function loadPaidAheadFinder(round: Round, models: ReadModels) {
  if (!round.terms.paidAhead || (round.status !== 'OPEN' && round.status !== 'CLOSED')) return () => nothingAhead;
  const earlier = await loadEarlierRounds(round, models);
  return async (member: EnterpriseId, { limitWithTax: limit }: { readonly limitWithTax: Money }) => {
    const { state } = await models.load<AccountState>(accountStream(models.association, member, bookOf(round.roundId)));
    const action = toActionRef(round.roundId);
    // Newer prices may have made the basket cheaper than its waiver.
    const waived = Math.min(limit.minor, round.waivers?.get(member) ?? 0);
    const inUse = calculateCreditInUse(state, member, earlier);
    return {
      credit: money(creditForAction(state, action) - inUse, round.currency),
      waived: waived > 0 ? money(waived, round.currency) : null,
      isPaidAhead: amountPaidAhead(state, action, waived) - inUse >= limit.minor,
    };
  };
}
