// The log's secret as a record among the keys.
import type { KeyObject } from 'node:crypto';
import type { KeyRecord } from '@jointly/kernel';
import { unwrap, wrap } from '../gcm';
import { keyIdOf } from './key-store';

export const logSecretPurpose = 'the log’s secret';
/** The record of the log's secret. No association has an empty id. */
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
