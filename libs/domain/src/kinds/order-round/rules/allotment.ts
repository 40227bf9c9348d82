// Shares each article among the baskets: after the order, after the receipt, and when goods come late. The result is
// the plan of who gets what. A step is the smallest quantity in which an article can be ordered, such as 0.5 kg.
import { allocateQuantity, Decimal, getOrAdd, orThrow, sumDecimalsBy } from '@jointly/kernel';
import { getOrThrow } from '../../../framework/get-or-throw';
import { takeItemsForOneAppend } from '../../../parts/appends';
import type { RoundEvent } from '../events';
import type { Article } from '../price-list/article';
import type { Articles } from '../price-list/price-list';
import { listCountingBaskets, type Basket, type Round } from '../state';
import { allottedTo, getOrderedQuantity, getPayableQuantity, sumTakenQuantities, getTakenQuantity } from './quantities';
import { createTieIds } from './ties';
import { heaviestFor, isWeighed, lightestFor, countDeliveredSteps } from './weighing';
import { findPaidPlan } from './free-goods';
import { cutToLimit } from './article-limits';

/** One basket's line for an article: the quantity that the member wants, and the most that it accepts. */
interface Claim {
  readonly basket: Basket;
  readonly quantity: string;
  readonly most: string;
}

/** A number of steps that a basket asks for, or gets. */
interface BasketSteps {
  readonly basket: Basket;
  readonly steps: Decimal;
}

interface Allotment {
  readonly basket: Basket;
  readonly quantity: Decimal;
}

function toShares(round: Round, parts: readonly BasketSteps[]) {
  const sharingNumbers = parts.map(({ basket }) => basket.number);
  const tieIdOf = createTieIds(round, sharingNumbers);
  return parts.map(({ basket, steps }) => ({ id: tieIdOf(basket.number), weight: steps }));
}

/**
 * Shares whole steps in proportion to the requests, and returns the parts in their order. No basket gets more than it
 * asks for. Ties are decided by the round's number and the baskets' places, never by generated ids.
 */
function shareSteps(round: Round, code: string, requests: readonly BasketSteps[], available: Decimal): Decimal[] {
  if (available.gte(sumDecimalsBy(requests, ({ steps }) => steps))) return requests.map(({ steps }) => steps);
  // Nothing is left, so every basket gets zero.
  if (available.isZero()) return requests.map(() => available);
  const shares = toShares(round, requests);
  const noDecimals = 0;
  const tieBreaker = { action: String(round.number), line: code };
  const stepsByBasket = allocateQuantity(available, shares, noDecimals, tieBreaker);
  return [...stepsByBasket.values()];
}

const requirePart = (parts: readonly Decimal[], index: number): Decimal =>
  orThrow(parts[index], 'a basket’s part of an article');

/** Shares steps by what members want. What is left is shared by how much more each of them accepts. */
function allotSteps(round: Round, article: Article, claims: readonly Claim[], available: Decimal): BasketSteps[] {
  const { code, step } = article;
  // Hundreds of baskets state the same few quantities.
  const stepsByQuantity = new Map<string, Decimal>();
  const countSteps = (quantity: string) =>
    getOrAdd(stepsByQuantity, quantity, () => new Decimal(cutToLimit(article, quantity)).divToInt(step));
  const wantedSteps = claims.map(({ basket, quantity }) => ({ basket, steps: countSteps(quantity) }));
  const acceptedOnTop = claims.map(({ basket, quantity, most }) => ({
    basket,
    steps: countSteps(most).minus(countSteps(quantity)),
  }));
  const firstParts = shareSteps(round, code, wantedSteps, available);
  const remainingSteps = available.minus(Decimal.sum(0, ...firstParts));
  const topUps = shareSteps(round, code, acceptedOnTop, remainingSteps);
  return claims
    .map(({ basket }, index) => ({ basket, steps: requirePart(firstParts, index).plus(requirePart(topUps, index)) }))
    .filter(({ steps }) => !steps.isZero());
}

