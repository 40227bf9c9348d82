// Each log has one random secret, from which its keyed hashes and the keys for tokens are derived. Servers share this
// secret in the same way as the keys of people. This file writes it as a key record, and reads it again.
import type { KeyObject } from 'node:crypto';
import type { KeyRecord } from '@jointly/kernel';
import { unwrap, wrap } from '../gcm';
import { keyIdOf } from './key-store';

/** This text is authenticated when the secret is encrypted, and must be the same when it is decrypted. */
export const logSecretPurpose = 'the log’s secret';
/** Identifies the record. No association has an empty id, so it can't be taken for a person's key. */
const logSecretRow = { association: '', subject: 'log-secret', id: 'log-secret' };
export const isLogSecret = ({ id }: Pick<KeyRecord, 'id'>): boolean => id === logSecretRow.id;

export const logSecretRecord = (secret: Buffer, wrapping: KeyObject): KeyRecord => ({
  ...logSecretRow,
  wrapped: wrap(wrapping, secret, logSecretPurpose).toString('base64'),
  by: keyIdOf(wrapping),
});

/** Returns the log's secret from its record. @throws Error if another master key wraps it */
export const openLogSecret = ({ wrapped }: KeyRecord, wrapping: KeyObject): Buffer =>
  unwrap(wrapping, Buffer.from(wrapped ?? '', 'base64'), logSecretPurpose);
