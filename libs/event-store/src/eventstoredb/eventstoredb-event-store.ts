import { BroadcastChannel } from 'node:worker_threads';
import {
  orThrow,
  readLeafBody,
  type AssociationId,
  type ClockKind,
  type EventId,
  type KeyRecords,
  type StoredEvent,
  type StreamId,
} from '@jointly/kernel';
import type { Database } from '@jointly/sqlite';
import { ClockMismatch, LogStopped, LogUnreachable } from '../errors';
import { ChangeSignal, follow } from '../follow';
import type {
  Append,
  AppendResult,
  EventFeed,
  EventStore,
  FeedBatch,
  LogIdentity,
  Position,
  SequencedEvent,
  SequenceReader,
  StreamReader,
} from '../port';
import { holdLock } from '../sqlite/log-file';
import { LogReader } from '../sqlite/log-reader';
import { commitChannel } from '../sqlite/messages';
import { AgreedTypes, compression, type TypesRecords } from './agreed-types';
import { Appends } from './appends';
import { ClientThread } from './client-thread';
import { checkConnectionString } from './client/connection-string';
import { prepareCopy } from './copy/copy-directory';
import { CallDenied, CallFailed, CopyStopped, LogRefused, missingRights, redactUrl } from './errors';
import { findStoredLog } from './find-log';
import { defaults, type EventStoreDbOptions } from './options';
import { retryCall, type Patience } from './retry-call';
import type { LogStatus } from '../status';

const pageSize = 256;
/** The longest wait for a commit signal in milliseconds, in case one gets lost. */
const commitSignalTimeoutMs = 1_000;
/** The local copy of the log usually gets an event within this time. After it, reading from the server is faster. */
const copyTimeoutMs = 250;

/** The milliseconds between two comparisons of the clocks. */
const compareClocksEveryMs = 10_000;

export interface EventStoreDbLog extends Required<EventStore>, EventFeed, SequenceReader {
  /**
   * By how many milliseconds at least this machine's clock is ahead of the server's. Negative if it is behind, and 0 if
   * they may agree. Measured every 10 seconds if the log has real times.
   */
  readonly clockAhead: number;
  /**
   * Returns the name of a marker file, by which all servers check that they keep uploaded papers in the same place. The
   * first name that any server proposes is stored. Until then, the result is undefined.
   */
  markOfPapers(proposed?: string): Promise<string | undefined>;
}

/**
 * The log on an EventStoreDB server. All calls to the server go through `ClientThread`. That thread also keeps a local
 * copy of the log in SQLite, from which the feed and most reads are served.
 */
class EventStoreDbEventStore implements EventStoreDbLog {
  /** Other servers write to the same streams. */
  readonly soleWriter = false;
  private readonly appends: Appends;
  private readonly reader: LogReader;
  private readonly commits: BroadcastChannel;
  /** It is notified whenever the copy gets new events. */
  private readonly commitSignal = new ChangeSignal();
  private readonly closing = new AbortController();
  private closed: Promise<void> | undefined;
  /** A position that the copy did not reach in time. Until it does, nobody waits for the copy again. */
  private missedPosition: Position = 0n;
  clockAhead = 0;

  constructor(
    readonly identity: LogIdentity,
    head: Position,
    private readonly client: ClientThread,
    private readonly lock: Database,
    private readonly types: AgreedTypes | undefined,
    private readonly options: Required<Omit<EventStoreDbOptions, 'clock'>>,
  ) {
    this.appends = new Appends(head, client, options);
    this.reader = new LogReader(options.directory);
    this.commits = new BroadcastChannel(commitChannel(identity.logId));
    this.commits.onmessage = () => this.commitSignal.notify();
    this.commits.unref();
  }

  /** Compares the clocks until the log is closed. The last result stays valid while the server does not answer. */
  async compareClocks(): Promise<void> {
    this.clockAhead = await this.client.ask('clockAhead').catch(() => this.clockAhead);
    if (!this.closed) setTimeout(() => void this.compareClocks(), compareClocksEveryMs).unref();
  }

  append(append: Append): Promise<AppendResult> {
    // If all servers can read these event types, the append starts at once, so that `close` waits for it.
    const agreement = this.types?.require(append.events);
    return agreement ? agreement.then(() => this.appends.append(append)) : this.appends.append(append);
  }

