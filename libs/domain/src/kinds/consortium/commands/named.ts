// A motion can name a person, an asset, a joint action or a supplier by its id. This file lists their streams, so that
// a command loads their states, and checks that the motion may name them.
import {
  isIdOf,
  orThrow,
  type AssociationId,
  type Instant,
  type Refusal,
  type StreamId,
  type StreamState,
} from '@jointly/kernel';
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

/** The stream of a round, a campaign or a sale. An id of any other kind leads to an empty stream. */
const actionStream = (association: AssociationId, id: string): StreamId => {
  if (isIdOf(id, 'orderRound')) return orderRoundStream(association, id);
  if (isIdOf(id, 'campaign')) return campaignStream(association, id);
  return jointSaleStream(association, id);
};

/** Returns the streams of everything that these motions name, by its id. */
export function lookUpNamed(association: AssociationId, motions: readonly Motion[]): Record<string, StreamId> {
  const streams = new Map<string, StreamId>();
  for (const { subject, personId, assetId, purchaseId, actionId, supplierId } of motions) {
    if (subject === 'ELECT' && personId) streams.set(personId, personStream(association, personId));
    if (assetId) streams.set(assetId, sharedAssetStream(association, assetId));
    if (purchaseId) streams.set(purchaseId, bulkPurchaseStream(association, purchaseId));
    if (actionId) streams.set(actionId, actionStream(association, actionId));
    if (supplierId) streams.set(supplierId, supplierStream(association, supplierId));
  }
  return Object.fromEntries(streams);
}

/** The status of an asset that is not retired, and that of a purchase that is under way. */
const underwayStatuses = new Set(['SHARED', 'UNDERWAY']);

function getStatus(known: NamedLookups, id: string): string {
  const { state } = orThrow(known[id], 'the stream that a motion names');
  return (state as { readonly status: string }).status;
}

/**
 * Checks everything that one motion names. A candidate must be a registered person, and no cluster development agent.
 * Money may be spent only on an asset or a joint action of the consortium itself. The id of such an asset or joint
 * action ends with the consortium's id, which `bookOf` reads.
 */
function namedThingsRefusal(
  motion: Motion,
  consortiumId: string,
  known: NamedLookups,
  now: Instant,
): Refusal | undefined {
  const { subject, personId, assetId, purchaseId, actionId, supplierId } = motion;
  if (supplierId && getStatus(known, supplierId) !== 'ACTIVE') return noSuch('supplier', 'supplierId');

  const spentOn = assetId ?? purchaseId;
  if (spentOn) {
    const isUnderway = underwayStatuses.has(getStatus(known, spentOn));
    if (!isUnderway || bookOf(spentOn) !== consortiumId)
      return refusal('NOT_ITS_OWN', { field: assetId ? 'assetId' : 'purchaseId' });
  }
  if (actionId) {
    const exists = getStatus(known, actionId) !== 'ABSENT';
    if (!exists || bookOf(actionId) !== consortiumId) return refusal('NOT_ITS_OWN', { field: 'actionId' });
  }

  if (subject !== 'ELECT' || !personId) return undefined;
  if (getStatus(known, personId) !== 'REGISTERED') return noSuch('person', 'personId');
  return isClusterAgent(known.association.state, { actor: personId, now }) ? refusal('CDA_IS_IMPARTIAL') : undefined;
}

/** Builds the rule that checks everything that the motions of a command name. */
export function namesExistingThings<Data>(
  getMotions: (data: Data) => readonly Motion[],
): ConsortiumRule<Data, NamedLookups> {
  return ({ consortiumId }, { data, now }, known) => {
    for (const motion of getMotions(data)) {
      const namingRefusal = namedThingsRefusal(motion, consortiumId, known, now);
      if (namingRefusal) return namingRefusal;
    }
    return undefined;
  };
}
