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

/** Terms can't be extended on older evidence. Otherwise one paper would prove prices for ever. */
const oldestDaysToExtend = 366;

const findProvenVersion = (state: AgreementState) =>
  state.status === 'ABSENT' ? undefined : [state.proposed, state.approved].find((version) => version?.proof);

/** Looks up the list that the latest evidence was given for. */
export function withProvenList(state: AgreementState, association: AssociationId): Record<string, StreamId> {
  const proof = findProvenVersion(state)?.proof;
  return proof ? { provenList: priceListStream(association, proof.priceListId) } : {};
}

/** The evidence for a price alone also proves a lower one, since that claims a smaller saving. */
const isProvenBy = ({ priceAlone, unit }: Article, proven: Article | undefined): boolean =>
  proven?.priceAlone !== undefined &&
  proven.unit === unit &&
  new Decimal(priceAlone?.amount ?? 0).lte(proven.priceAlone.amount);

function findEarlierProof({ association, now, data }: Proposal, state: AgreementState, known: Lookups) {
  const earlier = findProvenVersion(state);
  const { provenList } = known;
  // Another list was looked up if the agreement changed in the same moment.
  if (!earlier?.proof || provenList?.stream !== priceListStream(association, earlier.proof.priceListId))
    return undefined;
  const isExtended = data.terms.expiresAt > earlier.terms.expiresAt;
  if (isExtended && daysAfter(earlier.proof.quotedAt, oldestDaysToExtend) < now) return undefined;
  const provenArticles = articlesOf({ priceList: provenList });
  const articlesWithPriceAlone = articlesOf(known).filter(({ priceAlone }) => priceAlone !== undefined);
  const unproven = [
    ...articlesWithPriceAlone.filterNot((article, code) => isProvenBy(article, provenArticles.get(code))).keys(),
  ];
  if (unproven.length === articlesWithPriceAlone.size || unproven.length > mostUnproven) return undefined;
  return { earlierProof: earlier.proof, ...(unproven.length > 0 && { unprovenArticles: unproven }) };
}

/** The fields of a proposed version that say what its savings count as. */
export function basisFields(proposal: Proposal, state: AgreementState, known: Lookups) {
  const { pricesAlone } = proposal.data;
  const mostDaysOld = orThrow(oldestDays.STANDALONE, 'the age limit for evidence of prices alone');
  const isRecent = pricesAlone && daysAfter(pricesAlone.quotedAt, mostDaysOld) >= proposal.now;
  if (isRecent) return { basis: 'STANDALONE' as const };
  const proof = findEarlierProof(proposal, state, known);
  return proof ? { basis: 'STANDALONE' as const, ...proof } : { basis: 'BENCHMARK' as const };
}
