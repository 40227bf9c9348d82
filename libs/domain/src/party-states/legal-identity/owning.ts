// Says whether a registration number that was reserved for an enterprise still belongs to it. A `legalIdentity` is the
// keyed hash of such a number.
import { lookUpFurther, type AssociationId, type StreamState } from '@jointly/kernel';
import { enterpriseStream } from '../../framework/streams';
import type { EnterpriseState } from '../enterprise/state';
import type { LegalIdentityState } from './state';

/** Whether the reserved number is the enterprise's: no correction has replaced it, and it is not only a proposed one. */
export function hasReservedNumber(enterprise: EnterpriseState, legalIdentity: string): boolean {
  // Without any correction, an enterprise has the number that was reserved at its registration.
  if (enterprise.status === 'ABSENT' || !enterprise.numbers) return true;
  const { confirmed, proposed } = enterprise.numbers;
  if (confirmed !== undefined) return confirmed === legalIdentity;
  const isOnlyProposed = proposed.includes(legalIdentity);
  return !isOnlyProposed;
}

/** Whether the number is the enterprise's, or is proposed for it by a correction that still waits for approval. */
export function keepsReservedNumber(enterprise: EnterpriseState, legalIdentity: string): boolean {
  if (hasReservedNumber(enterprise, legalIdentity)) return true;
  if (enterprise.status !== 'REGISTERED') return false;
  const correctionWaits = enterprise.corrections?.REGISTRATION_NUMBER !== undefined;
  return correctionWaits && enterprise.numbers?.proposed.at(-1) === legalIdentity;
}

interface Claim {
  readonly association: AssociationId;
  readonly enterpriseId: string;
  readonly legalIdentity: string;
}

/**
 * Whether the claimed number is taken by another enterprise. It is not taken if that other enterprise is only a
 * duplicate entry that was joined to the claiming one.
 */
export function isKeptByAnother(
  claim: Claim,
  { enterpriseId: ownerId }: LegalIdentityState,
  known: Readonly<Record<string, StreamState>>,
): boolean {
  if (ownerId === undefined || ownerId === claim.enterpriseId) return false;
  // The owner's id is known only here. `lookUpFurther` throws if its stream is not loaded, and the command is then
  // decided again with that stream.
  const { owner } = lookUpFurther<EnterpriseState>(known, { owner: enterpriseStream(claim.association, ownerId) });
  if (!owner || owner.state.status === 'ABSENT') return true;
  const { join } = owner.state;
  const isOwnDuplicate = join?.isConfirmed && join.terms.originalId === claim.enterpriseId;
  return !isOwnDuplicate && keepsReservedNumber(owner.state, claim.legalIdentity);
}
