// A member fills its basket with what it wants to order in a round. The basket binds the member from the deadline on.
// An officer can also enter a basket from a signed paper, which another person then confirms. Rules see that
// confirmation as the same command with `data.confirmed` set.
import {
  accept,
  Decimal,
  described,
  ifSet,
  money,
  optional,
  type EnterpriseId,
  type Instant,
  type Refusal,
} from '@jointly/kernel';
import { waiverFields, withAccount } from '../../../accounts/member-record/waivers';
import {
  determineConsent,
  isWithinMandate,
  requiresMembership,
  type MemberLookups,
  type OnBehalf,
} from '../../../authority';
import { notInOwnMatter } from '../../../joint-action/another-person';
import { largeQuantityRefusal } from '../../../parts/item';
import { versionNumberSchema } from '../agreement/events';
import type { RoundData, RoundEvent } from '../events';
import { basketLinesSchema, type BasketLine } from '../events/ordering';
import { mayGetLinesBack } from '../newer-prices/state';
import { minorAt, lineAmountRefusal, type Article } from '../price-list/article';
import { millionths } from '../price-list/millionths';
import { articlesOf, type Articles } from '../price-list/price-list';
import { refusal } from '../refusals';
import { basketLimit, basketValue, isWaivedByRecord, limitWithTax } from '../rules/order';
import { listTakenQuantities } from '../rules/quantities';
import { isCalledOff, isInOrder, type Round } from '../state';
import {
  isNotBusy,
  leavingCommand,
  linesRefusal,
  memberRoundCommand,
  roomRefusal,
  type RoundLookups,
  type RoundRule,
} from './round-command';
import { cutToLimits } from '../rules/article-limits';

export const basketInput = {
  lines: described(
    basketLinesSchema,
    'All lines of the basket, 200 at most. They replace the earlier ones. Without lines, the member orders nothing.',
  ),
};

export const shownVersionField = {
  version: optional(
    versionNumberSchema,
    'The round’s `version` whose prices the member has seen. If the round has taken newer prices since, the basket is refused.',
  ),
};

/**
 * Refuses a basket if the round has taken newer prices than the member saw. A confirmed paper needs no check, since a
 * round can't take newer prices that would change a waiting paper.
 */
export const isAtShownPrices: RoundRule<OnBehalf & { readonly version?: number }> = (round, { data }) => {
  if (data.confirmed) return undefined;
  const shownVersion = data.version ?? round.version;
  return shownVersion === round.version ? undefined : refusal('PRICES_CHANGED');
};

export type BasketRule = RoundRule<
  OnBehalf & { readonly enterpriseId: EnterpriseId; readonly lines: readonly BasketLine[] },
  MemberLookups
>;

/** Baskets can be entered until the deadline. A paper from before it can be confirmed until the order is placed. */
const basketsAreOpen: BasketRule = ({ status }, { data }) =>
  status === 'OPEN' || (status === 'CLOSED' && data.confirmed) ? undefined : refusal('BASKETS_CLOSED');

const hasRoom: BasketRule = (round, { data }) => roomRefusal(round, [data]);

/** Checks the quantities of one line. Both must be multiples of the article's `step`, and not too large. */
function lineRefusal(
  { quantity, most = quantity }: BasketLine,
  article: Article,
  linePath: string,
): Refusal | undefined {
  const { code, name, unit, step, priceAlone } = article;
  const wantedMillionths = millionths(quantity);
  const acceptedMillionths = millionths(most);
  const stepSize = millionths(step);
  const wantsWholeSteps = wantedMillionths % stepSize === 0n;
  const acceptsWholeSteps = acceptedMillionths % stepSize === 0n;
  if (!wantsWholeSteps || !acceptsWholeSteps) {
    const field = `${linePath}.${wantsWholeSteps ? 'most' : 'quantity'}`;
    return refusal('NOT_WHOLE_STEPS', { code, name, step: { value: step, unit }, field });
  }
  if (acceptedMillionths < wantedMillionths)
    return refusal('MOST_BELOW_QUANTITY', { code, name, field: `${linePath}.most` });
  const sizeRefusal = largeQuantityRefusal({ value: most, unit }, `${linePath}.quantity`);
  if (sizeRefusal) return sizeRefusal;
  if (!priceAlone) return undefined;
  // The cost of buying alone is summed up for the savings, so it must not be too large either.
  const costOfBuyingAlone = minorAt(priceAlone, most);
  return lineAmountRefusal(costOfBuyingAlone, `${linePath}.quantity`);
}

/** The refusal for lines that no basket can have. */
export const basketRefusal = (round: Round, articles: Articles, lines: readonly BasketLine[]): Refusal | undefined =>
  linesRefusal(articles, lines, 'lines', lineRefusal) ??
  lineAmountRefusal(basketLimit(round, articles, lines), 'lines');

const hasValidLines: BasketRule = (round, { data }, known) => basketRefusal(round, articlesOf(known), data.lines);

/** Leaves out the lines that ask for nothing, as the empty rows of a form do. */
export const wantedLines = (lines: readonly BasketLine[]): BasketLine[] =>
  lines.filter(({ quantity, most = quantity }) => most !== '0');

