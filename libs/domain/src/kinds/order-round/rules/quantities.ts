// How much of an article was ordered and has arrived, and how much of it each member gets. The order is first
// "allotted" to the members. If other quantities arrive, an article is shared again ("replanned"). A hand-out then
// records what a member really took, where that differs from this plan.
import { Decimal, getOrAdd, type EnterpriseId } from '@jointly/kernel';
import { sumDecimalTexts } from '../../../framework/decimal-texts';
import { findStockCode } from '../extras/articles';
import type { Article } from '../price-list/article';
import type { Articles } from '../price-list/price-list';
import { listTakerBaskets, type Basket, type Round } from '../state';
import { findFreePart, findPaidPlan } from './free-goods';
import { countReturned, listReturnsOf } from './returns';

type WithGoods = Pick<Round, 'order' | 'receipt'>;

export const getOrderedQuantity = ({ order }: WithGoods, article: string): string =>
  order?.lines.get(article)?.quantity ?? '0';

/** Returns how much of an article arrived. The receipt stores only the quantities that differ from the order. */
export const getReceivedQuantity = (round: WithGoods, article: string): string =>
  round.receipt?.differences.get(article) ?? getOrderedQuantity(round, article);

/** The articles that were ordered or received, in the order of the price list. */
export const deliveredArticles = ({ order, receipt }: WithGoods, articles: Articles): Article[] =>
  [...articles.values()].filter(({ code }) => order?.lines.has(code) || receipt?.differences.has(code));

/** The member's part of the order. */
export const allottedTo = ({ allotted }: Round, member: EnterpriseId, article: string): string =>
  allotted.get(article)?.get(member) ?? '0';

/** The member's part of what arrived, with free goods. It is its part of the order, unless that was shared again. */
export function plannedFor(round: Round, member: EnterpriseId, article: string): string {
  const paid = findPaidPlan(round, article)?.get(member) ?? '0';
  return findFreePart(round, member, article)?.plus(paid).toFixed() ?? paid;
}

/** What the member takes. A hand-out is recorded only where that differs from the plan. */
export const getTakenQuantity = (round: Round, member: EnterpriseId, article: string): string =>
  round.handOuts.get(member)?.get(article)?.quantity ?? plannedFor(round, member, article);

/** What a member takes of each article: its plan, except where a hand-out states another quantity. */
export function listTakenQuantities(round: Round, { enterpriseId, lines }: Basket): Map<string, string> {
  const takenByCode = new Map<string, string>();
  for (const { article } of lines) takenByCode.set(article, plannedFor(round, enterpriseId, article));
  const handedOut = round.handOuts.get(enterpriseId)?.sortBy((_line, article) => article) ?? [];
  for (const [article, { quantity }] of handedOut) takenByCode.set(article, quantity);
  return takenByCode;
}

/**
 * What all members take of each article. Leftovers at a lower price also count for their listed article. So do
 * leftovers that went back to the supplier, since nobody can take them any more.
 */
export function sumTakenQuantities(round: Round): Map<string, Decimal> {
  const quantitiesByCode = new Map<string, string[]>();
  const count = (code: string, quantity: string) => getOrAdd(quantitiesByCode, code, () => []).push(quantity);
  for (const basket of listTakerBaskets(round))
    for (const [article, quantity] of listTakenQuantities(round, basket)) {
      count(article, quantity);
      const stockCode = findStockCode(round, article);
      if (stockCode !== article) count(stockCode, quantity);
    }
  for (const { article, quantity } of listReturnsOf(round, undefined)) count(article, quantity);
  return new Map([...quantitiesByCode].map(([code, quantities]) => [code, sumDecimalTexts(quantities)]));
}

/** What arrived of an article, without free goods. */
export const getPayableQuantity = (round: WithGoods, article: string): string =>
  Decimal.max(
    0,
    Decimal.sub(getReceivedQuantity(round, article), round.receipt?.free?.get(article)?.quantity ?? 0),
  ).toFixed();

function withoutReturned(round: Round, member: EnterpriseId, article: string, quantity: string): string {
  const returns = listReturnsOf(round, member);
  if (returns.length === 0) return quantity;
  return Decimal.max(0, Decimal.sub(quantity, countReturned(returns, article))).toFixed();
}

/** What a member took of an article and did not give back. */
export const getKeptQuantity = (round: Round, member: EnterpriseId, article: string): string =>
  withoutReturned(round, member, article, getTakenQuantity(round, member, article));

/** The quantity that a member pays for when it takes `taken`. That has the same share of free goods as its plan. */
export function withoutFreePart(round: Round, member: EnterpriseId, article: string, taken: string): string {
  const free = round.receipt?.free?.get(article)?.quantity;
  if (free === undefined) return taken;
  const ownPart = findFreePart(round, member, article);
  const whole = ownPart ? plannedFor(round, member, article) : Decimal.max(free, getReceivedQuantity(round, article));
  return Decimal.sub(whole, ownPart ?? free)
    .times(taken)
    .div(whole)
    .toDecimalPlaces(6)
    .toFixed();
}

/** The quantity that a member pays for: what it took, without free goods and those that went back. */
export function getChargedQuantity(round: Round, member: EnterpriseId, article: string): string {
  const paid = withoutFreePart(round, member, article, getTakenQuantity(round, member, article));
  return withoutReturned(round, member, article, paid);
}

export const listKeptQuantities = (round: Round, basket: Basket): [string, string][] =>
  [...listTakenQuantities(round, basket).keys()].map((code) => [
    code,
    getKeptQuantity(round, basket.enterpriseId, code),
  ]);
