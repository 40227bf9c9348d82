import { existsSync } from 'node:fs';
import { retry } from 'es-toolkit';
import type { LogIdentity, Position } from '../port';
import { logPath, openForReading } from '../sqlite/log-file';
import { LogReader } from '../sqlite/log-reader';
import { describe, isDenial, isFinal } from './client/client-errors';
import { Connection } from './client/connection';
import { checkConnectionString, readAddress } from './client/connection-string';
import { NodeClient } from './client/node-client';
import { CopiedEvents } from './copy/copied-events';
import { HeadSearch } from './copy/heads';
import { eventIdAt, findLostEvents } from './copy/overlap';
import { CopyDamaged, stillStarting, type LostEvents } from './errors';
import { defaults } from './options';
import { identityStream, readIdentity } from './own-streams/identity';

const { callTimeout, namespace } = defaults;
const checkAddress = 'Check JOINTLY_EVENT_STORE_URL.';
const followManual = 'Follow “After a restore” in docs/operations/eventstoredb.md.';

/**
 * Looks at a database without opening its log. It changes nothing and takes no lock, so a server may be running. Its
 * errors tell the operator what to do.
 */
export class DatabaseInspection {
  private readonly url: string;
  private readonly connection: Connection;

  /** @throws InvalidEventStoreUrl */
  constructor(url: string) {
    this.url = checkConnectionString(url);
    this.connection = new Connection(this.url, callTimeout, namespace);
  }

  /** Undefined if the database has no log. */
  identity(): Promise<LogIdentity | undefined> {
    return readIdentity(this.connection).catch(throwWithAdvice);
  }

  /** The position of the log's last event. */
  async head(): Promise<Position> {
    const { ours } = await new HeadSearch(this.connection, () => undefined).read().catch(throwWithAdvice);
    return ours;
  }

  /** @throws Error unless the user may read $all and write. The append has no events, so it changes nothing. */
  async requireRights(): Promise<void> {
    const unreachedRevision = 2 ** 30;
    const readAndWrite = async (): Promise<void> => {
      await this.connection.readBackwards(undefined, 1);
      await this.connection.appendEvents(identityStream, unreachedRevision, []);
    };
    // A node denies access for some seconds after its start.
    await retry(readAndWrite, { retries: 10, delay: 1_000, shouldRetry: isDenial }).catch(throwWithAdvice);
  }

  /** @throws Error if the directory has a copy that the database's log does not continue */
  async requireOriginalOf(directory: string): Promise<void> {
    const copy = readEndOfCopy(directory);
    if (!copy?.lastEventId) return;
    const log = await this.identity();
    if (!log) throw new Error(`The database has no log, but ${directory} has events. ${checkAddress}`);
    if (copy.logId === 'damaged') throw new CopyDamaged('it differs from the database');
    if (log.logId !== copy.logId) throw new Error(`The database has another log than ${directory}. ${checkAddress}`);
    if (log.restoreEpoch !== copy.restoreEpoch)
      throw new Error(`${directory} is from before a restore of the database. ${followManual}`);
    const eventId = await eventIdAt(this.connection, copy.head).catch(throwWithAdvice);
    if (eventId !== copy.lastEventId) throw new Error(`The database lacks events of ${directory}. ${followManual}`);
  }

  /**
   * Finds the events of the copy in a directory that the database lacks. If it has no log, it lacks all of them.
   * @throws Error if the database has another log
   */
  async findLostEvents(directory: string): Promise<readonly LostEvents[]> {
    const log = await this.identity();
    const { db, identity } = openForReading(directory);
    try {
      if (log && log.logId !== identity.logId)
        throw new Error(`The database has another log than ${directory}. ${checkAddress}`);
      return (await findLostEvents(this.connection, new CopiedEvents(db)).catch(throwWithAdvice))?.lost ?? [];
    } finally {
      db.close();
    }
  }

  /** Returns each node that can't be read, with the reason. A cluster may know more nodes than the address names. */
  async faultyNodes(): Promise<string[]> {
    const { hosts, isCluster, urlOf } = readAddress(this.url);
    const members = isCluster ? await this.connection.members().catch(throwWithAdvice) : [];
    const faults = [...new Set([...hosts, ...members.map(({ host }) => host)])].map((host) => {
      const node = new NodeClient(urlOf(host), callTimeout);
      return node
        .lastEvents(identityStream, 1)
        .then(() => [])
        .catch((error: Error) => [`${host} (${isDenial(error) ? stillStarting : describe(error).trim()})`])
        .finally(() => node.close());
    });
    return (await Promise.all(faults)).flat();
  }

  close(): Promise<void> {
    return this.connection.close();
  }
}

function readEndOfCopy(directory: string) {
  if (!existsSync(logPath(directory))) return undefined;
  const copy = new LogReader(directory);
  try {
    const head = copy.head();
    return { ...copy.identity, head, lastEventId: copy.eventAt(head) };
  } finally {
    copy.close();
  }
}

function throwWithAdvice(error: Error): never {
  const reason = describe(error);
  if (isDenial(error)) throw new Error(reason);
  if (isFinal(error)) throw new Error(`The database can’t be used: ${reason}`);
  const advice = /certificate/i.test(reason)
    ? 'Check tlsCAFile in JOINTLY_EVENT_STORE_URL, and the names and dates of the nodes’ certificates.'
    : 'Start the nodes, or check JOINTLY_EVENT_STORE_URL and the firewall.';
  throw new Error(`The database can’t be reached. ${advice} (${reason.trim()})`);
}
