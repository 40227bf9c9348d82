// How the events of price lists and supply agreements change their documents. An agreement has versions of its terms. A
// version is proposed, and becomes current with its last approval. `dataWithSealPlaces` returns an event's data with
// what is needed to decrypt its encrypted fields later.
import type { AgreementEvent, PriceListEvent } from '@jointly/domain';
import { ifSet, parseStreamId } from '@jointly/kernel';
import type { Change, Recorded, RecordedOfType } from '@jointly/projections';
import { bookIdOf } from '../document';
import { changeFolds, dataWithSealPlaces, documentsUnchanged, withChangesWhere, type FoldsInto } from '../documents';
import type { SupplyAgreementDocument, SupplyVersionDocument } from './documents';
import type { RoundTables } from './tables';

const updateAgreement = (
  event: Recorded<AgreementEvent>,
  { agreements }: RoundTables,
  change: Change<SupplyAgreementDocument>,
) => agreements.update(parseStreamId(event.stream).id, change);

const withVersion = (
  { versions }: SupplyAgreementDocument,
  version: number,
  change: Change<SupplyVersionDocument>,
) => ({
  versions: withChangesWhere(versions, { version }, change),
});

const markCurrentReplaced = ({ versions }: SupplyAgreementDocument) => ({
  versions: withChangesWhere(versions, { status: 'CURRENT' }, { status: 'REPLACED' }),
});

/** A price list is imported in one or more events. The first one creates its document. */
function addArticles(event: RecordedOfType<PriceListEvent, 'ArticlesListed'>, { priceLists }: RoundTables): void {
  const { sequence: since, occurredAt: importedAt } = event;
  const { priceListId: id, supplierId, articles, isLast: isComplete, file } = dataWithSealPlaces(event);
  const listSoFar = priceLists.get(id) ?? {
    id,
    bookId: bookIdOf(id),
    supplierId,
    since,
    importedAt,
    articleCount: 0,
    hasPricesAlone: false,
    ...(file && { file }),
  };
  priceLists.put(id, {
    ...listSoFar,
    isComplete,
    articleCount: listSoFar.articleCount + articles.length,
    hasPricesAlone: listSoFar.hasPricesAlone || articles.some(({ priceAlone }) => priceAlone),
  });
}

/** Adds a version that waits for approval. The first version creates the agreement's document. */
function addVersion(event: RecordedOfType<AgreementEvent, 'SupplyTermsProposed'>, { agreements }: RoundTables): void {
  const { agreementId: id, supplierId, code, pricesAlone, earlierProof, ...terms } = dataWithSealPlaces(event);
  const initialFields = {
    id,
    supplierId,
    code,
    since: event.sequence,
    hasEnded: false,
    endReason: null,
    nextRoundNumber: 1,
  };
  const agreement = agreements.get(id) ?? { ...initialFields, bookId: bookIdOf(id), versions: [], interests: [] };
  const lastApproved = agreement.versions.find(({ status }) => status === 'CURRENT' || status === 'REPLACED');
  // "Prices alone" are what members would pay without the others. A version can reuse the evidence for these prices
  // from an earlier version, which `earlierProof` names.
  const versionWithEvidence = agreement.versions.find(({ version }) => version === earlierProof?.version);
  const version: SupplyVersionDocument = {
    ...terms,
    ...(pricesAlone && { pricesAloneAt: pricesAlone.quotedAt, pricesAloneEvidence: pricesAlone.evidence }),
    ...ifSet({
      pricesAloneAt: versionWithEvidence?.pricesAloneAt,
      pricesAloneEvidence: versionWithEvidence?.pricesAloneEvidence,
    }),
    status: 'PROPOSED',
    isWithdrawn: false,
    replaces: lastApproved?.version ?? null,
    proposedById: event.metadata.actor,
    proposedAt: event.occurredAt,
    approvedByIds: [],
  };
  agreements.put(id, { ...agreement, versions: [version, ...agreement.versions] });
}

export const agreementFolds: FoldsInto<RoundTables, AgreementEvent | PriceListEvent> = {
  ArticlesListed: addArticles,
  SupplyTermsProposed: addVersion,
  ListedPriceAloneCorrected: documentsUnchanged,
  PriceAloneCorrected: documentsUnchanged,
  RoundOrderCounted: documentsUnchanged,
  RoundDateSkipped: documentsUnchanged,
  RoundDateRestored: documentsUnchanged,
  RoundFellDue: documentsUnchanged,
  DueRoundNumbered: documentsUnchanged,
  DueRoundDropped: documentsUnchanged,
  ...changeFolds(updateAgreement)({
    TextEdited: ({ data }) => ({ code: data.text }),
    RoundRhythmSet: () => ({ repeats: true }),
    RoundRhythmStopped: () => ({ repeats: false }),
    SupplyTermsApproved: (event, agreement) => {
      const { version, approvalsOutstanding } = event.data;
      const isInForce = approvalsOutstanding === 0;
      const agreementBefore = isInForce
        ? { ...agreement, ...markCurrentReplaced(agreement), hasEnded: false, endReason: null }
        : agreement;
      const approvalChanges = withVersion(agreementBefore, version, ({ approvedByIds }) => ({
        approvedByIds: [...approvedByIds, event.metadata.actor],
        status: isInForce ? 'CURRENT' : 'PROPOSED',
      }));
      return { ...agreementBefore, ...approvalChanges };
    },
    SupplyTermsRejected: (event, agreement) => {
      const { version, reason: rejection } = dataWithSealPlaces(event);
      return withVersion(agreement, version, ({ proposedById }) => ({
        status: 'REJECTED',
        rejection,
        isWithdrawn: proposedById === event.metadata.actor,
      }));
    },
    SupplyTermsLapsed: ({ data }, agreement) => withVersion(agreement, data.version, { status: 'LAPSED' }),
    SupplyAgreementEnded: (event, agreement) => {
      const { reason: endReason } = dataWithSealPlaces(event);
      return { ...markCurrentReplaced(agreement), hasEnded: true, endReason };
    },
    SupplierInterestStated: (event, { interests }) => ({ interests: [...interests, dataWithSealPlaces(event)] }),
    SupplierInterestEnded: ({ data }, { interests }) => ({
      interests: interests.filter(({ personId }) => personId !== data.personId),
    }),
  }),
};
