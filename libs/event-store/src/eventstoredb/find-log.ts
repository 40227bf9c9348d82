// Looks for an existing log in EventStoreDB when a program starts. A new, empty log must not hide that the old one is
// lost. So one may be created only if the caller names its `clock`, does not say that it `mustExist`, and
// `objectToNewLog` finds no signs of an earlier log.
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
  // A database that has just started may deny access for up to `accessPatience` milliseconds.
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
