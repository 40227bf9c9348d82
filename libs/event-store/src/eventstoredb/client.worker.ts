import { BroadcastChannel, parentPort, workerData } from 'node:worker_threads';
import type { KeyRecord } from '@jointly/kernel';
import { leafBody, orThrow } from '@jointly/kernel/without-schemas';
import { commitChannel } from '../sqlite/messages';
import type { Position } from '../port';
import { Acknowledged, type ExpectedEvent } from './copy/acknowledged';
import { describe, isDenial, isFinal } from './client/client-errors';
import { clockAhead } from './clock-ahead';
import { Connection } from './client/connection';
import { Continuity } from './copy/continuity';
import { EventsLost, ForeignEvent } from './errors';
import { Follower } from './copy/follower';
import { HeadSearch } from './copy/heads';
import { identify, markRestored } from './own-streams/identity';
import { appendKeys, readKeys } from './own-streams/key-stream';
import type {
  AppendAnswer,
  CallName,
  Calls,
  ClientStart,
  FaultKind,
  FromClient,
  ToClient,
  WireAppend,
} from './messages';
import { Mirror } from './copy/mirror';
import { compareWithServer, eventIdAt, findLostEvents } from './copy/overlap';
import { RecentEvents } from './copy/recent-events';
import { markOfPapers } from './own-streams/papers-stream';
import { appendTypes, readTypes, rejectUnreadable } from './own-streams/types-stream';
import { fromWire } from './client/wire-event';

// Runs the process's only EventStoreDB client in a thread of its own. If the client crashes, only this thread ends, and
// it is started again. The thread answers the main thread's calls, and keeps a local copy of the log up to date:
// - `mirror` is that copy, and `follower` fills it from the server.
// - `continuity` remembers what the server has shown, to notice if the server loses events, as after a restore.
// - `acknowledged` remembers the events that the server confirmed as written, which must then arrive in the copy.
// - `heads` searches for the last event of our log on the server.
// - `commits` tells the other threads that the copy has new events.

const port = orThrow(parentPort, 'the port to the main thread');
const { url, namespace, callTimeout, quiet: maxSilenceMs, eventTypes } = workerData as ClientStart;
const connection = new Connection(url, callTimeout, namespace);
const acknowledged = new Acknowledged();
const heads = new HeadSearch(connection, () => following?.mirror);
const recentEvents = new RecentEvents(connection);
/** Set once this thread keeps a local copy of the log (`mirror`) up to date. */
let following: { mirror: Mirror; continuity: Continuity; follower: Follower; commits: BroadcastChannel } | undefined;

/** What the main thread can ask for. `Calls` explains each of them. */
const calls: Calls = {
  identify: (clock) => identify(connection, clock),

  markRestored: () => markRestored(connection),

  async check(directory) {
    const mirror = new Mirror(directory);
    try {
      const overlap = await compareWithServer(recentEvents, mirror);
      // The answer says whether the copy can be kept. An incomplete copy can, since it only has to read on.
      if (overlap === 'incomplete') mirror.moveCheckpointBack();
      if (overlap !== 'different') return true;
      const loss = await findLostEvents(connection, mirror);
      if (loss) throw loss;
      return false;
    } finally {
      mirror.close();
    }
  },

  async follow(directory, logId, statusBefore) {
    if (following) return; // the first answer came too late, and the question was repeated
    const mirror = new Mirror(directory);
    const commits = new BroadcastChannel(commitChannel(logId));
    const continuity = new Continuity(connection, mirror, (loss) => follower.onLoss(loss));
    const parts = { connection, continuity, heads, acknowledged, recentEvents, mirror };
    const follower: Follower = new Follower(parts, {
      before: statusBefore,
      quiet: maxSilenceMs,
      onKeys: sendKeys,
      onEvents: () => commits.postMessage(null),
      onStatus: (status) => send({ status }),
      onMended: (mended) => send({ mended }),
    });
    following = { mirror, continuity, follower, commits };
    void follower.run();
  },

  append: (append) => acknowledged.trackAppend(write(append)),

  // The answer to an append was lost, and the event was found in its stream.
  async found(stream, revision) {
    const position = await head();
    expectInCopy({ stream, revision, position });
    return position;
  },

  async readStream(stream, from, count) {
    const events = await connection.readStream(stream, from, count);
    const lastEvent = events.at(-1);
    if (lastEvent?.position)
      following?.continuity.saw({ position: lastEvent.position.commit, stream, revision: Number(lastEvent.revision) });
    return events.map((event) => leafBody(fromWire(event)));
  },

  head,

  searchedPages: async () => heads.pages,

  eventAt: (position) => eventIdAt(connection, position),

  clockAhead: () => clockAhead(connection),

  readKeys: (from) => readKeys(connection, from),

  appendKeys: (next, keys) => appendKeys(connection, next, keys),

  readTypes: (from) => readTypes(connection, from),

  appendTypes: (next, record) => appendTypes(connection, next, record),

  markOfPapers: (proposed) => markOfPapers(connection, proposed),

  async keysTaken(fault) {
    onKeysStored(fault);
  },

  async close() {
    following?.follower.stop();
    following?.commits.close();
    following?.mirror.close();
    await connection.close();
  },
};