  markOfPapers(proposed?: string): Promise<string | undefined> {
    return this.askServer(() => this.client.ask('markOfPapers', proposed));
  }

  status(): LogStatus {
    return this.client.status;
  }

  async *readStream(stream: StreamId, from = 0, to = Infinity): AsyncGenerator<readonly StoredEvent[]> {
    for (let next = from; next <= to; next += pageSize) {
      const count = Math.min(pageSize, to - next + 1);
      const page = await this.askServer(() => this.client.ask('readStream', stream, next, count));
      if (page.length > 0) yield page.map(readLeafBody);
      if (page.length < count) return;
    }
  }

  /**
   * Returns the local copy once it has reached `position`. Returns undefined if the copy is too slow or not running.
   */
  async copyAt(position: Position): Promise<StreamReader | undefined> {
    let timeout: AbortSignal | undefined;
    for (;;) {
      if (this.closed) throw new LogStopped('it was closed');
      const { state } = this.status();
      const head = this.reader.head();
      if (head >= position && state !== 'stopped') return this.reader;
      if (timeout?.aborted) this.missedPosition = position;
      const isTooSlow = head < this.missedPosition;
      if (isTooSlow || state !== 'running') return undefined;
      timeout ??= AbortSignal.timeout(copyTimeoutMs);
      await this.commitSignal.waitForChange(timeout);
    }
  }

  async *readAssociation(association: AssociationId, fromSequence?: number): AsyncGenerator<readonly SequencedEvent[]> {
    if (!(await this.waitForCopy(await this.head(), this.closing.signal))) throw new LogStopped('it was closed');
    yield* this.reader.readAssociation(association, fromSequence);
  }

  head(): Promise<Position> {
    return this.askServer(() => this.client.ask('head'));
  }

  async eventAt(position: Position): Promise<EventId | undefined> {
    return position > 0n ? this.askServer(() => this.client.ask('eventAt', position)) : undefined;
  }

  /**
   * Reads from the copy, once the copy holds everything that the server had when the subscription began.
   * @throws CopyStopped, LogStopped, LogUnreachable when the copy does not get that far
   */
  async *subscribe({ signal, ...options }: Parameters<EventFeed['subscribe']>[0]): AsyncGenerator<FeedBatch> {
    const abortedOrClosed = AbortSignal.any([signal, this.closing.signal]);
    if (abortedOrClosed.aborted) return;
    await this.waitForCopy(await this.head(), abortedOrClosed);
    const read = (after: Position, limit: number): FeedBatch => this.reader.batch(after, limit);
    yield* follow(
      { read, bell: this.commitSignal, patience: commitSignalTimeoutMs },
      { ...options, signal: abortedOrClosed },
    );
  }

  /** Waits for pending appends, then closes the connection and the copy. */
  close(): Promise<void> {
    this.closed ??= this.shutDown();
    return this.closed;
  }

  private async shutDown(): Promise<void> {
    this.closing.abort();
    await this.appends.close();
    await this.client.close();
    this.commits.close();
    this.reader.close();
    this.lock.close();
  }

  private askServer<Answer>(ask: () => Promise<Answer>): Promise<Answer> {
    return askUntilAnswered(this.options, ask);
  }

  /**
   * Waits until the copy has the event at `position`, as long as the copy makes progress.
   * @returns false when `signal` aborted first
   * @throws CopyStopped, LogStopped, LogUnreachable
   */
  private async waitForCopy(position: Position, signal: AbortSignal): Promise<boolean> {
    const startedAt = Date.now();
    while (!signal.aborted) {
      if (this.reader.head() >= position) return true;
      const { state, progressAt, error, mayContinue } = this.status();
      // `mayContinue` means that the copy has stopped until the database gets its lost events back.
      if (mayContinue) throw new LogStopped('the database has lost events');
      if (state === 'stopped') throw new CopyStopped(orThrow(error, 'the reason why the copy has stopped'));
      const stalledForMs = Date.now() - Math.max(startedAt, progressAt);
      if (stalledForMs > this.options.patience)
        throw new LogUnreachable(error ?? 'the copy of the log gets no further');
      await this.commitSignal.waitForChange(signal, Math.min(commitSignalTimeoutMs, this.options.patience));
    }
    return false;
  }
}

