// Brings the baskets of a round under a newer list.
import { uniq } from 'es-toolkit';
import { ifSet, indexBy, lookUpFurther, money, type AssociationId, type StreamState } from '@jointly/kernel';
import { requireExisting } from '../../../framework/existing';
import { getOrThrow } from '../../../framework/get-or-throw';
import { priceListStream } from '../../../framework/streams';
import { firstThatFit } from '../../../parts/appends';
import type { RoundEvent } from '../events';
import type { LineChange } from '../events/newer-prices';
import type { BasketLine } from '../events/ordering';
import type { Articles, PriceListState } from '../price-list/price-list';
import { basketValue } from '../rules/order';
import type { Basket, Round } from '../state';
import { outcomeOf, stillCounts } from './line-outcome';
import { linesSetAside } from './state';

/** The articles of several price lists, by the lists' ids. */
export type Lists = Map<string, Articles>;

/** The lists that baskets are compared with: the round's own, and those under which lines were set aside. */
export function listIdsIn({ priceListId, baskets, repricing }: Round): string[] {
  const ids = new Set([priceListId, repricing?.formerListId ?? priceListId]);
  for (const basket of (repricing?.baskets ?? baskets).values())
    for (const change of linesSetAside(basket)) ids.add(change.priceListId);
  return [...ids];
}

/** @throws LookupsMissing */
export function lookUpLists(known: object, association: AssociationId, ids: readonly string[]): Lists {
  const streams = Object.fromEntries(uniq(ids).map((id) => [id, priceListStream(association, id)]));
  const found = lookUpFurther<PriceListState>(known as Record<string, StreamState>, streams);
  return new Map(Object.entries(found).map(([id, { state }]) => [id, requireExisting(state).articles]));
}

/** A step from one list to the next. */
export interface ListChange {
  readonly lists: Lists;
  readonly formerListId: string;
  readonly priceListId: string;
}

export const asLine = ({ article, quantity, most }: BasketLine): BasketLine => ({
  article,
  quantity,
  ...ifSet({ most }),
});

function outcomeUnder({ lists, priceListId }: ListChange, line: BasketLine, acceptedListId: string) {
  const accepted = getOrThrow(getOrThrow(lists, acceptedListId), line.article);
  return outcomeOf(line, accepted, getOrThrow(lists, priceListId).get(line.article));
}

/** What becomes of those of these lines that the newer list changes. */
export const changesTo = (lines: readonly BasketLine[], step: ListChange): LineChange[] =>
  lines.flatMap((line) => {
    const outcome = outcomeUnder(step, line, step.formerListId);
    return outcome ? { ...asLine(line), outcome, priceListId: step.formerListId } : [];
  });

/** A line that was set aside is compared with what its member accepted, not with the prices that it did not accept. */
function reviewed(change: LineChange, step: ListChange): LineChange {
  const outcome = outcomeUnder(step, change, change.priceListId);
  return { ...change, outcome: outcome === undefined || outcome === 'CHEAPER' ? 'RESTORED' : outcome };
}

/** What this step does to the basket's lines, with those that were set aside before, if it changes anything for them. */
export const changesIn = (basket: Basket, step: ListChange): LineChange[] => [
  ...changesTo(basket.lines, step),
  ...linesSetAside(basket).flatMap((change) => {
    const next = reviewed(change, step);
    const wasListed = getOrThrow(step.lists, step.formerListId).has(change.article);
    const isOfferChanged = wasListed && outcomeUnder(step, change, step.formerListId) !== undefined;
    const isSame = next.outcome === change.outcome && (!isOfferChanged || change.outcome === 'RESIZED');
    return isSame ? [] : next;
  }),
];

/** The lines that count after the step, and all that has changed since the member last answered. */
function reprice(basket: Basket, step: ListChange) {
  const latest = changesIn(basket, step);
  const byCode = indexBy(latest, 'article');
  const kept = basket.lines.filter(({ article }) => stillCounts(byCode.get(article) ?? { outcome: 'CHEAPER' }));
  const restored = latest.filter(({ outcome }) => outcome === 'RESTORED').map(asLine);
  const earlier = basket.changes?.filter(({ article }) => !byCode.has(article)) ?? [];
  return { lines: [...kept, ...restored], changes: [...latest, ...earlier] };
}

/** No append has room for more baskets than this. */
const mostInAppend = 400;

/** The events of the next baskets that wait to be repriced, as many as fit in one append. */
export function repricingEvents(round: Round, lists: Lists): RoundEvent[] {
  if (!round.repricing) return [];
  const { roundId, priceListId, currency } = round;
  const { formerListId, baskets } = round.repricing;
  const sizeOf = (basket: Basket) => 2 * (basket.lines.length + linesSetAside(basket).length);
  const next = firstThatFit([...baskets.valueSeq().take(mostInAppend)], sizeOf);
  return next.map((basket, place) => {
    const { lines, changes } = reprice(basket, { lists, formerListId, priceListId });
    const { goods, limit } = basketValue(round, getOrThrow(lists, priceListId), lines);
    const amounts = { goods: money(goods, currency), limit: money(limit, currency) };
    const more = place === next.length - 1 && next.length < baskets.size && { goesOn: true as const };
    return {
      type: 'BasketRepriced',
      data: { roundId, enterpriseId: basket.enterpriseId, lines, ...amounts, changes, ...more },
    };
  });
}
