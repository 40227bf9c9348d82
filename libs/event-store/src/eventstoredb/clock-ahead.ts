import { setTimeout as sleep } from 'node:timers/promises';
import type { Connection } from './client/connection';

/** The time that the EventStoreDB server reports can be out of date by up to this much. */
const maxServerTimeAgeMs = 2_000;

/**
 * Returns the milliseconds by which this machine's clock is at least ahead of the server's clock. The result is
 * negative if this clock is behind, and 0 if the clocks may agree. A busy server reports an old time. So a difference
 * is measured a second time, and the smaller result counts.
 */
export async function clockAhead(connection: Pick<Connection, 'time'>): Promise<number> {
  const first = await measure(connection);
  if (first === 0) return 0;
  await sleep(maxServerTimeAgeMs);
  const second = await measure(connection);
  return Math.abs(second) < Math.abs(first) ? second : first;
}

/** Measures once. This clock counts as ahead only by what exceeds `maxServerTimeAgeMs`. */
async function measure(connection: Pick<Connection, 'time'>): Promise<number> {
  const startedAt = Date.now();
  const serverTime = await connection.time();
  if (serverTime === undefined) return 0;
  const aheadBy = Math.max(0, startedAt - serverTime - maxServerTimeAgeMs);
  const behindBy = Math.max(0, serverTime - Date.now());
  // At least one of the two is 0.
  return aheadBy - behindBy;
}
