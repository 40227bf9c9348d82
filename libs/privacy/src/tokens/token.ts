// Consistency tokens. A client sends one to be sure that it reads its own last change.
import type { KeyObject } from 'node:crypto';
import { canonicalJson, type AssociationId, type Refusal } from '@jointly/kernel';
import { unwrap, wrap } from '../gcm';

/** Identifies the log in which a position counts, and how often it was restored. */
export interface LogEpoch {
  readonly logId: string;
  readonly restoreEpoch: number;
}

export interface ConsistencyTokens {
  /** Returns opaque base64url text for a client of `association`. It says: "what I wrote is at this position". */
  encode(association: AssociationId, position: bigint): string;
  /** The position, or the reason why the token is not valid here. */
  decode(association: AssociationId, token: string): { readonly position: bigint } | { readonly refusal: Refusal };
}

interface Content extends LogEpoch {
  readonly position: string;
}

/** Encrypts log positions into tokens and back. All servers share the key, so each can read what another issued. */
export const consistencyTokens = (key: KeyObject, log: LogEpoch): ConsistencyTokens => ({
  encode: (association, position) => {
    const content = { logId: log.logId, restoreEpoch: log.restoreEpoch, position: position.toString() };
    return wrap(key, Buffer.from(canonicalJson(content)), boundTo(association)).toString('base64url');
  },
  decode: (association, token) => {
    const content = read(key, association, token);
    if (!content) return refuseToken('INVALID_TOKEN', 'is not one that this association was given; leave it out');
    if (content.logId !== log.logId) return refuseToken('TOKEN_OF_ANOTHER_LOG', 'belongs to another log; leave it out');
    if (content.restoreEpoch !== log.restoreEpoch)
      return refuseToken(
        'TOKEN_BEFORE_RESTORE',
        'is from before the log was restored from a backup; check what you last wrote',
      );
    return { position: BigInt(content.position) };
  },
});

/** Returns undefined for text that was not made with this key for this association. */
function read(key: KeyObject, association: AssociationId, token: string): Content | undefined {
  try {
    return JSON.parse(unwrap(key, Buffer.from(token, 'base64url'), boundTo(association)).toString()) as Content;
  } catch {
    return undefined;
  }
}

const refuseToken = (code: string, why: string): { readonly refusal: Refusal } => ({
  refusal: { code, message: `The consistency token ${why}.`, remedy: 'REFRESH' },
});

/** The text that is authenticated with a token, so that it can't be decrypted for another association. */
const boundTo = (association: AssociationId): string => canonicalJson(['consistency-token', association]);
