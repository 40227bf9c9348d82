// The keys with which programs read an association's events. All keys of an association are in one stream.
import type { Static } from '@sinclair/typebox';
import {
  enumSchema,
  streamId,
  type AssociationId,
  type EventOf,
  type Instant,
  type PersonId,
  type RecordedEvent,
} from '@jointly/kernel';
import type { Restores } from '../../parts/restores';
import { keepsBooksSince } from '../../party-states/association/leaving-office';
import type { AssociationState } from '../../party-states/association/state';
import { ProgramKeyProposed, type KeyEvent } from './events';

export const programKeysStream = (association: AssociationId) => streamId('programKeys', association, 'main');

export type ProgramKey = EventOf<typeof ProgramKeyProposed>['data'] & {
  readonly madeBy: PersonId;
  readonly madeAt: Instant;
  /** The person who proposed the key, or proposed to resume it. It is removed once the proposal is decided. */
  readonly proposedBy?: PersonId;
  /** Each restore from a backup starts a new `epoch`. The key works only in the epoch in which it was approved. */
  readonly approval?: { readonly by: PersonId; readonly epoch: number };
  readonly isRevoked?: true;
};

export interface KeysState {
  /** The oldest first. */
  readonly keys: readonly ProgramKey[];
}

export function evolveKeys({ keys }: KeysState, event: RecordedEvent<KeyEvent>): KeysState {
  const { actor } = event.metadata;
  if (event.type === 'ProgramKeyProposed')
    return { keys: [...keys, { ...event.data, madeBy: actor, madeAt: event.recordedAt, proposedBy: actor }] };
  const applyEvent = ({ proposedBy: _, ...key }: ProgramKey): ProgramKey => {
    if (event.type === 'ProgramKeyApproved') return { ...key, approval: { by: actor, epoch: event.data.epoch } };
    if (event.type === 'ProgramKeyResumptionRejected') return key;
    if (event.type === 'ProgramKeyRevoked') return { ...key, isRevoked: true };
    // The event is `ProgramKeyResumptionProposed`.
    return { ...key, proposedBy: actor };
  };
  return { keys: keys.map((key) => (key.programKeyId === event.data.programKeyId ? applyEvent(key) : key)) };
}

export const keyStatusSchema = enumSchema('KeyStatus', 'Whether a program’s key works, and why not.', {
  PROPOSED: 'It waits for a second person, because it is new or is to be resumed.',
  ACTIVE: 'It works.',
  SUSPENDED: 'The log was restored from a backup, which may have undone its revocation. Two people can resume it.',
  REVOKED: 'It was revoked or rejected.',
  EXPIRED: 'Its end has passed.',
  MAKER_LEFT: 'Its maker is no longer a coordinator or treasurer, or was not for a time.',
});
export type KeyStatus = Static<typeof keyStatusSchema>;

/** The states that a key's status depends on: the roles in the association, and the restores from backups. */
export interface KeyLookups {
  readonly association: { readonly state: AssociationState };
  readonly restores: { readonly state: Restores };
}

export function determineKeyStatus(key: ProgramKey, { association, restores }: KeyLookups, now: Instant): KeyStatus {
  if (key.isRevoked) return 'REVOKED';
  if (now >= key.endsAt) return 'EXPIRED';
  if (!keepsBooksSince(association.state, key.madeBy, key.associationRevision, now)) return 'MAKER_LEFT';
  if (key.proposedBy) return 'PROPOSED';
  return key.approval?.epoch === restores.state.epoch ? 'ACTIVE' : 'SUSPENDED';
}

/** Whether a key with this status will never work again. */
export const hasKeyEnded = (status: KeyStatus): boolean => ['REVOKED', 'EXPIRED', 'MAKER_LEFT'].includes(status);
