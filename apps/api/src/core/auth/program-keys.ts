// Verifies the keys with which other programs send requests. A key does not stand for a person. It can read only the
// event feed and, if it has that scope, the names of enterprises and suppliers.
import { hash } from 'node:crypto';
import {
  associationStream,
  determineKeyStatus,
  programKeysStream,
  type AssociationState,
  type KeysState,
  type KeyStatus,
  type ProgramKey,
} from '@jointly/domain';
import { BadToken, type ReadModels, type TokenHolder, type AllReadModels } from '@jointly/installation';
import { associationId, logStream, type AssociationId } from '@jointly/kernel';
import { Fault } from '../http/fault';

const prefix = 'jointly_key.';

/** The `issuer` of a `TokenHolder` that stands for a program's key. It tells keys from the tokens of people. */
export const keyIssuer = 'urn:jointly:program-key';

export const isKeySecret = (token: string): boolean => token.startsWith(prefix);

/** Builds the secret of a key. The secret names its association, so that a program needs no other setting. */
export const formatSecret = (association: AssociationId, random: string): string => `${prefix}${association}.${random}`;

/** Hashes a secret, since the log stores only the hash. A fast hash is enough for 256 random bits. */
export const hashSecret = (secret: string): string => hash('sha256', secret, 'base64url');

export const keysOnlyRead = (): Fault =>
  new Fault(
    'FORBIDDEN',
    'A program’s key can only read `eventFeed` and `partyNames`. Everything else needs a person’s token.',
    403,
  );

export type KeyWithStatus = ProgramKey & { readonly association: AssociationId; readonly status: KeyStatus };

/** All keys of an association, as the log has them now. */
export async function loadKeys({ association, load, head, clock }: ReadModels): Promise<KeyWithStatus[]> {
  const asOf = await head();
  const { keys } = (await load<KeysState>(programKeysStream(association), asOf)).state;
  if (keys.length === 0) return [];
  const known = {
    association: await load<AssociationState>(associationStream(association), asOf),
    restores: await load<{ readonly epoch: number }>(logStream(association), asOf),
  };
  return keys.map((key) => ({ ...key, association, status: determineKeyStatus(key, known, clock.now()) }));
}

const inactiveKeyMessages: Readonly<Record<Exclude<KeyStatus, 'ACTIVE'>, string>> = {
  PROPOSED: 'This key waits for a second person to approve it.',
  SUSPENDED: 'This key is suspended, because the log was restored from a backup. Ask the association to resume it.',
  REVOKED: 'This key was revoked. Ask the association for a new one.',
  EXPIRED: 'This key has expired. Ask the association for a new one.',
  MAKER_LEFT: 'This key ended with the role of the person who made it. Ask the association for a new one.',
};

const unknownKey = (): BadToken => new BadToken('This key is not valid here. Check that you copied all of it.');

/**
 * Returns the key with which a request was sent. `verifyKey` below has written the association's id and the hash of the
 * secret into `subject`.
 * @throws BadToken unless the key works now
 */
export async function requireActiveKey({ subject }: TokenHolder, models: AllReadModels): Promise<KeyWithStatus> {
  const [association, requestedHash] = subject.split(' ');
  const keys = await loadKeys(models.of(association as AssociationId));
  const key = keys.find(({ secretHash }) => secretHash === requestedHash);
  if (!key) throw unknownKey();
  if (key.status !== 'ACTIVE') throw new BadToken(inactiveKeyMessages[key.status]);
  return key;
}

/** Checks a key's secret, and returns the holder that stands for the key. @throws BadToken unless it works now */
export async function verifyKey(secret: string, models: AllReadModels): Promise<TokenHolder> {
  const holder = { issuer: keyIssuer, subject: `${readAssociation(secret)} ${hashSecret(secret)}` };
  await requireActiveKey(holder, models);
  return holder;
}

function readAssociation(secret: string): AssociationId {
  try {
    return associationId(secret.slice(prefix.length, secret.lastIndexOf('.')));
  } catch {
    throw unknownKey();
  }
}