async function write(append: WireAppend): Promise<AppendAnswer> {
  const answer = await connection.append(append);
  if (answer.is === 'wrong version') return answer;
  const { revision } = answer;
  // If the server names no position, the end of the log stands in for it.
  const position = answer.position ?? (await head());
  if (answer.position) following?.continuity.saw({ position, stream: append.stream, revision });
  expectInCopy({ stream: append.stream, revision, position });
  return { is: 'written', revision, position };
}

/** The end of our part of the log. Other applications may write to the same server. */
async function head(): Promise<Position> {
  const { ours } = await heads.read();
  following?.continuity.saw({ position: ours });
  return ours;
}

/** Notes that the copy must hold this event once it has reached its position. */
function expectInCopy(event: ExpectedEvent): void {
  acknowledged.add(event);
  following?.follower.checkAcknowledged();
}

let onKeysStored: (fault?: string) => void = () => undefined;
let previousKeyDelivery: Promise<unknown> = Promise.resolve();

/**
 * Sends encryption keys to the main thread, and resolves when it has stored them. The main thread answers with the call
 * `keysTaken`. That answer does not say which keys it is about, so only one delivery runs at a time.
 */
function sendKeys(keys: readonly KeyRecord[]): Promise<void> {
  const keysStored = previousKeyDelivery.then(
    () =>
      new Promise<void>((resolve, reject) => {
        onKeysStored = (fault) => (fault === undefined ? resolve() : reject(new Error(fault)));
        send({ keys });
      }),
  );
  previousKeyDelivery = keysStored.catch(() => undefined);
  return keysStored;
}

/** These calls don't go to the server. */
const localCalls: readonly CallName[] = ['follow', 'searchedPages', 'keysTaken', 'close'];

async function carryOut({ call, values }: ToClient): Promise<unknown> {
  // The values have the types of the call, since only `ClientThread.ask` sends such messages.
  const method = calls[call] as (...values: readonly unknown[]) => Promise<unknown>;
  if (!localCalls.includes(call)) await following?.continuity.confirm();
  try {
    return await method(...values);
  } catch (error) {
    following?.continuity.interrupted();
    throw error;
  }
}

function classifyFault(error: Error): FaultKind {
  if (error instanceof EventsLost) return 'lost';
  if (isDenial(error)) return 'denied';
  return isFinal(error) || error instanceof ForeignEvent ? 'refused' : 'unanswered';
}

port.on('message', (message: ToClient) => {
  const { id } = message;
  const signOfLife = setInterval(() => send({ worksOn: id }), callTimeout);
  carryOut(message)
    .finally(() => clearInterval(signOfLife))
    .then(
      (answer) => send({ id, answer }),
      (error: Error) => send({ id, fault: describe(error), kind: classifyFault(error) }),
    );
});

function send(message: FromClient): void {
  port.postMessage(message);
}

// Other servers propose new event types before they write them. This rejects those that this server can't read.
if (eventTypes) rejectUnreadable(connection, eventTypes);
send('up');
