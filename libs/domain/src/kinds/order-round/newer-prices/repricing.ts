// Reprices the baskets of a round that takes a newer price list. A line that gets cheaper counts at once. A line that
// gets dearer or no longer fits is "set aside": it doesn't count until the member accepts it, or a later list restores
// it.
import { uniq } from 'es-toolkit';
import { ifSet, indexBy, lookUpFurther, money, type AssociationId, type StreamState } from '@jointly/kernel';
import { requireExisting } from '../../../framework/existing';
import { getOrThrow } from '../../../framework/get-or-throw';
import { priceListStream } from '../../../framework/streams';
import { takeItemsForOneAppend } from '../../../parts/appends';
import type { RoundEvent } from '../events';
import type { LineChange } from '../events/newer-prices';
import type { BasketLine } from '../events/ordering';
import type { Articles, PriceListState } from '../price-list/price-list';
import { basketValue } from '../rules/order';
import type { Basket, Round } from '../state';
import { judgeBasketLine, stillCounts } from './line-outcome';
import { linesSetAside } from './state';

/** The articles of several price lists, by the lists' ids. */
export type Lists = Map<string, Articles>;

/** The lists that baskets are compared with: the round's own, and those under which lines were set aside. */
export function listComparedListIds({ priceListId, baskets, repricing }: Round): string[] {
  const ids = new Set([priceListId, repricing?.formerListId ?? priceListId]);
  for (const basket of (repricing?.baskets ?? baskets).values())
    for (const change of linesSetAside(basket)) ids.add(change.priceListId);
  return [...ids];
}

/**
 * Looks up the articles of these price lists.
 * @throws LookupsMissing if a list is not loaded yet. The executor loads it and decides again.
 */
export function lookUpLists(known: object, association: AssociationId, ids: readonly string[]): Lists {
  const streams = Object.fromEntries(uniq(ids).map((id) => [id, priceListStream(association, id)]));
  const lookedUp = lookUpFurther<PriceListState>(known as Record<string, StreamState>, streams);
  return new Map(Object.entries(lookedUp).map(([id, { state }]) => [id, requireExisting(state).articles]));
}

/** The change from one price list (`formerListId`) to the next (`priceListId`). */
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

/** Compares a line's article in the list `acceptedListId` with the newer list. Returns undefined if nothing changes. */
function outcomeUnder({ lists, priceListId }: ListChange, line: BasketLine, acceptedListId: string) {
  const acceptedArticle = getOrThrow(getOrThrow(lists, acceptedListId), line.article);
  return judgeBasketLine(line, acceptedArticle, getOrThrow(lists, priceListId).get(line.article));
}

/** Lists the lines that the newer list changes, each with its outcome. */
export const listLineChanges = (lines: readonly BasketLine[], listChange: ListChange): LineChange[] =>
  lines.flatMap((line) => {
    const outcome = outcomeUnder(listChange, line, listChange.formerListId);
    return outcome ? { ...asLine(line), outcome, priceListId: listChange.formerListId } : [];
  });

/**
 * Judges a line that was set aside again. The newer list is compared with the prices that the member last accepted. If
 * the line costs no more than then, it is restored.
 */
function reviewSetAsideLine(change: LineChange, listChange: ListChange): LineChange {
  const outcome = outcomeUnder(listChange, change, change.priceListId);
  return { ...change, outcome: outcome === undefined || outcome === 'CHEAPER' ? 'RESTORED' : outcome };
}

/**
 * Lists what the newer list does to the basket's lines. A line that was set aside is listed only if its outcome
 * changes, or if the newer list changes its article again. A line that still does not fit the unit or step is not
 * listed again.
 */
export function listBasketChanges(basket: Basket, listChange: ListChange): LineChange[] {
  const { lists, formerListId } = listChange;
  const changes = listLineChanges(basket.lines, listChange);
  for (const setAsideLine of linesSetAside(basket)) {
    const reviewedLine = reviewSetAsideLine(setAsideLine, listChange);
    const hasNewOutcome = reviewedLine.outcome !== setAsideLine.outcome;
    const wasListed = getOrThrow(lists, formerListId).has(setAsideLine.article);
    const isOfferChanged = wasListed && outcomeUnder(listChange, setAsideLine, formerListId) !== undefined;
    const fitsUnitAndStep = reviewedLine.outcome !== 'RESIZED';
    if (hasNewOutcome || (isOfferChanged && fitsUnitAndStep)) changes.push(reviewedLine);
  }
  return changes;
}

/** Returns the basket's lines that count under the newer list, and all changes since the member last answered. */
function reprice(basket: Basket, listChange: ListChange) {
  const latestChanges = listBasketChanges(basket, listChange);
  const latestChangeByCode = indexBy(latestChanges, 'article');
  const countingLines = basket.lines.filter(({ article }) => {
    const change = latestChangeByCode.get(article);
    return !change || stillCounts(change);
  });
  const restoredLines = latestChanges.filter(({ outcome }) => outcome === 'RESTORED').map(asLine);
  const earlierChanges = basket.changes?.filter(({ article }) => !latestChangeByCode.has(article)) ?? [];
  return { lines: [...countingLines, ...restoredLines], changes: [...latestChanges, ...earlierChanges] };
}

/** No append to the log has room for more baskets than this. */
const mostInAppend = 400;

/** The events of the next baskets that wait to be repriced, as many as fit in one append. */
export function repricingEvents(round: Round, lists: Lists): RoundEvent[] {
  if (!round.repricing) return [];
  const { roundId, priceListId, currency } = round;
  const { formerListId, baskets } = round.repricing;
  const estimateSize = (basket: Basket) => 2 * (basket.lines.length + linesSetAside(basket).length);
  const batch = takeItemsForOneAppend([...baskets.valueSeq().take(mostInAppend)], estimateSize);
  return batch.map((basket, index) => {
    const { lines, changes } = reprice(basket, { lists, formerListId, priceListId });
    const { goods, limit } = basketValue(round, getOrThrow(lists, priceListId), lines);
    const amounts = { goods: money(goods, currency), limit: money(limit, currency) };
    const endsBatch = index === batch.length - 1;
    const doMoreBatchesFollow = batch.length < baskets.size;
    const continuation = endsBatch && doMoreBatchesFollow ? { goesOn: true as const } : {};
    return {
      type: 'BasketRepriced',
      data: { roundId, enterpriseId: basket.enterpriseId, lines, ...amounts, changes, ...continuation },
    };
  });
}
