// Looks up the people, assets and suppliers that a motion is about, and checks them.
import type { AssociationId, StreamState, StreamId } from '@jointly/kernel';
import { noSuch } from '../../../framework/refusals';
import { isClusterAgent, type AssociationLookups } from '../../../authority';
import {
  bookOf,
  bulkPurchaseStream,
  campaignStream,
  jointSaleStream,
  orderRoundStream,
  personStream,
  sharedAssetStream,
  supplierStream,
} from '../../../framework/streams';
import type { Motion } from '../events';
import { refusal } from '../refusals';
import type { ConsortiumRule } from './consortium-command';

/** The people, assets and suppliers that motions name, by their ids. */
export type NamedLookups = AssociationLookups & Readonly<Record<string, StreamState>>;

/** An id of any other kind names no sale, so it is not found. */
const actionStream = (association: AssociationId, id: string): StreamId => {
  if (id.startsWith('round_')) return orderRoundStream(association, id);
  return (id.startsWith('campaign_') ? campaignStream : jointSaleStream)(association, id);
};

/** The streams of everything that these motions name. */
export const lookUpNamed = (association: AssociationId, motions: readonly Motion[]): Record<string, StreamId> =>
  Object.fromEntries(
    motions.flatMap(({ subject, personId, assetId, purchaseId, actionId, supplierId }) => [
      ...(subject === 'ELECT' && personId ? [[personId, personStream(association, personId)]] : []),
      ...(assetId ? [[assetId, sharedAssetStream(association, assetId)]] : []),
      ...(purchaseId ? [[purchaseId, bulkPurchaseStream(association, purchaseId)]] : []),
      ...(actionId ? [[actionId, actionStream(association, actionId)]] : []),
      ...(supplierId ? [[supplierId, supplierStream(association, supplierId)]] : []),
    ]),
  ) as Record<string, StreamId>;

const underwayStatuses = new Set(['SHARED', 'UNDERWAY']);

/**
 * Elected officers must be people of the association and no cluster development agents. Money may be spent only on what
 * belongs to the consortium. The id of such an asset or purchase ends with the consortium's id.
 */
export const namesExistingThings =
  <Data>(getMotions: (data: Data) => readonly Motion[]): ConsortiumRule<Data, NamedLookups> =>
  ({ consortiumId }, { data, now }, known) => {
    for (const { subject, personId, assetId, purchaseId, actionId, supplierId } of getMotions(data)) {
      const getState = (id: string) => known[id]!.state as { readonly status: string };
      if (supplierId && getState(supplierId).status !== 'ACTIVE') return noSuch('supplier', 'supplierId');
      const spentOn = assetId ?? purchaseId;
      if (spentOn && (!underwayStatuses.has(getState(spentOn).status) || bookOf(spentOn) !== consortiumId))
        return refusal('NOT_ITS_OWN', { field: assetId ? 'assetId' : 'purchaseId' });
      if (actionId && (getState(actionId).status === 'ABSENT' || bookOf(actionId) !== consortiumId))
        return refusal('NOT_ITS_OWN', { field: 'actionId' });
      if (subject !== 'ELECT' || !personId) continue;
      if (getState(personId).status !== 'REGISTERED') return noSuch('person', 'personId');
      if (isClusterAgent(known.association.state, { actor: personId, now })) return refusal('CDA_IS_IMPARTIAL');
    }
    return undefined;
  };