/**
 * Shares what arrived or, before the receipt, what was ordered. Each step of weighed goods gets an equal part of the
 * real weight: if 3.8 kg arrive for four steps of 1 kg, a member with two steps gets 1.9 kg.
 */
function allot(round: Round, article: Article, claims: readonly Claim[]): Allotment[] {
  const { code, step, unitDecimals } = article;
  const received = getPayableQuantity(round, code);
  const availableSteps = countDeliveredSteps(article, getOrderedQuantity(round, code), received);
  const parts = allotSteps(round, article, claims, availableSteps);
  if (parts.length === 0) return [];
  const allottedSteps = Decimal.sum(...parts.map(({ steps }) => steps));
  const realQuantity = allottedSteps.times(received).div(availableSteps);
  const heaviestAccepted = heaviestFor(article, allottedSteps.times(step));
  const total = Decimal.min(realQuantity, heaviestAccepted);
  const stepSize = new Decimal(step);
  const hasExactSteps = total.eq(allottedSteps.times(stepSize)) && stepSize.decimalPlaces() <= unitDecimals;
  if (hasExactSteps) return parts.map(({ basket, steps }) => ({ basket, quantity: steps.times(stepSize) }));
  const quantities = allocateQuantity(
    total.toDecimalPlaces(unitDecimals, Decimal.ROUND_DOWN),
    toShares(round, parts),
    unitDecimals,
    { action: String(round.number), line: code },
  );
  const quantitiesInOrder = [...quantities.values()];
  return parts.map(({ basket }, index) => ({ basket, quantity: requirePart(quantitiesInOrder, index) }));
}

/**
 * The first hand-out or billing fixes the plan. From then on, it only grows by goods that come late. A hand-out of
 * goods from the association's shelf does not fix it.
 */
export const isPlanFixed = (round: Round): boolean => round.billing !== undefined || hasHandOuts(round);

const hasHandOuts = ({ handOuts, extras }: Round): boolean =>
  handOuts.some((lines) => lines.some((_line, code) => extras?.get(code)?.source !== 'SHELF'));

/** Whether the latest receipt can only add late goods to the plan. Bills that rest on a wrong count don't fix it. */
export const onlyAddsLateGoods = (round: Round): boolean =>
  round.receipt?.isCorrection ? hasHandOuts(round) : isPlanFixed(round);

/** Late goods are shared first. The free goods then follow the new plan. */
const withoutFreeGoods = (round: Round): Round => ({
  ...round,
  ...(round.receipt?.free && { receipt: { ...round.receipt, free: round.receipt.free.clear() } }),
});

/**
 * Shares goods that come late, in proportion to what each member lacks of its part of the order. A member that did not
 * collect all its planned goods lacks nothing, unless others took those goods. Such a member is not in the result and
 * keeps its plan, so that it gets no later goods either.
 */
