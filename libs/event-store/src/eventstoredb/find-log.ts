import { LogMissing } from '../errors';
import type { LogIdentity } from '../port';
import { redactUrl } from './errors';
import type { EventStoreDbOptions } from './options';
import { whenAllowed } from './retry-call';

type Options = Pick<EventStoreDbOptions, 'url' | 'clock'> &
  Required<Pick<EventStoreDbOptions, 'mustExist' | 'accessPatience' | 'objectToNewLog'>>;

/**
 * Returns the identity of the database's log. The result is undefined if there is none, and one may be created.
 * @throws LogMissing, or the objection to a new log
 */
export async function findStoredLog(
  { url, clock, mustExist, accessPatience, objectToNewLog }: Options,
  readIdentity: () => Promise<LogIdentity | undefined>,
): Promise<LogIdentity | undefined> {
  const identity = await whenAllowed(accessPatience, readIdentity);
  if (identity) return identity;
  if (!clock || mustExist) throw new LogMissing(redactUrl(url));
  const objection = await objectToNewLog();
  if (!objection) return undefined;
  // Another server may just have created the log. The signs of a log are then its own.
  const newIdentity = await readIdentity();
  if (!newIdentity) throw objection;
  return newIdentity;
}
