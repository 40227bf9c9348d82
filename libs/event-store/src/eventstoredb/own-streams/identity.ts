import { randomUUID } from 'node:crypto';
import type { ClockKind } from '@jointly/kernel';
import { v5 as uuidV5 } from 'uuid';
import type { LogIdentity } from '../../port';
import type { Connection } from '../client/connection';
import { ForeignEvent } from '../errors';
import type { Recorded } from '../client/wire-event';

/**
 * The stream that identifies the log. It holds `LogCreated` once, and a `LogRestored` for each restore from a backup,
 * after which earlier positions can't be compared any more. Its name is no stream id, since it contains no association.
 * So its events count in no association's sequence, and a log that was moved here keeps its sequence numbers.
 */
const identityStream = 'log-identity';

const createdType = 'LogCreated';
const restoredType = 'LogRestored';
/** The number of events that are read from the identity stream. It has far fewer. */
const readLimit = 1_000;

/**
 * Returns the identity of the existing log. If there is none and a clock is given, a new log is created. If several
 * processes create it at once, one of them wins, and all get the same identity.
 */
export async function identify(connection: Connection, clock: ClockKind | undefined): Promise<LogIdentity | undefined> {
  const existingIdentity = await readIdentity(connection);
  if (existingIdentity || !clock) return existingIdentity;
  const data = { logId: randomUUID(), clock };
  const id = uuidV5(data.logId, uuidV5.URL);
  // With -1, the server refuses the event if the stream exists already.
  await connection.appendEvents(identityStream, -1, [
    { id, contentType: 'application/json', type: createdType, data, metadata: {} },
  ]);
  return readIdentity(connection);
}

/**
 * Records that the log was restored, in an epoch that no log of these events had before, even if the same backup was
 * restored earlier. Repeating it does no harm.
 */
export async function markRestored(connection: Connection): Promise<LogIdentity | undefined> {
  const history = await connection.readStream(identityStream, 0, readLimit);
  const existingIdentity = parseIdentity(history);
  if (!existingIdentity) return undefined;
  const data = { epoch: Math.max(existingIdentity.restoreEpoch + 1, Date.now()) };
  await connection.appendEvents(identityStream, history.length - 1, [
    { id: randomUUID(), contentType: 'application/json', type: restoredType, data, metadata: {} },
  ]);
  return readIdentity(connection);
}

const readIdentity = async (connection: Connection): Promise<LogIdentity | undefined> =>
  parseIdentity(await connection.readStream(identityStream, 0, readLimit));

function parseIdentity([first, ...later]: readonly Recorded[]): LogIdentity | undefined {
  if (!first) return undefined;
  const { logId, clock } = first.data as { logId?: unknown; clock?: unknown };
  if (first.type !== createdType || typeof logId !== 'string' || (clock !== 'wall' && clock !== 'controlled'))
    throw new ForeignEvent(identityStream, first.revision, 'it does not say which log this is');
  const restores = later.filter(({ type }) => type === restoredType);
  return { logId, restoreEpoch: restores.reduce(nextEpoch, 0), clock };
}

/**
 * The epoch after a `LogRestored` event. An operator may have appended the event with another tool and without an
 * epoch. The epoch then grows by one.
 */
function nextEpoch(epoch: number, { data }: Recorded): number {
  const { epoch: next } = (data ?? {}) as { epoch?: unknown };
  return typeof next === 'number' && Number.isSafeInteger(next) && next > epoch ? next : epoch + 1;
}
