// Signs and reads checkpoints. A checkpoint is a fingerprint of a log's events up to some point. Somebody who keeps one
// can later show that those events were not changed. A "note" is a text with its signature.
import { createPublicKey, type KeyObject } from 'node:crypto';
import { NamedError, type AssociationId } from '@jointly/kernel';
import { isSignedBy, openNote, signNote, textOfNote, UntrustedNote, type NoteKey } from './note';

/**
 * The number of an association's events and the root of their hash tree. Somebody who keeps it can prove these events
 * later.
 */
export interface Checkpoint {
  readonly logId: string;
  readonly association: AssociationId;
  /** The epoch of the log, which grows with each restore from a backup. */
  readonly epoch: number;
  readonly size: number;
  readonly root: Uint8Array;
}

export class InvalidCheckpoint extends NamedError {
  constructor() {
    super(
      'This is not a checkpoint. Give a signed one as it was printed by the log, or the number of events and the 32 characters that stand on a receipt.',
    );
  }
}

const logName = (logId: string): string => `jointly/${logId}`;

/** The key that verifies the checkpoints of a log. */
export const checkpointKey = (logId: string, privateKey: KeyObject): NoteKey => ({
  name: logName(logId),
  publicKey: createPublicKey(privateKey),
});

/** Renames a key for another id of its log. A log that is moved to another store gets a new id and keeps its key. */
export const keyUnderId = (logId: string, { publicKey }: NoteKey): NoteKey => ({ name: logName(logId), publicKey });

/** Whether the key, or a checkpoint that was kept, names another id than this one. */
export function hasOtherId(logId: string, key: NoteKey, kept: readonly Pick<Kept, 'checkpoint'>[] = []): boolean {
  const keyHasOtherId = logName(logId) !== key.name;
  return keyHasOtherId || kept.some(({ checkpoint }) => checkpoint && checkpoint.logId !== logId);
}

/** What a checkpoint counts: the events of one association, in one epoch of one log. */
export type Origin = Pick<Checkpoint, 'logId' | 'association' | 'epoch'>;

export const originName = ({ logId, association, epoch }: Origin): string =>
  `${logName(logId)}/${association}/${epoch}`;

/**
 * Signs a checkpoint in the format of https://c2sp.org/tlog-checkpoint. One key signs for all associations and epochs
 * of a log.
 */
export function signCheckpoint({ size, root, ...origin }: Checkpoint, privateKey: KeyObject): string {
  const text = [originName(origin), size, Buffer.from(root).toString('base64'), ''].join('\n');
  return signNote(text, logName(origin.logId), privateKey);
}

/** Matches three lines: "jointly/<log>/<association>/<epoch>", the number of events, and the root in base64. */
const checkpointPattern = /^jointly\/([^/\s]+)\/([a-z][a-z0-9_]*)\/(\d+)\n(0|[1-9]\d*)\n([A-Za-z0-9+/]{43}=)\n$/;

/**
 * Reads the checkpoint in a note. With a key, the note must be signed by it, under the id that the log had then.
 * @throws InvalidCheckpoint, UntrustedNote
 */
export function readCheckpoint(note: string, key?: NoteKey): Checkpoint {
  const [, logId, association, epoch, size, root] = checkpointPattern.exec(textOfNote(note)) ?? [];
  if (!logId || !root) throw new InvalidCheckpoint();
  if (key) requireSignature(note, logId, key);
  return {
    logId,
    association: association as AssociationId,
    epoch: Number(epoch),
    size: Number(size),
    root: Buffer.from(root, 'base64'),
  };
}

/** Matches a harmless id. An unexpected id is printed for the auditor, so it must not have control characters. */
const plainId = /^[\w-]{1,64}$/;

/**
 * Throws unless the key signed the note. The note may name another id than the key does, if the log was moved. That is
 * safe to accept, since the signature covers the id.
 */
function requireSignature(note: string, logId: string, key: NoteKey): void {
  if (!hasOtherId(logId, key)) {
    // This throws unless the key signed the note.
    openNote(note, key);
    return;
  }
  const isSignedUnderOtherId = plainId.test(logId) && isSignedBy(note, keyUnderId(logId, key));
  if (!isSignedUnderOtherId)
    throw new UntrustedNote(
      key,
      'It names a log with another id. A log keeps its key when it is moved, so a move does not explain this.',
      'Ask the association for a new file from the log that your key belongs to.',
    );
}

/** A checkpoint that somebody kept: a signed note, or the short form that is printed on paper. */
export interface Kept {
  /** Absent if only the short form was kept. */
  readonly checkpoint?: Checkpoint;
  readonly size: number;
  /** The root in base64; in the short form, its first 32 characters. */
  readonly root: string;
}

/** The short form for paper: "3215 CsUYapGGPo4dkMgIAUqom/Xajj7h2fB2". */
export const shortCheckpoint = ({ size, root }: Pick<Checkpoint, 'size' | 'root'>): string =>
  `${size} ${Buffer.from(root).toString('base64').slice(0, 32)}`;

/** Parses a kept checkpoint, in its short form or as a signed note. @throws InvalidCheckpoint, UntrustedNote */
export function readKept(text: string, key?: NoteKey): Kept {
  const [, size, root] = /^\s*(\d+)\s+([A-Za-z0-9+/]{32})\s*$/.exec(text) ?? [];
  if (size && root) return { size: Number(size), root };
  const checkpoint = readCheckpoint(`${text.trimEnd()}\n`, key);
  return { checkpoint, size: checkpoint.size, root: Buffer.from(checkpoint.root).toString('base64') };
}
