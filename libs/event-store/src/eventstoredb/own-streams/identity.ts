import { randomUUID } from 'node:crypto';
import type { ClockKind } from '@jointly/kernel';
import { v5 as uuidV5 } from 'uuid';
import type { LogIdentity } from '../../port';
import type { Connection } from '../client/connection';
import { CallFailed, ForeignEvent } from '../errors';
import type { Recorded } from '../client/wire-event';

/**
 * The stream that identifies the log on EventStoreDB. It holds one `LogCreated`, and a `LogRestored` for each restore
 * from a backup. Each restore begins a new "epoch", and positions from different epochs can't be compared.
 *
 * The stream belongs to no association, so its events get no sequence number. A log that was moved to EventStoreDB
 * therefore keeps its sequence numbers.
 */
export const identityStream = 'log-identity';

const createdType = 'LogCreated';
const restoredType = 'LogRestored';
/** The number of events that are read from the identity stream. It has far fewer. */
const readLimit = 1_000;
/** With this expected revision, the server refuses an append if the stream exists already. */
const streamMustBeNew = -1;

/**
 * Returns the identity of the existing log. If there is none and a clock is given, a new log is created. If several
 * processes create it at once, one of them wins, and all get the same identity.
 */
export async function identify(connection: Connection, clock: ClockKind | undefined): Promise<LogIdentity | undefined> {
  const existingIdentity = await readIdentity(connection);
  if (existingIdentity || !clock) return existingIdentity;
  const data = { logId: randomUUID(), clock };
  const id = uuidV5(data.logId, uuidV5.URL);
  await connection.appendEvents(identityStream, streamMustBeNew, [
    { id, contentType: 'application/json', type: createdType, data, metadata: {} },
  ]);
  const identity = await readIdentity(connection);
  if (!identity) throw new CallFailed('a read of the identity', 'another server is still writing it');
  return identity;
}

/**
 * Records that the log was restored, and returns its new identity. The new epoch is taken from the current time, so it
 * is new even if the same backup was restored before. Repeating the call does no harm.
 */
export async function markRestored(connection: Connection): Promise<LogIdentity | undefined> {
  const history = await connection.readStream(identityStream, 0, readLimit);
  const existingIdentity = parseIdentity(history);
  if (!existingIdentity) return undefined;
  const data = { epoch: Math.max(existingIdentity.restoreEpoch + 1, Date.now()) };
  const lastRevision = history.length - 1;
  await connection.appendEvents(identityStream, lastRevision, [
    { id: randomUUID(), contentType: 'application/json', type: restoredType, data, metadata: {} },
  ]);
  return readIdentity(connection);
}

export const readIdentity = async (connection: Connection): Promise<LogIdentity | undefined> =>
  parseIdentity(await connection.readStream(identityStream, 0, readLimit));

function parseIdentity([first, ...laterEvents]: readonly Recorded[]): LogIdentity | undefined {
  if (!first) return undefined;
  const { logId, clock } = first.data as { logId?: unknown; clock?: unknown };
  const isKnownClock = clock === 'wall' || clock === 'controlled';
  const identifiesLog = first.type === createdType && typeof logId === 'string' && isKnownClock;
  if (!identifiesLog) throw new ForeignEvent(identityStream, first.revision, 'it does not say which log this is');
  const restores = laterEvents.filter(({ type }) => type === restoredType);
  return { logId, restoreEpoch: restores.reduce(nextEpoch, 0), clock };
}

/**
 * The epoch after a `LogRestored` event. An operator may have appended the event with another tool and without an
 * epoch. The epoch then grows by one.
 */
function nextEpoch(previousEpoch: number, { data }: Recorded): number {
  const { epoch: statedEpoch } = (data ?? {}) as { epoch?: unknown };
  const isWholeNumber = typeof statedEpoch === 'number' && Number.isSafeInteger(statedEpoch);
  if (isWholeNumber && statedEpoch > previousEpoch) return statedEpoch;
  return previousEpoch + 1;
}