function allotLateGoods(
  round: Round,
  article: Article,
  claims: readonly Claim[],
  takenByAll: Decimal | 0,
): Allotment[] {
  const { code, unitDecimals } = article;
  // Late goods that are weighed are shared to their last decimal.
  const step = isWeighed(article) ? Decimal.pow(10, -unitDecimals) : article.step;
  const ordered = getOrderedQuantity(round, code);
  const received = Decimal.min(getPayableQuantity(round, code), heaviestFor(article, ordered));
  const plan = findPaidPlan(round, code);
  const plannedForAll = sumDecimalsBy(claims, ({ basket }) => plan?.get(basket.enterpriseId) ?? 0);
  const hasLeftovers = plannedForAll.gt(takenByAll);

  const shortfalls: (BasketSteps & { readonly quantitySoFar: Decimal | string })[] = [];
  for (const { basket } of claims) {
    const member = basket.enterpriseId;
    const plannedQuantity = plan?.get(member) ?? '0';
    const takenQuantity = getTakenQuantity(withoutFreeGoods(round), member, code);
    const hasUncollectedGoods = hasLeftovers && lightestFor(article, plannedQuantity).gt(takenQuantity);
    if (hasUncollectedGoods) continue;

    const allottedQuantity = allottedTo(round, member, code);
    // The member is owed its part of the order. That part grows if weighed goods came heavier than ordered.
    const owedQuantity = Decimal.max(received, ordered)
      .times(allottedQuantity)
      .div(ordered)
      .toNearest(step, Decimal.ROUND_DOWN);
    const takenOfOwed = Decimal.min(owedQuantity, takenQuantity);
    const isHandedOut = round.handOuts.get(member)?.has(code);
    // A piece that was weighed a little light counts as complete.
    const isComplete = isHandedOut && lightestFor(article, allottedQuantity).lte(takenOfOwed);
    const lackingQuantity = isComplete ? new Decimal(0) : owedQuantity.minus(takenOfOwed);
    shortfalls.push({
      basket,
      steps: lackingQuantity.divToInt(step),
      quantitySoFar: isHandedOut ? takenOfOwed : plannedQuantity,
    });
  }

  const plannedOrTaken = Decimal.max(plannedForAll, takenByAll);
  const available = Decimal.max(0, received.minus(plannedOrTaken));
  const addedSteps = shareSteps(round, code, shortfalls, available.divToInt(step));
  return shortfalls.map(({ basket, quantitySoFar }, index) => ({
    basket,
    quantity: requirePart(addedSteps, index).times(step).plus(quantitySoFar),
  }));
}

/** Collects the baskets' lines for these articles, by the articles' codes. */
function collectClaims(round: Round, codes: readonly string[]): Map<string, Claim[]> {
  const claims = new Map<string, Claim[]>(codes.map((code) => [code, []]));
  for (const basket of listCountingBaskets(round))
    for (const { article, quantity, most = quantity } of basket.lines)
      claims.get(article)?.push({ basket, quantity, most });
  return claims;
}

/** The size of an append is counted in lines of an invoice. So many shares are as large as one such line. */
const sharesPerLine = 4;

/** Builds the events for the next articles that wait to be allotted, as many as fit in one append. */
export function allotmentEvents(round: Round, articles: Articles): RoundEvent[] {
  if (!round.allotting) return [];
  const { of: stage, articles: codes, done } = round.allotting;
  const claimsByCode = collectClaims(round, codes.slice(done));
  const batch = takeItemsForOneAppend([...claimsByCode], ([, claims]) => claims.length / sharesPerLine);
  if (batch.length === 0) return [];
  const areGoodsLate = onlyAddsLateGoods(round);
  const takenByCode = areGoodsLate ? sumTakenQuantities(withoutFreeGoods(round)) : undefined;

  return batch.map(([code, claims], index) => {
    const article = getOrThrow(articles, code);
    const allotments = areGoodsLate
      ? allotLateGoods(round, article, claims, takenByCode?.get(code) ?? 0)
      : allot(round, article, claims);
    // With `othersStay`, a member that is not listed keeps its plan. So a quantity of zero has to be listed then.
    const othersStay = areGoodsLate && allotments.length < claims.length;
    const shares = allotments
      .filter(({ quantity }) => othersStay || !quantity.isZero())
      .map(({ basket, quantity }) => ({ enterpriseId: basket.enterpriseId, quantity: quantity.toFixed() }));
    // `goesOn` marks the last event of this append if more articles follow in another append.
    const goesOn = index === batch.length - 1 && batch.length < claimsByCode.size;
    return {
      type: 'ArticleAllotted',
      data: {
        roundId: round.roundId,
        article: code,
        of: stage,
        shares,
        ...(othersStay && { othersStay }),
        ...(goesOn && { goesOn }),
      },
    };
  });
}
