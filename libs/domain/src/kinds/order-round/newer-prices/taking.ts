// Calculates what follows if a round takes a newer version of its supply agreement: its terms, the baskets to reprice,
// and the refusals. The command and its preview both use this.
import { isEqual, omit, pick } from 'es-toolkit';
import { Decimal, ifSet, type Refusal } from '@jointly/kernel';
import { getOrThrow } from '../../../framework/get-or-throw';
import { withRescaledStep } from '../../../parts/progress';
import type { SupplyTerms } from '../agreement/events';
import { weightRefusal } from '../agreement/propose';
import type { Agreement } from '../agreement/state';
import type { RoundData } from '../events';
import type { BasketLine } from '../events/ordering';
import { refusal } from '../refusals';
import type { Basket, Round } from '../state';
import { listBasketChanges, listLineChanges, type ListChange, type Lists } from './repricing';
import { linesSetAside } from './state';
import { cutToLimits } from '../rules/article-limits';

type ApprovedVersion = NonNullable<Agreement['approved']>;

const freightTerms = ['freight', 'freightTaxRate', 'freeFrom', 'freightBy'] as const;
const memberTerms = ['paidAhead', 'waivedForGoodRecord', 'slipFrom'] as const;

function mayRaiseFreight(agreedTerms: SupplyTerms, offeredTerms: SupplyTerms): boolean {
  if (offeredTerms.freight.minor === 0) return false;
  const isHigher = offeredTerms.freight.minor > agreedTerms.freight.minor;
  const hasHigherTax = new Decimal(offeredTerms.freightTaxRate).gt(agreedTerms.freightTaxRate);
  // Without `freeFrom`, no order is large enough to be free of freight.
  const leastFreeOrder = ({ freeFrom }: SupplyTerms) => freeFrom?.minor ?? Infinity;
  const isFreeLessOften = leastFreeOrder(offeredTerms) > leastFreeOrder(agreedTerms);
  const isSharedDifferently = offeredTerms.freightBy !== agreedTerms.freightBy;
  return isHigher || hasHigherTax || isFreeLessOften || isSharedDifferently;
}

/** Whether any member has a basket, and so relies on the present terms. `words` has the unconfirmed baskets. */
const hasAnyBasket = ({ baskets, words }: Round): boolean =>
  !words.isEmpty() || baskets.some((basket) => basket.lines.length > 0 || linesSetAside(basket).length > 0);

/** Whether the round keeps its terms of freight, because the newer ones could cost a member more. */
export const keepsFreight = (round: Round, offeredTerms: SupplyTerms): boolean =>
  hasAnyBasket(round) && mayRaiseFreight(round.terms, offeredTerms);

/** The newer terms, except for the fee and those that would ask more of members than they accepted with their baskets. */
export function termsAfter(round: Round, offeredTerms: SupplyTerms): SupplyTerms {
  const keptTerms = [
    'fee' as const,
    ...(hasAnyBasket(round) ? memberTerms : []),
    ...(keepsFreight(round, offeredTerms) ? freightTerms : []),
  ];
  return { ...omit(offeredTerms, keptTerms), ...pick(round.terms, keptTerms) };
}

/**
 * Rescales the progress towards the minimum order that is published to members (`told`), if that minimum changes. The
 * result follows from the former progress alone, so it reveals nothing about a basket.
 */
function progressAfter({ progress, terms }: Round, { minimumOrder }: SupplyTerms): number | undefined {
  const minimumBefore = terms.minimumOrder?.minor ?? 0;
  const minimumAfter = minimumOrder?.minor ?? 0;
  if (minimumAfter === minimumBefore || minimumAfter === 0) return undefined;
  const asTarget = (minor: number) => ({ value: String(minor), unit: 'minor' });
  return withRescaledStep(progress, asTarget(minimumBefore), asTarget(minimumAfter)).told;
}

export const buildListChange = (
  round: Round,
  { priceListId }: Pick<ApprovedVersion, 'priceListId'>,
  lists: Lists,
): ListChange => ({
  lists,
  formerListId: round.priceListId,
  priceListId,
});

/** Whether the limits of the newer list's articles change what a basket counts for. */
const isCutDifferently = ({ lines }: Basket, { lists, formerListId, priceListId }: ListChange): boolean =>
  !isEqual(cutToLimits(getOrThrow(lists, formerListId), lines), cutToLimits(getOrThrow(lists, priceListId), lines));

export function buildPricesChanged(
  round: Round,
  approved: ApprovedVersion,
  lists: Lists,
): RoundData<'RoundPricesChanged'> {
  const terms = termsAfter(round, approved.terms);
  const listChange = buildListChange(round, approved, lists);
  // The most that a basket can cost includes all the freight.
  const changesLimits = terms.freight.minor !== round.terms.freight.minor;
  const needsRepricing = (basket: Basket): boolean => {
    const getsNewLimit = changesLimits && basket.lines.length > 0;
    return getsNewLimit || isCutDifferently(basket, listChange) || listBasketChanges(basket, listChange).length > 0;
  };
  const repriced = round.baskets.filter(needsRepricing).sortBy(({ number }) => number);
  return {
    roundId: round.roundId,
    ...pick(approved, ['version', 'priceListId', 'basis']),
    ...ifSet({ unprovenArticles: approved.unprovenArticles, progress: progressAfter(round, terms) }),
    terms,
    repriced: [...repriced.keys()],
  };
}

/**
 * Counts the unconfirmed baskets, on paper or by phone, that the newer prices would change. They were given at the
 * present prices, so they have to be decided first. An unconfirmed answer to earlier prices always counts.
 */
function countOutdatedBaskets(round: Round, terms: SupplyTerms, listChange: ListChange): number {
  const changesLimits = terms.freight.minor !== round.terms.freight.minor;
  return round.words.count(({ said: input }) => {
    const lines = (input['lines'] ?? []) as readonly BasketLine[];
    const isAnswerToPrices = 'accepts' in input;
    const getsNewLimit = changesLimits && lines.length > 0;
    return isAnswerToPrices || getsNewLimit || listLineChanges(lines, listChange).length > 0;
  });
}

/**
 * Refuses the newer version if its list lacks weights that the freight needs, or if it would change unconfirmed
 * baskets.
 */
export function takingRefusal(round: Round, approved: ApprovedVersion, lists: Lists): Refusal | undefined {
  const terms = termsAfter(round, approved.terms);
  const lacksWeights = weightRefusal(terms, getOrThrow(lists, approved.priceListId)) !== undefined;
  if (lacksWeights) return refusal('ROUND_NEEDS_WEIGHTS');
  const count = countOutdatedBaskets(round, terms, buildListChange(round, approved, lists));
  return count > 0 ? refusal('PAPERS_AT_FORMER_PRICES', { count }) : undefined;
}
