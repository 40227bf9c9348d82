// Removes the encryption keys of erased people from the disks of an EventStoreDB server or cluster.
// EventStoreDB keeps deleted records on disk until a "scavenge" rewrites its files. Each node of a cluster scavenges
// its own disk, up to a marker in the log that is called a scavenge point.
import type { KeyRecord } from '@jointly/kernel';
import { orThrow } from '@jointly/kernel/without-schemas';
import { LogUnreachable } from '../errors';
import { describe, isDenial, isFinal } from './client/client-errors';
import { Connection } from './client/connection';
import { checkConnectionString, readAddress } from './client/connection-string';
import { requirePosition } from './client/wire-event';
import { CallFailed, LogRefused, redactUrl } from './errors';
import { appendKeys, forgetKeysBefore, readKeys } from './own-streams/key-stream';
import { NodeClient, type Member } from './client/node-client';
import { NodeScavenge, type Repeating } from './client/node-scavenge';
import { defaults } from './options';
import { retryCall } from './retry-call';

const callTimeout = 10_000;
const maxRecordsPerAppend = 500;

/**
 * Drops the destroyed keys from the stream of keys, and then scavenges one node after the other. Afterwards those keys
 * are on no disk. Jointly's servers may keep running meanwhile.
 * @param url with the credentials of an administrator
 * @param report called with a sentence for each step
 * @param patience the milliseconds for which a node may be unreachable
 * @returns the nodes that did not finish, and may still have such keys
 * @throws InvalidEventStoreUrl, LogRefused, LogUnreachable
 */
export async function scavengeKeys(url: string, report: Report, patience = defaults.patience) {
  const address = readAddress(checkConnectionString(url));
  const withRetries: Repeating = (call) => retryCall({ patience }, () => call().catch(throwClassified));
  const { members, end } = await prepare(url.trim(), withRetries);
  const hosts = chooseHosts(address.hosts, members);
  const nodes = new Map(hosts.map((host) => [host, new NodeClient(address.urlOf(host), callTimeout)]));
  try {
    return await scavengeEach(nodes, end, withRetries, report);
  } finally {
    for (const node of nodes.values()) await node.close();
  }
}

/**
 * Chooses the nodes to scavenge: those in the URL, unless the cluster knows more. The URL is preferred because a
 * cluster forgets a node that has long been down, and a single node may know itself by an unreachable name.
 * @throws LogRefused if a node seems to be missing in both
 */
function chooseHosts(namedHosts: readonly string[], members: readonly Member[]): readonly string[] {
  const membersByHost = new Map(members.map((member) => [member.host, member]));
  const uniqueMembers = [...membersByHost.values()];
  if (uniqueMembers.length <= new Set(namedHosts).size) return namedHosts;
  const voterCount = uniqueMembers.filter(({ votes }) => votes).length;
  if (voterCount % 2 === 1) return uniqueMembers.map(({ host }) => host);
  throw new LogRefused(
    'scavenge',
    `the cluster knows ${voterCount} nodes, and their number should be odd. It may have forgotten one that has long been ` +
      'down. Name all nodes in JOINTLY_EVENT_STORE_URL, and start those that are down.',
  );
}

type Nodes = ReadonlyMap<string, NodeClient>;
type Report = (step: string) => void;

/** Scavenges the nodes in turn, each past the position `end`. @returns the nodes that did not finish */
async function scavengeEach(nodes: Nodes, end: bigint, withRetries: Repeating, report: Report): Promise<string[]> {
  const unfinishedHosts = new Set(nodes.keys());
  for (const [index, [host, node]] of [...nodes].entries()) {
    if (!(await areAllUp(nodes, withRetries, report))) break;
    const reportForNode: Report = (step) => report(`Node ${index + 1} of ${nodes.size}, ${host}: ${step}`);
    try {
      await new NodeScavenge(node, withRetries, reportForNode).runPast(end);
      unfinishedHosts.delete(host);
      reportForNode('done.');
    } catch (error) {
      reportForNode(`not finished: ${(error as Error).message}`);
    }
  }
  return [...unfinishedHosts];
}

