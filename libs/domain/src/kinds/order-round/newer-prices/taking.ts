// Calculates what follows if a round takes a newer version of its supply agreement: its terms, the baskets to reprice,
// and the refusals. The command and its preview both use this.
import { omit, pick } from 'es-toolkit';
import { Decimal, ifSet, type Refusal } from '@jointly/kernel';
import { getOrThrow } from '../../../framework/get-or-throw';
import { withRescaledStep } from '../../../parts/progress';
import type { SupplyTerms } from '../agreement/events';
import { weightRefusal } from '../agreement/propose';
import type { Agreement } from '../agreement/state';
import type { RoundData } from '../events';
import type { BasketLine } from '../events/ordering';
import { refusal } from '../refusals';
import type { Round } from '../state';
import { listBasketChanges, listLineChanges, type ListChange, type Lists } from './repricing';
import { linesSetAside } from './state';

type ApprovedVersion = NonNullable<Agreement['approved']>;

const freightTerms = ['freight', 'freightTaxRate', 'freeFrom', 'freightBy'] as const;
const memberTerms = ['paidAhead', 'waivedForGoodRecord', 'slipFrom'] as const;

function mayRaiseFreight(agreed: SupplyTerms, offered: SupplyTerms): boolean {
  if (offered.freight.minor === 0) return false;
  return (
    offered.freight.minor > agreed.freight.minor ||
    new Decimal(offered.freightTaxRate).gt(agreed.freightTaxRate) ||
    (offered.freeFrom?.minor ?? Infinity) > (agreed.freeFrom?.minor ?? Infinity) ||
    offered.freightBy !== agreed.freightBy
  );
}

/** Whether any member has a basket, also an unconfirmed one, and so relies on the present terms. */
const hasAnswers = ({ baskets, words }: Round): boolean =>
  !words.isEmpty() || baskets.some((basket) => basket.lines.length > 0 || linesSetAside(basket).length > 0);

/** Whether the round keeps its terms of freight, because the newer ones could cost a member more. */
export const keepsFreight = (round: Round, offered: SupplyTerms): boolean =>
  hasAnswers(round) && mayRaiseFreight(round.terms, offered);

/** The newer terms, except for those that would ask more of members than they accepted with their baskets. */
export function termsAfter(round: Round, offered: SupplyTerms): SupplyTerms {
  if (!hasAnswers(round)) return offered;
  const keptTerms = [...memberTerms, ...(keepsFreight(round, offered) ? freightTerms : [])];
  return { ...omit(offered, keptTerms), ...pick(round.terms, keptTerms) };
}

/**
 * Rescales the published progress if the minimum order changes. The result follows from the former progress alone, so
 * it reveals nothing about a basket.
 */
function progressAfter({ progress, terms }: Round, { minimumOrder }: SupplyTerms): number | undefined {
  const before = terms.minimumOrder?.minor ?? 0;
  const after = minimumOrder?.minor ?? 0;
  if (after === before || after === 0) return undefined;
  const asTarget = (minor: number) => ({ value: String(minor), unit: 'minor' });
  return withRescaledStep(progress, asTarget(before), asTarget(after)).told;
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

export function buildPricesChanged(
  round: Round,
  approved: ApprovedVersion,
  lists: Lists,
): RoundData<'RoundPricesChanged'> {
  const terms = termsAfter(round, approved.terms);
  const listChange = buildListChange(round, approved, lists);
  // The most that a basket can cost includes all the freight.
  const changesLimits = terms.freight.minor !== round.terms.freight.minor;
  const repriced = round.baskets
    .filter((basket) => (changesLimits && basket.lines.length > 0) || listBasketChanges(basket, listChange).length > 0)
    .sortBy(({ number }) => number);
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
 * present prices, so they have to be decided first. An unconfirmed answer to earlier prices (`accepts`) always counts.
 */
function countOutdatedPapers(round: Round, terms: SupplyTerms, listChange: ListChange): number {
  const changesLimits = terms.freight.minor !== round.terms.freight.minor;
  return round.words.count(({ said: input }) => {
    const lines = (input['lines'] ?? []) as readonly BasketLine[];
    return 'accepts' in input || (changesLimits && lines.length > 0) || listLineChanges(lines, listChange).length > 0;
  });
}

/** The refusal that depends on the articles of the newer list. */
export function takingRefusal(round: Round, approved: ApprovedVersion, lists: Lists): Refusal | undefined {
  const terms = termsAfter(round, approved.terms);
  if (weightRefusal(terms, getOrThrow(lists, approved.priceListId))) return refusal('ROUND_NEEDS_WEIGHTS');
  const count = countOutdatedPapers(round, terms, buildListChange(round, approved, lists));
  return count > 0 ? refusal('PAPERS_AT_FORMER_PRICES', { count }) : undefined;
}
