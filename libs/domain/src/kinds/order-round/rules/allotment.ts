// Shares each article among the baskets: after the order, after the receipt, and when goods come late.
import { allocateQuantity, Decimal, sumDecimalsBy } from '@jointly/kernel';
import { firstThatFit } from '../../../parts/appends';
import type { RoundEvent } from '../events';
import type { Article } from '../price-list/article';
import type { Articles } from '../price-list/price-list';
import { basketsIn, type Basket, type Round } from '../state';
import { allottedTo, orderedOf, plannedFor, receivedOf, takenInAll, takenOf } from './quantities';
import { heaviestFor, isWeighed, lightestFor, stepsIn } from './weighing';

/** One basket's line for an article, in steps. */
interface Claim {
  readonly basket: Basket;
  readonly wanted: Decimal;
  readonly more: Decimal;
}

/**
 * Shares whole steps in proportion to one field of the claims. No claim gets more than that field says. Ties are
 * decided by the round's number and the baskets' numbers, never by generated ids.
 */
function shareSteps(round: Round, article: string, claims: readonly Claim[], field: 'wanted' | 'more', steps: Decimal) {
  if (steps.gte(sumDecimalsBy(claims, (claim) => claim[field]))) return claims.map((claim) => claim[field]);
  // Nothing is left, so every claim gets zero.
  if (steps.isZero()) return claims.map(() => steps);
  const shares = claims.map((claim) => ({ id: String(claim.basket.number), weight: claim[field] }));
  return [...allocateQuantity(steps, shares, 0, { action: String(round.number), line: article }).values()];
}

/**
 * Shares steps in proportion to what members want. What is left then is shared in proportion to how much more each of
 * them accepts.
 */
function allotSteps(round: Round, code: string, claims: readonly Claim[], steps: Decimal) {
  const wantedSteps = shareSteps(round, code, claims, 'wanted', steps);
  const extraSteps = shareSteps(round, code, claims, 'more', steps.minus(Decimal.sum(0, ...wantedSteps)));
  return claims
    .map(({ basket }, index) => ({ basket, steps: wantedSteps[index]!.plus(extraSteps[index]!) }))
    .filter((share) => !share.steps.isZero());
}

/** Shares what arrived, or the order until then. Each step of weighed goods gets its part of the weight. */
function allot(round: Round, article: Article, claims: readonly Claim[]) {
  const { code, step, unitDecimals } = article;
  const ordered = orderedOf(round, code);
  const received = receivedOf(round, code);
  const steps = stepsIn(article, ordered, received);
  const allotted = allotSteps(round, code, claims, steps);
  if (allotted.length === 0) return [];
  const allottedSteps = Decimal.sum(...allotted.map((share) => share.steps));
  const total = Decimal.min(allottedSteps.times(received).div(steps), heaviestFor(article, allottedSteps.times(step)));
  const quantities = allocateQuantity(
    total.toDecimalPlaces(unitDecimals, Decimal.ROUND_DOWN),
    allotted.map((share) => ({ id: String(share.basket.number), weight: share.steps })),
    unitDecimals,
    { action: String(round.number), line: code },
  );
  return allotted.map(({ basket }) => ({ basket, quantity: quantities.get(String(basket.number))! }));
}

/** The first hand-out or billing fixes the plan. From then on, it only grows by goods that come late. Goods from the shelf don't. */
export const isPlanFixed = ({ billing, handOuts, extras }: Round): boolean =>
  billing !== undefined || handOuts.some((lines) => lines.some((_line, code) => extras?.get(code)?.source !== 'SHELF'));

/**
 * Adds what is left to what members have, in proportion to what they lack of their part of the order. A member that left
 * some of its planned goods lacks nothing, unless others took them. It is not listed, and keeps its plan, so that the next
 * late goods pass it by as well.
 * @param taken what all members take of the article
 */
function allotLateGoods(round: Round, article: Article, claims: readonly Claim[], taken: Decimal | 0) {
  const { code, step, unitDecimals } = article;
  const unit = isWeighed(article) ? Decimal.pow(10, -unitDecimals) : step;
  const ordered = orderedOf(round, code);
  const received = Decimal.min(receivedOf(round, code), heaviestFor(article, ordered));
  const planned = sumDecimalsBy(claims, ({ basket }) => plannedFor(round, basket.enterpriseId, code));
  const hasLeftovers = planned.gt(taken);
  const lacks = claims.flatMap(({ basket, basket: { enterpriseId } }) => {
    const allotted = allottedTo(round, enterpriseId, code);
    const due = Decimal.max(received, ordered).times(allotted).div(ordered).toNearest(unit, Decimal.ROUND_DOWN);
    const has = Decimal.min(due, takenOf(round, enterpriseId, code));
    const isHandedOut = round.handOuts.get(enterpriseId)?.has(code);
    const plan = plannedFor(round, enterpriseId, code);
    if (hasLeftovers && lightestFor(article, plan).gt(takenOf(round, enterpriseId, code))) return [];
    // A piece that was weighed a little light lacks nothing.
    const lacking = isHandedOut && lightestFor(article, allotted).lte(has) ? 0 : due.minus(has);
    const kept = isHandedOut ? has : plan;
    return { basket, kept, wanted: new Decimal(lacking).divToInt(unit), more: new Decimal(0) };
  });
  const left = Decimal.max(0, received.minus(Decimal.max(planned, taken)));
  const added = shareSteps(round, code, lacks, 'wanted', left.divToInt(unit));
  return lacks.map(({ basket, kept }, at) => ({ basket, quantity: added[at]!.times(unit).plus(kept) }));
}

/** The events for the next articles that wait to be allotted. */
export function allotmentEvents(round: Round, articles: Articles): RoundEvent[] {
  if (!round.allotting) return [];
  const { of, articles: articleCodes, done } = round.allotting;
  const claimants = new Map(articleCodes.slice(done).map((code) => [code, [] as [Basket, string, string][]]));
  for (const basket of basketsIn(round))
    for (const { article, quantity, most = quantity } of basket.lines)
      claimants.get(article)?.push([basket, quantity, most]);
  // Four shares are as large as one line of an invoice.
  const articlesThatFit = firstThatFit([...claimants], ([, lines]) => lines.length / 4);
  const takenSoFar = isPlanFixed(round) && articlesThatFit.length > 0 && takenInAll(round);
  return articlesThatFit.map(([code, lines], index) => {
    const article = articles.get(code)!;
    const claims = lines.map(([basket, quantity, most]) => ({
      basket,
      wanted: new Decimal(quantity).divToInt(article.step),
      more: new Decimal(most).minus(quantity).divToInt(article.step),
    }));
    const parts = takenSoFar
      ? allotLateGoods(round, article, claims, takenSoFar.get(code) ?? 0)
      : allot(round, article, claims);
    const othersStay = takenSoFar && parts.length < claims.length && { othersStay: true as const };
    const shares = parts
      .filter(({ quantity }) => othersStay || !quantity.isZero())
      .map(({ basket: { enterpriseId }, quantity }) => ({ enterpriseId, quantity: quantity.toFixed() }));
    const goesOn = index === articlesThatFit.length - 1 &&
      articlesThatFit.length < claimants.size && { goesOn: true as const };
    return {
      type: 'ArticleAllotted',
      data: { roundId: round.roundId, article: code, of, shares, ...othersStay, ...goesOn },
    };
  });
}
