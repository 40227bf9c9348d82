import { setTimeout as sleep } from 'node:timers/promises';
import type { Connection } from './client/connection';

/** The most milliseconds by which the time that the server tells may be old. */
const longestAge = 2_000;

/**
 * The milliseconds by which this machine's clock is at least ahead of the server's clock, or behind it if negative; 0
 * if they may agree. A difference is measured again, since a server that was busy tells an old time.
 */
export async function clockAhead(connection: Pick<Connection, 'time'>): Promise<number> {
  const first = await measure(connection);
  if (first === 0) return 0;
  await sleep(longestAge);
  const second = await measure(connection);
  return Math.abs(second) < Math.abs(first) ? second : first;
}

/** One measurement. The server's time may be up to `longestAge` old, so only a larger lead of this clock counts. */
async function measure(connection: Pick<Connection, 'time'>): Promise<number> {
  const began = Date.now();
  const serverTime = await connection.time();
  if (serverTime === undefined) return 0;
  const aheadBy = Math.max(0, began - serverTime - longestAge);
  const behindBy = Math.max(0, serverTime - Date.now());
  // At least one of the two is 0.
  return aheadBy - behindBy;
}