/** Repeats a call until it is answered. @throws LogUnreachable after `patience` milliseconds */
async function askUntilAnswered<Answer>(patience: Patience, ask: () => Promise<Answer>): Promise<Answer> {
  try {
    return await retryCall(patience, ask);
  } catch (fault) {
    throw fault instanceof CallFailed ? new LogUnreachable(fault) : fault;
  }
}

/**
 * Finds the log's last event, and waits as long as that search makes progress. The search can be long: after the log
 * was moved or scavenged, all encryption keys are stored after the last event, and the search has to read past them.
 * @throws CallFailed
 */
async function readFirstHead(client: ClientThread, patience: Patience): Promise<Position> {
  let pagesBefore = 0;
  for (;;) {
    try {
      return await retryCall(patience, () => client.ask('head'));
    } catch (fault) {
      const pages = await client.ask('searchedPages');
      if (!(fault instanceof CallFailed) || pages === pagesBefore) throw fault;
      pagesBefore = pages;
    }
  }
}

const keyRecords = (client: ClientThread, patience: Patience): KeyRecords => ({
  read: (from) => askUntilAnswered(patience, () => client.ask('readKeys', from)),
  append: (next, records) => askUntilAnswered(patience, () => client.ask('appendKeys', next, records)),
});

const typesRecords = (client: ClientThread, patience: Patience): TypesRecords => ({
  read: (from) => askUntilAnswered(patience, () => client.ask('readTypes', from)),
  append: (next, record) => askUntilAnswered(patience, () => client.ask('appendTypes', next, record)),
});

/**
 * Opens the log on an EventStoreDB server or cluster, to which several processes may write at once. A new log gets its
 * identity here. The process's only client runs in a thread of its own and keeps a copy of the log up to date.
 * @throws InvalidEventStoreUrl, LogUnreachable, LogRefused, LogMissing, ClockMismatch; for the copy's directory
 * LogLocked, NotACopy, CopyStopped
 */
export async function openEventStoreDb(requestedOptions: EventStoreDbOptions): Promise<EventStoreDbLog> {
  const options = { ...defaults, ...requestedOptions, url: checkConnectionString(requestedOptions.url) };
  const { url, clock, restored, directory, namespace, callTimeout, quiet } = options;
  const eventTypes = options.eventTypes && [...options.eventTypes, compression];
  const client = new ClientThread({ url, namespace, callTimeout, quiet, eventTypes }, options);
  // If a clock is given, a missing log is created with it.
  const identify = (newLogClock?: ClockKind): Promise<LogIdentity | undefined> =>
    retryCall(options, () => client.ask('identify', newLogClock));
  let lock: Database | undefined;
  try {
    // Nothing is created on disk or on the server before it is certain that it will be used.
    const storedIdentity = await findStoredLog(options, identify);
    lock = holdLock(directory);
    const isNewLog = !storedIdentity;
    client.keys = await options.openKeys(keyRecords(client, options), isNewLog);
    const existingIdentity = restored ? await retryCall(options, () => client.ask('markRestored')) : storedIdentity;
    const identity = existingIdentity ?? orThrow(await identify(clock), 'the identity of the new log');
    if (clock && identity.clock !== clock) throw new ClockMismatch(redactUrl(url), identity.clock, clock);
    const types =
      eventTypes && new AgreedTypes(typesRecords(client, options), options.typesPatience, options.listImpliedTypes);
    if (eventTypes) await types?.begin(eventTypes);
    await options.beforeCopy({
      identity,
      eventAt: (position) => retryCall(options, () => client.ask('eventAt', position)),
    });
    const check = (): Promise<boolean> => retryCall(options, () => client.ask('check', directory));
    await prepareCopy(directory, identity, check, options);
    client.follow(directory, identity.logId);
    const head = await readFirstHead(client, options);
    // This runs in the background, since other servers may take long to agree on new event types.
    if (eventTypes) void types?.prepare(eventTypes);
    const log = new EventStoreDbEventStore(identity, head, client, lock, types, options);
    if (identity.clock === 'wall') await log.compareClocks();
    return log;
  } catch (fault) {
    await client.close();
    lock?.close();
    throw explainFailedOpen(fault, url);
  }
}

function explainFailedOpen(fault: unknown, url: string): unknown {
  const isDenied = fault instanceof CallDenied || (fault as Error).cause instanceof CallDenied;
  if (isDenied) return new LogRefused('open the log', missingRights);
  return fault instanceof CallFailed ? new LogUnreachable(fault, redactUrl(url)) : fault;
}
