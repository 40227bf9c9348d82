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

const actionOf = (id: string) => ({ kind: 'orderRound', id });

/** The unbilled rounds that are paid ahead, and that are ordered already or close before this one. */
async function loadEarlierRounds({ roundId }: Round, models: ReadModels): Promise<LoadedRound[]> {
  const phase = ['OPEN', 'CLOSED', 'ORDERED', 'RECEIVED'];
  const { entries } = await models.orderRounds.rounds(wholeList, { phase });
  const inBook = entries.filter(({ id }) => bookOf(id) === bookOf(roundId));
  const inTurn = sortBy(inBook, [({ orderedAt }) => (orderedAt ? 0 : 1), 'closesAt', 'since']);
  const place = inTurn.findIndex(({ id }) => id === roundId);
  const earlier = inTurn.filter(({ terms }, at) => terms.paidAhead && (place < 0 || at < place));
  return mapAsync(earlier, ({ id }) => loadRound(id, models));
}

/** The part of the member's free credit that its baskets in these rounds need, beyond their own advances and waivers. */
function creditInUse(account: AccountState, member: EnterpriseId, rounds: readonly LoadedRound[]): number {
  const free = creditForAction(account, actionOf(''));
  const needed = sumBy(rounds, ({ round, articles }) => {
    const basket = round.baskets.get(member);
    if (!isInOrder(basket)) return 0;
    const advance = creditForAction(account, actionOf(round.roundId)) - free;
    return Math.max(0, limitWithTax(round, articles, basket.lines).minor - advance - (round.waivers?.get(member) ?? 0));
  });
  return Math.min(needed, Math.max(0, free));
}

/** Makes the function that gives what a member has paid ahead, and need not pay ahead, while that matters. */
export async function paidAheadIn(round: Round, models: ReadModels) {
  if (!round.terms.paidAhead || (round.status !== 'OPEN' && round.status !== 'CLOSED')) return () => nothingAhead;
  const earlier = await loadEarlierRounds(round, models);
  return async (member: EnterpriseId, { limitWithTax: limit }: { readonly limitWithTax: Money }) => {
    const { state } = await models.load<AccountState>(accountStream(models.association, member, bookOf(round.roundId)));
    const action = actionOf(round.roundId);
    // Newer prices may have made the basket cheaper than its waiver.
    const waived = Math.min(limit.minor, round.waivers?.get(member) ?? 0);
    const inUse = creditInUse(state, member, earlier);
    return {
      credit: money(creditForAction(state, action) - inUse, round.currency),
      waived: waived > 0 ? money(waived, round.currency) : null,
      isPaidAhead: amountPaidAhead(state, action, waived) - inUse >= limit.minor,
    };
  };
}
