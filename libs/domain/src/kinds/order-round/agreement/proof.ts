// A "price alone" is what a member would pay for an article without the association. Savings are measured against it.
// This file decides which of these prices in a new version of an agreement are proven, by the version's own evidence or
// by that of an earlier one. Savings against proven prices count as STANDALONE, and others only as BENCHMARK.
import {
  daysAfter,
  Decimal,
  orThrow,
  type AssociationId,
  type Instant,
  type StreamId,
  type StreamState,
} from '@jointly/kernel';
import { priceListStream } from '../../../framework/streams';
import { oldestDays } from '../../../joint-action/baseline';
import type { Article } from '../price-list/article';
import { articlesOf, type PriceListLookups, type PriceListState } from '../price-list/price-list';
import { mostUnproven, type SupplyTerms } from './events';
import type { AgreementState } from './state';

interface Proposal {
  readonly association: AssociationId;
  readonly now: Instant;
  readonly data: { readonly terms: SupplyTerms; readonly pricesAlone?: { readonly quotedAt: Instant } };
}
type Lookups = PriceListLookups & { readonly provenList?: StreamState<PriceListState> };

/**
 * A version that extends the terms can't rely on evidence older than this. Otherwise one quote would prove prices for
 * ever.
 */
const oldestDaysToExtend = 366;

const findProvenVersion = (state: AgreementState) =>
  state.status === 'ABSENT' ? undefined : [state.proposed, state.approved].find((version) => version?.proof);

/** Names the price list that the latest evidence was given for, so that the command gets it as `provenList`. */
export function withProvenList(state: AgreementState, association: AssociationId): Record<string, StreamId> {
  const proof = findProvenVersion(state)?.proof;
  return proof ? { provenList: priceListStream(association, proof.priceListId) } : {};
}

/**
 * Whether the article's price alone is at most the proven one. A lower price claims a smaller saving, so the evidence
 * covers it too.
 */
const isProvenBy = ({ priceAlone, unit }: Article, provenArticle: Article | undefined): boolean =>
  provenArticle?.priceAlone !== undefined &&
  provenArticle.unit === unit &&
  new Decimal(priceAlone?.amount ?? 0).lte(provenArticle.priceAlone.amount);

/**
 * Finds the evidence of an earlier version that also proves this one, and lists the articles that it does not cover.
 * Returns undefined if that evidence is too old, covers no article, or leaves too many articles unproven.
 */
function findEarlierProof({ association, now, data }: Proposal, state: AgreementState, known: Lookups) {
  const provenVersion = findProvenVersion(state);
  const { provenList } = known;
  if (!provenVersion?.proof) return undefined;
  const provenListStream = priceListStream(association, provenVersion.proof.priceListId);
  // Another list was looked up if the agreement changed in the same moment.
  if (provenList?.stream !== provenListStream) return undefined;

  const isExtended = data.terms.expiresAt > provenVersion.terms.expiresAt;
  if (isExtended && daysAfter(provenVersion.proof.quotedAt, oldestDaysToExtend) < now) return undefined;
  const provenArticles = articlesOf({ priceList: provenList });
  const articlesWithPriceAlone = articlesOf(known).filter(({ priceAlone }) => priceAlone !== undefined);
  const unprovenByCode = articlesWithPriceAlone.filter(
    (article, code) => !isProvenBy(article, provenArticles.get(code)),
  );
  const unprovenCodes = [...unprovenByCode.keys()];
  const provesNothing = unprovenCodes.length === articlesWithPriceAlone.size;
  if (provesNothing || unprovenCodes.length > mostUnproven) return undefined;
  return { earlierProof: provenVersion.proof, ...(unprovenCodes.length > 0 && { unprovenArticles: unprovenCodes }) };
}

/**
 * Decides whether savings under a proposed version count as STANDALONE or BENCHMARK. Returns the event's fields for
 * that.
 */
export function basisFields(proposal: Proposal, state: AgreementState, known: Lookups) {
  const { pricesAlone } = proposal.data;
  const mostDaysOld = orThrow(oldestDays.STANDALONE, 'the age limit for evidence of prices alone');
  const hasRecentEvidence = pricesAlone && daysAfter(pricesAlone.quotedAt, mostDaysOld) >= proposal.now;
  if (hasRecentEvidence) return { basis: 'STANDALONE' as const };
  const proof = findEarlierProof(proposal, state, known);
  return proof ? { basis: 'STANDALONE' as const, ...proof } : { basis: 'BENCHMARK' as const };
}
