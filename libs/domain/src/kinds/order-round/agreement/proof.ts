// Decides which prices alone of a new version are proven, by its own evidence or by that of an earlier version.
import { daysAfter, Decimal, type AssociationId, type Instant, type StreamId, type StreamState } from '@jointly/kernel';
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

/** A lower price alone claims less than the evidence shows. */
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
  const proven = articlesOf({ priceList: provenList });
  const compared = articlesOf(known).filter(({ priceAlone }) => priceAlone !== undefined);
  const unproven = [...compared.filterNot((article, code) => isProvenBy(article, proven.get(code))).keys()];
  if (unproven.length === compared.size || unproven.length > mostUnproven) return undefined;
  return { earlierProof: earlier.proof, ...(unproven.length > 0 && { unprovenArticles: unproven }) };
}

/** The fields of a proposed version that say what its savings count as. */
export function basisFields(proposal: Proposal, state: AgreementState, known: Lookups) {
  const { pricesAlone } = proposal.data;
  const isRecent = pricesAlone && daysAfter(pricesAlone.quotedAt, oldestDays.STANDALONE!) >= proposal.now;
  if (isRecent) return { basis: 'STANDALONE' as const };
  const proof = findEarlierProof(proposal, state, known);
  return proof ? { basis: 'STANDALONE' as const, ...proof } : { basis: 'BENCHMARK' as const };
}
