import {
  BACKWARDS,
  END,
  ErrorType,
  FORWARDS,
  START,
  streamNameFilter,
  type AppendResult,
  type BaseOptions,
  type EventData,
  type EventStoreDBClient,
  type WrongExpectedVersionError,
} from '@eventstore/db-client';
import { typeOf } from './client-errors';
import { within } from './deadline';
import { Feed, noPosition, type WirePosition } from '../copy/feed';
import { Leader } from './leader';
import type { AppendAnswer, WireAppend } from '../messages';
import type { Member, OnEvent, Read } from './node-client';
import { toWire, type Recorded } from './wire-event';

/** The first characters of our streams' names. Streams of the server itself begin with $. */
const firstLettersOfOurStreams = [...'abcdefghijklmnopqrstuvwxyz'];

/** The server's answer to an append. `position` is undefined if the server did not return one. */
type Appended =
  | { readonly is: 'written'; readonly revision: number; readonly position: bigint | undefined }
  | Extract<AppendAnswer, { is: 'wrong version' }>;

/** The milliseconds by which our time limit exceeds the client's, so that the client can report its own first. */
const slackMs = 100;

/**
 * Reads and writes the log on EventStoreDB. Each call goes to the cluster's leader, so that reads see everything that
 * was written.
 */
export class Connection {
  private readonly leader: Leader;
  private feed: Feed | undefined;

  /**
   * @param url checked by `checkConnectionString`
   * @param namespace the prefix of the log's streams on the server
   */
  constructor(
    url: string,
    private readonly callTimeout: number,
    private readonly namespace: string,
  ) {
    this.leader = new Leader(url, callTimeout, (fault) => this.feed?.break(fault));
  }

  /**
   * Appends events to a stream. Credentials are always passed, because the client then makes a separate call for the
   * append. Without credentials, the client would use its shared batch stream. That stream waits forever for a lost
   * answer, makes the appends of other connections fail together with its own, and crashes on an unexpected answer.
   */
  async append({ stream, expected, bodies }: WireAppend): Promise<Appended> {
    return this.appendEvents(stream, expected, toWire(bodies));
  }

  /**
   * Appends events that are in the client's format already.
   * @param expected the revision that the stream must have, or -1 if the stream must not exist yet
   */
  appendEvents(stream: string, expected: number, events: EventData[]): Promise<Appended> {
    const expectedRevision = expected < 0 ? ('no_stream' as const) : BigInt(expected);
    const options = { expectedRevision, deadline: this.callTimeout, requiresLeader: true };
    return this.leader.call(({ client, credentials }) => {
      const pendingAppend = client.appendToStream(this.namespace + stream, events, { ...options, credentials });
      return within(this.callTimeout + slackMs, pendingAppend, `an append to ${stream}`).then(
        describeWritten,
        describeWrongVersion,
      );
    });
  }

  /** Returns events in the order of their revisions, or none if the stream does not exist. */
  readStream(stream: string, from: number, count: number): Promise<Recorded[]> {
    const range = { fromRevision: BigInt(from), maxCount: count };
    return this.read(stream, (client, options) => client.readStream(this.namespace + stream, { ...range, ...options }));
  }

  /** Returns the newest events first, from the end of the log or from before a position. */
  readBackwards(before: bigint | undefined, count: number, onEvent?: OnEvent): Promise<Recorded[]> {
    const fromPosition = before === undefined ? END : { commit: before, prepare: before };
    return this.readAll({ fromPosition, direction: BACKWARDS, maxCount: count }, onEvent);
  }

  /** Returns the event at exactly this position, in any stream. */
  async readAt(position: bigint): Promise<Recorded | undefined> {
    const fromPosition = { commit: position, prepare: position };
    try {
      const [event] = await this.readAll({ fromPosition, direction: FORWARDS, maxCount: 1 });
      return event?.position?.commit === position ? event : undefined;
    } catch (error) {
      if (await this.isNoPosition(error)) return undefined;
      throw error;
    }
  }

