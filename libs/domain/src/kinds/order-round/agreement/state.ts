// The state of a supply agreement, which holds the prices and terms under which rounds order from one supplier. Prices
// and terms change by versions: one person proposes a version, and others approve it. The state also has what the
// rounds have ordered.
import { Map } from 'immutable';
import { sumBy } from 'es-toolkit';
import {
  actionKindTable,
  daysAfter,
  ifSet,
  orThrow,
  partId,
  type Instant,
  type PersonId,
  type StreamState,
} from '@jointly/kernel';
import { evolveByType } from '../../../framework/fold-table';
import { bookOf, ownedId } from '../../../framework/streams';
import type { BaselineBasis } from '../../../joint-action/baseline';
import { rhythmFolds, withResumedRhythm } from '../repeating/evolve';
import type { Rhythm } from '../repeating/rhythm';
import type { AgreementEvent, PriceProof, SupplyTerms } from './events';
import type { Absent } from '../../../framework/existing';

interface Version {
  readonly version: number;
  readonly priceListId: string;
  readonly terms: SupplyTerms;
  /** STANDALONE if `proof` exists, and otherwise BENCHMARK. Savings are classed by it. */
  readonly basis: BaselineBasis;
  /** The evidence for what members would pay without the association. Absent if those prices are not proven. */
  readonly proof?: PriceProof;
  /** The codes of the articles that `proof` does not cover. */
  readonly unprovenArticles?: string[];
  readonly proposedBy: PersonId;
  readonly approvedBy: readonly PersonId[];
  readonly approvalsOutstanding: number;
}

export interface Agreement {
  readonly status: 'ACTIVE' | 'ENDED';
  readonly agreementId: string;
  readonly supplierId: string;
  readonly code: string;
  /** The number of versions that were ever proposed. */
  readonly versions: number;
  /** The price list of each version, beginning with version 1. */
  readonly priceListIds: readonly string[];
  /** The number of prices alone that were corrected. */
  readonly corrections?: number;
  /** The newest approved version. */
  readonly approved?: Version | undefined;
  readonly proposed?: Version | undefined;
  /** The officers who have stated a personal interest in the supplier. */
  readonly conflicts: readonly PersonId[];
  /** Goods and freight of each round's order, in minor units. */
  readonly orders: Map<string, { readonly orderedAt: Instant; readonly minor: number }>;
  /** The schedule by which rounds open automatically. Absent if a coordinator opens each round. */
  readonly rhythm?: Rhythm | undefined;
}
export type AgreementState = Agreement | Absent;
export type AgreementLookups = { readonly agreement: StreamState<AgreementState> };

/** Derives an agreement's id. A supplier has one agreement in each book: the association's, or a consortium's. */
export const agreementIdOf = (supplierId: string, book?: string): string =>
  ownedId(partId('agreement', supplierId, ''), book);

/** Derives a round's id from its agreement and its number, so that no number is used twice. */
export const roundIdOf = (agreementId: string, number: number): string =>
  ownedId(partId(actionKindTable.orderRound.prefix, agreementId, String(number)), bookOf(agreementId));

export const versionIdOf = (agreementVersion: { readonly agreementId: string; readonly version: number }): string =>
  partId('version', agreementVersion.agreementId, String(agreementVersion.version));

/** What the orders of the last 365 days cost, in minor units. */
export const orderedInLastYear = ({ orders }: Agreement, now: Instant): number =>
  sumBy([...orders.values()], ({ orderedAt, minor }) => (daysAfter(orderedAt, 365) > now ? minor : 0));

/** Whether a round with this deadline can be opened under the approved version. */
export const hasPricesUntil = ({ approved }: Agreement, closesAt: Instant): boolean =>
  approved !== undefined && closesAt <= approved.terms.expiresAt;

const withoutProposal = (agreement: Agreement): Agreement => ({ ...agreement, proposed: undefined });

export const evolveAgreement = evolveByType<AgreementState, AgreementEvent>({
  SupplyTermsProposed: {
    // `creates` marks an event that may be the first of its stream. Later proposals find an existing agreement.
    creates: ({ data, metadata: { actor: proposedBy } }, state) => {
      const { agreementId, supplierId, code, version, priceListId, terms, basis, approvalsNeeded } = data;
      const newAgreement = {
        status: 'ACTIVE',
        agreementId,
        supplierId,
        code,
        conflicts: [],
        priceListIds: [],
        orders: Map<never, never>(),
      } as const;
      const approvals = { proposedBy, approvedBy: [], approvalsOutstanding: approvalsNeeded };
      const { pricesAlone, earlierProof, unprovenArticles } = data;
      const ownProof = pricesAlone && { version, priceListId, quotedAt: pricesAlone.quotedAt };
      const proof = basis === 'STANDALONE' ? (earlierProof ?? ownProof) : undefined;
      const proposed = { version, priceListId, terms, basis, ...ifSet({ proof, unprovenArticles }), ...approvals };
      const agreement = state.status === 'ABSENT' ? newAgreement : state;
      return { ...agreement, versions: version, priceListIds: [...agreement.priceListIds, priceListId], proposed };
    },
  },
  SupplyTermsApproved: (agreement, event) => {
    const { approvalsOutstanding } = event.data;
    const { actor } = event.metadata;
    const proposed = orThrow(agreement.proposed, 'the proposed version of the agreement');
    const version = { ...proposed, approvalsOutstanding, approvedBy: [...proposed.approvedBy, actor] };
    return approvalsOutstanding > 0
      ? { ...agreement, proposed: version }
      : { ...withResumedRhythm(withoutProposal(agreement), event), status: 'ACTIVE', approved: version };
  },
  SupplyTermsRejected: withoutProposal,
  SupplyTermsLapsed: withoutProposal,
  SupplyAgreementEnded: (agreement) => ({ ...agreement, status: 'ENDED', approved: undefined }),
  SupplierInterestStated: (agreement, { data }) => ({
    ...agreement,
    conflicts: [...agreement.conflicts, data.personId],
  }),
  SupplierInterestEnded: (agreement, { data }) => ({
    ...agreement,
    conflicts: agreement.conflicts.filter((person) => person !== data.personId),
  }),
  RoundOrderCounted: (agreement, { data: { roundId, orderedAt, amount } }) => ({
    ...agreement,
    orders: agreement.orders.set(roundId, { orderedAt, minor: amount.minor }),
  }),
  PriceAloneCorrected: (agreement, { data }) => ({ ...agreement, corrections: data.correction }),
  // The code is the only text of an agreement.
  TextEdited: (agreement, { data }) => ({ ...agreement, code: data.text }),
  ...rhythmFolds,
});
