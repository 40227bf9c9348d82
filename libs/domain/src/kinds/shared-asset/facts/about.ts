// Helpers that build the facts about shared assets. A fact says what an event means for an enterprise's participation,
// savings or reliability.
import {
  ifSet,
  money,
  type EnterpriseId,
  type EventId,
  type Money,
  type NewFact,
  type Quantity,
} from '@jointly/kernel';
import type { FactWithoutAction } from '../../../framework/fact-table';
import type { Asset } from '../state/asset';
import { factIds } from '../../../parts/fact-ids';

interface OfAsset {
  readonly assetId: string;
}

/** A fact about the whole asset or about one booking or run. A fact calls such a booking or run a `part`. */
export const assetFact = ({ assetId }: OfAsset, fact: FactWithoutAction, bookingOrRunId?: string): NewFact => ({
  ...fact,
  action: { kind: 'sharedAsset', id: assetId, ...ifSet({ part: bookingOrRunId }) },
});

/** States that an enterprise takes part, unless a delegate acted for it before or it has shares, a booking or a run. */
export function joinedFacts(asset: Asset, enterprise: EnterpriseId): NewFact[] {
  const { delegates, shares, bookings, runs } = asset;
  const isKnown =
    delegates.has(enterprise) ||
    shares.has(enterprise) ||
    bookings.some(({ enterpriseId }) => enterpriseId === enterprise) ||
    runs.some(({ participants }) => participants.has(enterprise));
  return isKnown ? [] : [assetFact(asset, { fact: 'responded', enterprise, response: 'JOINED' })];
}

/** A commitment of an enterprise. */
export interface Commitment {
  readonly enterprise: EnterpriseId;
  readonly quantity?: Quantity;
  /** Null if the highest amount that it may have to pay is unknown. */
  readonly value: Money | null;
}

/**
 * Returns the facts of a commitment: the commitment itself, and the most that the enterprise may have to pay for it.
 * @param eventId the event that made the commitment
 * @param earlierEventId the event that made the commitment that this one replaces
 */
export function commitmentFacts(
  asset: Asset,
  commitment: Commitment,
  eventId: EventId,
  earlierEventId?: EventId,
  bookingOrRunId?: string,
): NewFact[] {
  const fact = assetFact(
    asset,
    { fact: 'committed', ...commitment, binding: true, ...factIds('committed', eventId, earlierEventId) },
    bookingOrRunId,
  );
  return [fact, ...exposureFacts(asset, commitment, commitment.value, bookingOrRunId)];
}

/**
 * States that a commitment has ended.
 * @param eventId the event that ended it
 * @param committedIn the event that made it
 */
export function commitmentEndedFacts(
  asset: Asset,
  commitment: Commitment,
  eventId: EventId,
  committedIn: EventId,
  bookingOrRunId?: string,
): NewFact[] {
  const zeroValue = commitment.value && money(0, commitment.value.currency);
  // One event may end the commitments of many enterprises, so the id of the fact contains the enterprise.
  const ids = { ...factIds('committed', eventId, committedIn), id: `${eventId}/committed/${commitment.enterprise}` };
  const fact = assetFact(
    asset,
    { fact: 'committed', ...commitment, value: zeroValue, binding: false, ...ids },
    bookingOrRunId,
  );
  return [fact, ...exposureFacts(asset, commitment, zeroValue, bookingOrRunId)];
}

/**
 * States the most that the enterprise may have to pay, if that is known. `secured` is zero, as there are no deposits.
 */
function exposureFacts(
  asset: Asset,
  { enterprise }: Commitment,
  value: Money | null,
  bookingOrRunId?: string,
): NewFact[] {
  if (!value) return [];
  const secured = money(0, value.currency);
  return [assetFact(asset, { fact: 'exposure', enterprise, value, secured }, bookingOrRunId)];
}
