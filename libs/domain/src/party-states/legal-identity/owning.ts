// Says whether a registration number that was reserved for an enterprise still belongs to it.
import { lookUpFurther, type AssociationId, type StreamState } from '@jointly/kernel';
import { enterpriseStream } from '../../framework/streams';
import type { EnterpriseState } from '../enterprise/state';
import type { LegalIdentityState } from './state';

/** Whether the reserved number is the enterprise's: no correction has replaced it, and it is not only a proposed one. */
export function hasReservedNumber(enterprise: EnterpriseState, legalIdentity: string): boolean {
  const { confirmed, proposed = [] } = (enterprise.status !== 'ABSENT' && enterprise.numbers) || {};
  return confirmed === undefined ? !proposed.includes(legalIdentity) : confirmed === legalIdentity;
}

/** A number is also kept for an enterprise while it waits for approval. */
export const keepsReservedNumber = (enterprise: EnterpriseState, legalIdentity: string): boolean =>
  hasReservedNumber(enterprise, legalIdentity) ||
  (enterprise.status === 'REGISTERED' &&
    enterprise.corrections?.REGISTRATION_NUMBER !== undefined &&
    enterprise.numbers?.proposed.at(-1) === legalIdentity);

interface Claim {
  readonly association: AssociationId;
  readonly enterpriseId: string;
  readonly legalIdentity: string;
}

/** Whether another enterprise keeps the number. A joined duplicate leaves its number to its original. */
export function isKeptByAnother(
  claim: Claim,
  { enterpriseId: ownerId }: LegalIdentityState,
  known: Readonly<Record<string, StreamState>>,
): boolean {
  if (ownerId === undefined || ownerId === claim.enterpriseId) return false;
  const { owner } = lookUpFurther<EnterpriseState>(known, { owner: enterpriseStream(claim.association, ownerId) });
  if (!owner || owner.state.status === 'ABSENT') return true;
  const { join } = owner.state;
  const isOwnDuplicate = join?.isConfirmed && join.terms.originalId === claim.enterpriseId;
  return !isOwnDuplicate && keepsReservedNumber(owner.state, claim.legalIdentity);
}
