// Corrects the registration number of an enterprise. It takes two people, since the number ties a firm to its history.
// `legalIdentity` is the keyed hash of a number. Each hash has a stream, the `reservation`, which names the enterprise
// that the number is reserved for.
import { defineIdKind, optional, type Command, type Policy, type StreamState } from '@jointly/kernel';
import { refusal } from '../../framework/refusals';
import { keyedHashSchema, textSchema, type FieldValues } from '../../framework/schemas';
import { legalIdentityStream } from '../../framework/streams';
import type { EnterpriseState } from '../../party-states/enterprise/state';
import { hasReservedNumber, isKeptByAnother } from '../../party-states/legal-identity/owning';
import type { LegalIdentityState } from '../../party-states/legal-identity/state';
import type { CorrectionEvent } from '../../party-states/entry/corrections';

export const numberFields = {
  registrationNumber: optional(
    textSchema(100),
    'The enterprise’s correct registration or tax number. Once it is approved, the wrong one is free for another enterprise.',
  ),
  legalIdentity: optional(keyedHashSchema, 'The keyed hash of that number.'),
};

type NumberEdit = FieldValues<typeof numberFields> & { readonly id: string };
export type NumberLookups = { readonly reservation?: StreamState<LegalIdentityState> };

export const withReservation = ({ association, data }: Pick<Command<NumberEdit>, 'association' | 'data'>) =>
  data.legalIdentity === undefined ? {} : { reservation: legalIdentityStream(association, data.legalIdentity) };

export const numberIsFree: Policy<NumberEdit, unknown, NumberLookups> = ({ association, data }, _state, known) => {
  const { id: enterpriseId, legalIdentity } = data;
  if (legalIdentity === undefined || !known.reservation) return undefined;
  return isKeptByAnother({ association, enterpriseId, legalIdentity }, known.reservation.state, known)
    ? refusal('NUMBER_TAKEN')
    : undefined;
};

/** Builds the event that proposes the new number. There is no event if the enterprise has this number already. */
export function proposedNumber(
  { id, data: { id: subjectId, registrationNumber, legalIdentity } }: Command<NumberEdit>,
  enterprise: EnterpriseState,
  { reservation }: NumberLookups,
): CorrectionEvent[] {
  if (registrationNumber === undefined || legalIdentity === undefined) return [];
  if (reservation?.state.enterpriseId === subjectId && hasReservedNumber(enterprise, legalIdentity)) return [];
  const correction = {
    subjectId,
    detail: 'REGISTRATION_NUMBER',
    correctionId: defineIdKind('correction')(id),
  } as const;
  return [{ type: 'CorrectionProposed', data: { ...correction, registrationNumber, legalIdentity } }];
}
