// How the state of an order round changes when it switches to a newer price list. Baskets are repriced in batches, and
// `round.repricing` holds those that still wait. A basket's `changes` say what the newer prices did to its lines.
import { omit } from 'es-toolkit';
import { OrderedMap } from 'immutable';
import type { EnterpriseId } from '@jointly/kernel';
import { getOrThrow } from '../../../framework/get-or-throw';
import type { RoundData } from '../events';
import type { LineChange } from '../events/newer-prices';
import type { Basket, Round } from '../state';
import { needsYes, stillCounts } from './line-outcome';

/** The lines that the member asked for, and that don't count at the round's present prices. */
export const linesSetAside = (basket: Basket | undefined): LineChange[] =>
  basket?.changes?.filter((change) => !stillCounts(change)) ?? [];

/** The lines that count if the member says yes before the order. */
export const linesAwaitingYes = (basket: Basket | undefined): LineChange[] => basket?.changes?.filter(needsYes) ?? [];

/** Whether lines of this member may count later, even if none does now. */
export const mayGetLinesBack = ({ baskets, repricing }: Round, member: EnterpriseId): boolean =>
  linesSetAside(baskets.get(member)).length > 0 || repricing?.baskets.has(member) === true;

/**
 * Gives the round its newer prices. The baskets that change move to `repricing`, and are empty until their own
 * `BasketRepriced` events. So no line ever counts under two lists.
 */
export function withNewerPrices(
  round: Round,
  { repriced, progress, ...prices }: RoundData<'RoundPricesChanged'>,
): Round {
  const waitingBaskets = OrderedMap(repriced.map((member) => [member, getOrThrow(round.baskets, member)] as const));
  const emptiedBaskets = waitingBaskets.map((basket): Basket => ({
    ...omit(basket, ['changes']),
    lines: [],
    goods: 0,
    limit: 0,
  }));
  return {
    ...omit(round, ['unprovenArticles']),
    ...prices,
    // `told` is the progress towards the minimum order that is published to members.
    progress: { ...round.progress, told: progress ?? round.progress.told },
    baskets: round.baskets.merge(emptiedBaskets),
    ...(repriced.length > 0 && { repricing: { formerListId: round.priceListId, baskets: waitingBaskets } }),
  };
}

/** The round once a basket no longer waits to be repriced. */
export function withoutPendingRepricing(round: Round, member: EnterpriseId): Round {
  if (!round.repricing) return round;
  const baskets = round.repricing.baskets.delete(member);
  return baskets.isEmpty() ? omit(round, ['repricing']) : { ...round, repricing: { ...round.repricing, baskets } };
}