  /**
   * Whether a read failed because no event begins at the requested position. EventStoreDB 23.10 reports that with the
   * same error as an internal fault. A second read tells the two apart: it throws if the server can't read at all.
   */
  private async isNoPosition(error: unknown): Promise<boolean> {
    const { message = '' } = error as { message?: string };
    if (message.includes('InvalidPosition')) return true;
    if (!message.includes('ReadAllResult')) return false;
    const fromTheEnd = undefined;
    await this.readBackwards(fromTheEnd, 1);
    return true;
  }

  /**
   * Delivers the events of all streams after a position, except the server's own streams. The feed goes on until it
   * fails or is closed.
   */
  subscribe(after: WirePosition | undefined): Promise<Feed> {
    const filter = streamNameFilter({
      prefixes: this.namespace === '' ? firstLettersOfOurStreams : [this.namespace],
      // Queues the checkpoint behind the events before it, which may still wait in the buffer. This callback must not
      // throw, since nobody would catch it.
      checkpointReached: (subscription, checkpoint) => void subscription.push({ checkpoint }),
    });
    return this.leader.call(async ({ client, credentials }) => {
      const subscription = client.subscribeToAll({ fromPosition: after ?? START, credentials, filter });
      subscription.on('error', (error) => this.leader.failed(error));
      this.feed = new Feed(subscription, (event) => this.withoutNamespace(event));
      return this.feed;
    });
  }

  /** Hides the events of a stream before a revision, and lets the next scavenge delete them. */
  async truncate(stream: string, before: number): Promise<void> {
    await this.leader.call(({ client, credentials }) =>
      client.setStreamMetadata(this.namespace + stream, { truncateBefore: before }, { credentials }),
    );
  }

  /** Lists the nodes of the cluster, as its leader sees them. */
  members(): Promise<Member[]> {
    return this.leader.call((node) => node.members());
  }

  /** Returns the time on the leader's clock in milliseconds since 1970, or undefined if its answer has no date. */
  time(): Promise<number | undefined> {
    return this.leader.call((node) => node.time());
  }

  close(): Promise<void> {
    return this.leader.close();
  }

  private readAll(range: Parameters<EventStoreDBClient['readAll']>[0], onEvent?: OnEvent): Promise<Recorded[]> {
    return this.read('$all', (client, options) => client.readAll({ ...range, ...options }), onEvent);
  }

  private async read(
    stream: string,
    begin: (client: EventStoreDBClient, options: BaseOptions) => Read,
    onEvent?: OnEvent,
  ) {
    const events = await this.leader.call((node) => {
      const read = begin(node.client, { credentials: node.credentials, requiresLeader: true });
      return node.collect(read, `a read of ${stream}`, (event) => onEvent?.(this.withoutNamespace(event)));
    });
    return events.map((event) => this.withoutNamespace(event));
  }

  /**
   * Removes the namespace from the name of the event's stream. A stream of another namespace gets the prefix
   * "$foreign-", so that it can't be mistaken for a stream of this log.
   */
  private withoutNamespace(event: Recorded): Recorded {
    if (this.namespace === '') return event;
    const isInOurNamespace = event.streamId.startsWith(this.namespace);
    return {
      ...event,
      streamId: isInOurNamespace ? event.streamId.slice(this.namespace.length) : `$foreign-${event.streamId}`,
    };
  }
}

function describeWritten({ nextExpectedRevision, position }: AppendResult): Appended {
  const commit = position?.commit === noPosition ? undefined : position?.commit;
  return { is: 'written', revision: Number(nextExpectedRevision), position: commit };
}

function describeWrongVersion(error: unknown): Appended {
  // The error can only be recognised by its type: its message is empty, and its name is "Error".
  if (typeOf(error) !== ErrorType.WRONG_EXPECTED_VERSION) throw error;
  const { actualVersion } = error as WrongExpectedVersionError;
  return { is: 'wrong version', actual: actualVersion === 'no_stream' ? -1 : Number(actualVersion) };
}
