import { createHash, createSecretKey, randomBytes, type KeyObject } from 'node:crypto';
import { NamedError, type AssociationId } from '@jointly/kernel';

/** The 256-bit key that seals the personal fields of one subject in one association. */
export interface DataKey {
  /** The result of `keyIdOf`. It stands in the log beside the ciphertext and says nothing about the person. */
  readonly id: string;
  readonly secret: KeyObject;
}

/**
 * Stores the keys apart from the log: destroying a subject's key erases the subject's data in every copy of the log.
 * Calls are synchronous, so that a key is on disk before the first event that is sealed with it.
 */
export interface KeyStore {
  /**
   * The subject's key, created at the first call. @throws SubjectErased, since an erased subject's data is never sealed
   * again
   */
  keyFor(association: AssociationId, subject: string): DataKey;
  /** Creates the keys that these subjects lack, with one write to the disk. An erased subject gets none. */
  createKeys(association: AssociationId, subjects: readonly string[]): void;
  /** @throws UnknownKey when the store never had the key */
  find(keyId: string): DataKey | 'destroyed';
  /**
   * Destroys a subject's key for good; repeating it does no harm. A subject without a key is marked too, so that none
   * is created later.
   */
  destroy(association: AssociationId, subject: string): void;
  /**
   * Returns why nothing can be written, such as a full disk, or undefined if writing works. After a write has failed,
   * each call makes a test write to see whether the fault is over.
   */
  fault(): string | undefined;
  close(): void;
}

/** Thrown when personal data of an erased subject is about to be written again. */
export class SubjectErased extends NamedError {
  constructor(association: AssociationId, subject: string) {
    super(`The personal data of ${subject} in ${association} was erased; nothing can be recorded about it any more.`);
  }
}

/**
 * Thrown when the log names a key that the store never had: the store is older than the log, or belongs to another one.
 */
export class UnknownKey extends NamedError {
  constructor(keyId: string) {
    super(
      `keys/ does not have the key ${keyId}, which the log names. Put back the copy of keys/ that belongs to this log.`,
    );
  }
}

export function newDataKey(): DataKey {
  const secret = createSecretKey(randomBytes(32));
  return { id: keyIdOf(secret), secret };
}

/**
 * Returns the id of a key, which is its hash. So the id beside a ciphertext fits one key only. AES-GCM alone does not
 * guarantee that only one key can decrypt a ciphertext.
 */
export const keyIdOf = (secret: KeyObject | Buffer): string =>
  createHash('sha256')
    .update('jointly/1/key-id')
    .update('export' in secret ? secret.export() : secret)
    .digest('base64url');