/** A delegate's mandate may be limited to an amount. The most that the basket can cost must be within it. */
const isCoveredByMandate: BasketRule = (round, command, known) => {
  const limit = () => new Decimal(basketLimit(round, articlesOf(known), wantedLines(command.data.lines)));
  return isWithinMandate('COMMIT', limit)(round, command, known);
};

const isMember: BasketRule = (round, command, known) => requiresMembership(command, round, known);

/** What every basket has to meet before the order, whoever enters it. */
export const basketRules: readonly BasketRule[] = [isMember, basketsAreOpen, isAtShownPrices, hasRoom, hasValidLines];

/**
 * After the order is placed, a basket can only be emptied, and not by its own member. Once the goods have arrived, a
 * hand-out must first record that the member took none of them.
 */
const isOpenOrEmptiedByOfficer: BasketRule = (round, command, known) => {
  // The lines are read last, since `viewerActions` runs this rule without them to find out which forms to offer.
  const isByOfficerAfterOrder = round.order && determineConsent(command, known, 'COMMIT').how !== 'DELEGATE';
  if (!isByOfficerAfterOrder || command.data.lines.length > 0) return basketsAreOpen(round, command, known);
  const basket = round.baskets.get(command.data.enterpriseId);
  if (!isInOrder(basket)) return refusal('NO_BASKET');
  if (round.receipt) {
    const takenQuantities = [...listTakenQuantities(round, basket).values()];
    if (takenQuantities.some((quantity) => quantity !== '0')) return refusal('BASKET_HAS_GOODS');
  }
  return notInOwnMatter(round, command, known) ?? isNotBusy(round, command, known);
};

/** The lines as events store them, with their value and the most that they can cost. */
export function pricedBasket(round: Round, articles: Articles, enteredLines: readonly BasketLine[]) {
  const lines = wantedLines(enteredLines);
  const { goods, limit } = basketValue(round, articles, lines);
  return { lines, goods: money(goods, round.currency), limit: money(limit, round.currency) };
}

type EnteredBasket = Pick<RoundData<'BasketSet'>, 'enterpriseId' | 'consent' | 'byPhone'> & {
  readonly lines: readonly BasketLine[];
};

/** The event that makes these lines the member's whole basket. */
export function basketSetEvent(round: Round, basket: EnteredBasket, now: Instant, known: RoundLookups): RoundEvent {
  const { roundId } = round;
  const { enterpriseId, consent, byPhone } = basket;
  const articles = articlesOf(known);
  // The cut is stored, so that a higher limit can't raise the cost that the member was shown.
  const { lines, ...value } = pricedBasket(round, articles, cutToLimits(articles, basket.lines));
  // A waiver is the amount that a member with a good record of payments need not pay ahead.
  const waiver = isWaivedByRecord(round) ? waiverFields(limitWithTax(round, articles, lines), roundId, now, known) : {};
  return {
    type: 'BasketSet',
    data: { roundId, enterpriseId, lines, consent, ...ifSet({ byPhone }), ...value, ...waiver },
  };
}

export const SetBasket = memberRoundCommand({
  type: 'SetBasket',
  description:
    'A member fills, changes or empties its basket. From the deadline on, it is bound to take anything from nothing to the most that it accepts, at no more than list prices. After the order, a coordinator can only empty a basket that the member never ordered, and its goods become leftovers. It takes two people unless the member’s own delegate does it.',
  fields: { ...basketInput, ...shownVersionField },
  // A delegate needs the mandate COMMIT. With `binds`, a basket from a signed paper waits for a second person. With
  // `replacesUnconfirmed`, a new basket rejects the member's papers that still wait.
  mandate: 'COMMIT',
  binds: true,
  replacesUnconfirmed: true,
  lookupsOf: (round, association, data) =>
    isWaivedByRecord(round) ? withAccount(association, round.roundId, data) : {},
  rules: [isMember, isOpenOrEmptiedByOfficer, isAtShownPrices, hasRoom, hasValidLines, isCoveredByMandate],
  decide: ({ now, data }, round, known) => accept(basketSetEvent(round, data, now, known)),
});

export const DropBasket = leavingCommand({
  type: 'DropBasket',
  description: 'The system empties the basket of a member that left the association before the deadline.',
  // `ends` returns the events that end what the former member still has open.
  ends: (round, { enterpriseId, leftAt }) => {
    // A basket binds from the deadline on, so it stays if the member left later.
    const isUnbound = round.status === 'OPEN' || (round.status === 'CLOSED' && leftAt < round.closesAt);
    const hasLines = isInOrder(round.baskets.get(enterpriseId)) || mayGetLinesBack(round, enterpriseId);
    if (!isUnbound || !hasLines) return [];
    return [{ type: 'BasketDropped', data: { roundId: round.roundId, enterpriseId } }];
  },
  // The member's papers that wait for confirmation are rejected too, unless the round was called off.
  rejects: (_paper, round) => !isCalledOff(round),
});
