// An erasure record is one signed line, which says that an association was erased. The operator keeps it outside
// Jointly. If a restore brings the association back, the record allows erasing it again without the usual conditions.
//
//   jointly-erasure/<association>/<time of the erasure>/<founding>/<signature of all before it>
//
// The line has no id of the log, and is signed with the key of checkpoints. So it stays valid when the log is moved or
// the master key is changed. No checkpoint begins like it, so neither can pass for the other.
import { sign, verify, type KeyObject } from 'node:crypto';
import { uniq } from 'es-toolkit';
import { associationStream } from '@jointly/domain';
import { NamedError, type AssociationId, type Instant } from '@jointly/kernel';
import { hashLeaf } from '@jointly/merkle';

/** An association, told apart from others that had or get its id. */
export interface FoundedAssociation {
  readonly association: AssociationId;
  /** The beginning of the hash of its founding event, from `toFounding`. */
  readonly founding: string;
}

export interface ErasureRecord extends FoundedAssociation {
  readonly erasedAt: Instant;
  readonly signature: string;
}

/** A text has no record that allows this erasure. The message says why, and what to do. */
export class UnusableErasureRecord extends NamedError {}

export const erasureRecordStart = 'jointly-erasure/';

/** @param leaf the hash of the association's founding event, which contains a random salt */
export const toFounding = (leaf: Uint8Array): string => Buffer.from(leaf.subarray(0, 16)).toString('base64url');

interface StoredStreams {
  /** The texts of a stream's first and last event. */
  endsOf(stream: string): readonly [first: string, last: string] | undefined;
}

/** Undefined if the log does not have the association's founding. */
export function findFounding(log: StoredStreams, association: AssociationId): FoundedAssociation | undefined {
  const [founded] = log.endsOf(associationStream(association)) ?? [];
  return founded === undefined ? undefined : { association, founding: toFounding(hashLeaf(founded)) };
}

const toSignedText = ({ association, erasedAt, founding }: Omit<ErasureRecord, 'signature'>): string =>
  `${erasureRecordStart}${association}/${erasedAt}/${founding}`;

export function signErasureRecord(erasure: Omit<ErasureRecord, 'signature'>, privateKey: KeyObject): string {
  const text = toSignedText(erasure);
  return `${text}/${sign(null, Buffer.from(text), privateKey).toString('base64url')}`;
}

export function isErasureSignedBy(record: ErasureRecord, publicKey: KeyObject): boolean {
  const signature = Buffer.from(record.signature, 'base64url');
  // Several texts can decode to the same bytes. Only the standard one is accepted.
  if (signature.toString('base64url') !== record.signature) return false;
  return verify(null, Buffer.from(toSignedText(record)), publicKey, signature);
}

/**
 * Finds the record of this association in a text, which may have other records and other words too.
 * @throws UnusableErasureRecord
 */
export function requireErasureRecord(text: string, wanted: FoundedAssociation, publicKey: KeyObject): ErasureRecord {
  const { association, founding } = wanted;
  const records = listRecords(text);
  const ownRecords = records.filter((record) => record.association === association);
  if (ownRecords.length === 0) throw new UnusableErasureRecord(explainAbsence(text, association, records));
  const signedRecords = ownRecords.filter((record) => isErasureSignedBy(record, publicKey));
  if (signedRecords.length === 0)
    throw new UnusableErasureRecord(
      `The record of ${association} was changed or cut, or another installation signed it. Copy the whole line again, and check that this is the installation that erased ${association}.`,
    );
  const fittingRecord = signedRecords.find((record) => record.founding === founding);
  if (fittingRecord) return fittingRecord;
  throw new UnusableErasureRecord(
    `The record is about another association that had the id ${association}. The present one was founded separately, and can be erased only with the consent of its own officers.`,
  );
}

/** Removes what mail programs put into a long line: breaks, spaces, invisible marks and the signs of a quotation. */
const joinLines = (text: string): string => text.replace(/[\s\p{Cf}>|=]/gu, '');

const recordPattern = /^([a-z][a-z0-9_]*)\/([\dT:.-]{23}Z)\/([\w-]{22})\/([\w-]{86})/;

function listRecords(text: string): ErasureRecord[] {
  const [, ...candidates] = joinLines(text).split(erasureRecordStart);
  return candidates.flatMap((candidate) => {
    const [, association, erasedAt, founding, signature] = recordPattern.exec(candidate) ?? [];
    return signature ? [{ association, erasedAt, founding, signature } as ErasureRecord] : [];
  });
}

function explainAbsence(text: string, association: AssociationId, records: readonly ErasureRecord[]): string {
  if (joinLines(text).includes(`${erasureRecordStart}${association}/`))
    return `The record of ${association} was changed or cut. Copy the whole line again.`;
  const expected = `Give the whole line that begins with ${erasureRecordStart}${association}/.`;
  const otherIds = uniq(records.map((record) => record.association));
  if (otherIds.length === 0) return `This is no erasure record, or it was changed or cut. ${expected}`;
  return `This records the erasure of ${otherIds.join(', ')}, and not of ${association}. ${expected}`;
}