/**
 * Whether all nodes answer. No node may be scavenged while one is down, because the leader could rewrite the file in
 * which that node's log ends. The node would have to cut its log back to the beginning of that file. KurrentDB refuses
 * to cut that much, and the node would no longer start.
 */
async function areAllUp(nodes: Nodes, withRetries: Repeating, report: Report): Promise<boolean> {
  for (const [host, node] of nodes) {
    const fault = await withRetries(() => node.lastEvents('$scavengePoints', 1)).catch((error: Error) => error);
    if (!(fault instanceof Error)) continue;
    report(`${host} can’t be reached. No node is scavenged while one is down. ${fault.message}`);
    return false;
  }
  return true;
}

/** Drops the destroyed keys. @returns the nodes of the cluster, and the position at which its log ends afterwards */
async function prepare(url: string, withRetries: Repeating) {
  // Only tests put a prefix before the names of streams.
  const noStreamPrefix = '';
  const connection = new Connection(url, callTimeout, noStreamPrefix);
  try {
    await dropDestroyed(connection, withRetries);
    const fromEndOfLog = undefined;
    const [last] = await withRetries(() => connection.readBackwards(fromEndOfLog, 1));
    const members = await withRetries(() => connection.members());
    return { members, end: requirePosition(orThrow(last, 'the last event of the log')) };
  } catch (error) {
    throw error instanceof CallFailed ? new LogUnreachable(error, redactUrl(url)) : error;
  } finally {
    await connection.close();
  }
}

/**
 * Turns an error of the client into `CallFailed` if the call is worth repeating, and into `LogRefused` if not. A denial
 * is final here, since no node denies an administrator anything, not even after its start.
 */
function throwClassified(error: Error): never {
  if (isDenial(error))
    throw new LogRefused('scavenge', 'only an administrator may do this; give their user and password');
  if (isFinal(error)) throw new LogRefused('scavenge', describe(error));
  throw error instanceof CallFailed ? error : new CallFailed('a call', describe(error));
}

/** Writes the records again at the end of the stream, without destroyed keys, and deletes all earlier ones. */
async function dropDestroyed(connection: Connection, withRetries: Repeating): Promise<void> {
  const { records, next: first } = await readAllKeys(connection, 0, withRetries);
  const keptRecords = keepOnePerSubject(records);
  let next = first;
  let writtenCount = 0;
  while (writtenCount < keptRecords.length) {
    const batch = keptRecords.slice(writtenCount, writtenCount + maxRecordsPerAppend);
    if (await withRetries(() => appendKeys(connection, next, batch))) {
      next += batch.length;
      writtenCount += batch.length;
    } else {
      // A server has added keys meanwhile. The batch is written behind them.
      next = (await readAllKeys(connection, next, withRetries)).next;
    }
  }
  await withRetries(() => forgetKeysBefore(connection, first));
}

async function readAllKeys(connection: Connection, from: number, withRetries: Repeating) {
  const records: KeyRecord[] = [];
  let next = from;
  for (;;) {
    const page = await withRetries(() => readKeys(connection, next));
    if (page.records.length === 0) return { records, next };
    records.push(...page.records);
    next = page.next;
  }
}

/**
 * Returns one record for each subject, such as a person. `wrapped` is the subject's encrypted key, or null if the
 * record says that the key was destroyed. Such a record is kept, so that no server makes a new key for the subject.
 *
 * The kept record must have the id of the real key. A server that destroyed a key without knowing it recorded another
 * id. So the id is taken from the record that had the key, whether that record comes before or after the destruction.
 */
function keepOnePerSubject(records: readonly KeyRecord[]): KeyRecord[] {
  const recordsBySubject = new Map<string, KeyRecord>();
  for (const record of records) {
    const subject = `${record.association} ${record.subject}`;
    const earlierRecord = recordsBySubject.get(subject);
    const isDestruction = record.wrapped === null;
    const isDestroyed = isDestruction || earlierRecord?.wrapped === null;
    const recordWithId = isDestruction ? (earlierRecord ?? record) : record;
    recordsBySubject.set(subject, isDestroyed ? { ...recordWithId, wrapped: null } : record);
  }
  return [...recordsBySubject.values()];
}
