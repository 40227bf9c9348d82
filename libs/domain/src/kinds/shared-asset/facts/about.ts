// Helpers that build the facts about shared assets. A fact says what an event means for an enterprise's participation,
// savings or reliability. The parameter `part` is the id of the booking or run that a fact is about.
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

/** A fact about the whole asset or, with `part`, about one booking or run. */
export const assetFact = ({ assetId }: OfAsset, fact: FactWithoutAction, part?: string): NewFact => ({
  ...fact,
  action: { kind: 'sharedAsset', id: assetId, ...ifSet({ part }) },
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
 * @param event the event that made the commitment
 * @param earlier the event that made the commitment that this one replaces
 */
export function commitmentFacts(
  asset: Asset,
  commitment: Commitment,
  event: EventId,
  earlier?: EventId,
  part?: string,
): NewFact[] {
  const fact = assetFact(
    asset,
    { fact: 'committed', ...commitment, binding: true, ...factIds('committed', event, earlier) },
    part,
  );
  return [fact, ...exposureFacts(asset, commitment, commitment.value, part)];
}

/**
 * States that a commitment has ended.
 * @param event the event that ended it
 * @param committedIn the event that made it
 */
export function commitmentEndedFacts(
  asset: Asset,
  commitment: Commitment,
  event: EventId,
  committedIn: EventId,
  part?: string,
): NewFact[] {
  const zeroValue = commitment.value && money(0, commitment.value.currency);
  // One event may end the commitments of many enterprises, so the id of the fact contains the enterprise.
  const ids = { ...factIds('committed', event, committedIn), id: `${event}/committed/${commitment.enterprise}` };
  const fact = assetFact(asset, { fact: 'committed', ...commitment, value: zeroValue, binding: false, ...ids }, part);
  return [fact, ...exposureFacts(asset, commitment, zeroValue, part)];
}

/**
 * States the most that the enterprise may have to pay, if that is known. `secured` is zero, as there are no deposits.
 */
const exposureFacts = (asset: Asset, { enterprise }: Commitment, value: Money | null, part?: string): NewFact[] =>
  value ? [assetFact(asset, { fact: 'exposure', enterprise, value, secured: money(0, value.currency) }, part)] : [];
