// Interprets the errors that EventStoreDB's client package throws.
import { ErrorType, type NotLeaderError } from '@eventstore/db-client';
import { missingRights } from '../errors';

/** The type that the client gives an error, if any. */
export const typeOf = (error: unknown): unknown => (error as { type?: unknown } | undefined)?.type;

/** The codes of gRPC for a user who is not allowed to do something, and for a wrong user or password. */
const permissionDenied = 7;
const unauthenticated = 16;

const codeOf = (error: unknown): unknown => (error as { code?: unknown } | undefined)?.code;

/**
 * Whether the server knows the user and denies them the call. KurrentDB does this to everybody but administrators
 * until a node that has started has read its rules, so only time tells whether the right is really missing.
 */
export const isDenial = (error: unknown): boolean => codeOf(error) === permissionDenied;

/** Whether repeating the call is useless, because the server would answer with the same error. */
export function isFinal(error: unknown): boolean {
  const { STREAM_DELETED, MAXIMUM_APPEND_SIZE_EXCEEDED, INVALID_ARGUMENT } = ErrorType;
  const finalTypes: readonly unknown[] = [STREAM_DELETED, MAXIMUM_APPEND_SIZE_EXCEEDED, INVALID_ARGUMENT];
  return codeOf(error) === unauthenticated || finalTypes.includes(typeOf(error));
}

/** The `name:port` of the leader, if a node refused a call because it is not the leader. */
export function leaderNamedBy(error: unknown): string | undefined {
  if (typeOf(error) !== ErrorType.NOT_LEADER) return undefined;
  const { address, port } = (error as NotLeaderError).leader;
  return `${address}:${port}`;
}

const wrongLoginAdvice =
  'it refuses the user or the password in JOINTLY_EVENT_STORE_URL. Check both, and write a % in them as %25.';

/** Returns the text that an operator reads about an error. Some errors have a type but no message. */
export function describe(error: Error & { type?: string }): string {
  if (isDenial(error)) return missingRights;
  if (codeOf(error) === unauthenticated) return wrongLoginAdvice;
  return [error.type, error.message].filter((part) => part).join(': ') || String(error);
}
