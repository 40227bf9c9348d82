// Audits the erasure of a whole association. That is allowed in two cases: the association is closed and no further
// step is required, or the operator has the signed record of an earlier erasure that a restore has undone. The system
// sends both commands and needs no role, so the audit's check of rights says nothing about them.
import {
  AssociationErased,
  associationStream,
  ErasureRecordAccepted,
  findClosing,
  findStepBeforeErasure,
  type AssociationState,
} from '@jointly/domain';
import type { AssociationId, RecordedEvent } from '@jointly/kernel';
import type { Entry } from '../entry';
import type { History } from '../history';
import { isErasureSignedBy, toFounding, type ErasureRecord } from '../proofs/erasure-record';
import type { NoteKey } from '../proofs/note';
import { fault, harmless, type Remark } from './check';

/** Checks the conditions of an erasure. It is called before the event is added to the history. */
export function erasureRemarks({ type, stream, recordedAt }: RecordedEvent, history: History): Remark[] {
  if (type !== AssociationErased.type) return [];
  const closing = findClosing(history.at(stream).state as AssociationState);
  const isAllowed = closing !== undefined && findStepBeforeErasure(closing, recordedAt) === undefined;
  return isAllowed ? [] : [fault('the conditions of an erasure did not hold, and no erasure record replaces them')];
}

/** Checks that the log's key signed each erasure record for the association in whose log it is. */
export class ErasureRecordCheck {
  /** The start of the hash of each association's first event. It tells apart associations that had the same id. */
  private readonly foundings = new Map<AssociationId, string>();

  check({ leaf, event, place: { association, stream, revision } }: Entry, key: NoteKey | undefined): Remark[] {
    if (revision === 0 && stream === associationStream(association)) this.foundings.set(association, toFounding(leaf));
    if (event?.type !== ErasureRecordAccepted.type) return [];
    const says = 'the erasure rests on the operator’s record of an earlier one, which this log does not show';
    if (!key) return [harmless(`${says}. Without the log’s public key, the record’s signature was not checked`)];
    const { erasedAt, signature } = event.data;
    const record = { association, founding: this.foundings.get(association), erasedAt, signature } as ErasureRecord;
    const isSigned = typeof signature === 'string' && isErasureSignedBy(record, key.publicKey);
    return [isSigned ? harmless(says) : fault('the log’s key did not sign this erasure record for this association')];
  }
}
