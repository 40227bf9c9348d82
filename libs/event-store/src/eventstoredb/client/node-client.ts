import { BACKWARDS, END, ErrorType, EventStoreDBClient } from '@eventstore/db-client';
import { GossipClient } from '@eventstore/db-client/generated/gossip_grpc_pb';
import { MemberInfo, type ClusterInfo } from '@eventstore/db-client/generated/gossip_pb';
import { OperationsClient } from '@eventstore/db-client/generated/operations_grpc_pb';
import { ScavengeResp, StartScavengeReq } from '@eventstore/db-client/generated/operations_pb';
import { ServerFeaturesClient } from '@eventstore/db-client/generated/serverfeatures_grpc_pb';
import { Empty } from '@eventstore/db-client/generated/shared_pb';
import type { CallOptions, Channel, Metadata, requestCallback } from '@grpc/grpc-js';
import { orThrow } from '@jointly/kernel/without-schemas';
import { typeOf } from './client-errors';
import { overdue } from './deadline';
import type { Recorded } from './wire-event';

/**
 * Methods that the client does not publish in its types. With them, this file makes calls for which the client has no
 * function of its own.
 */
interface ClientInternals {
  callArguments(options: { credentials: object; deadline: number }): [Metadata, Partial<CallOptions>];
  execute<Service, Answer>(
    service: new (...options: never) => Service,
    name: string,
    call: (client: Service) => Promise<Answer>,
  ): Promise<Answer>;
  getChannel(): Promise<Channel>;
}

export type Read = ReturnType<EventStoreDBClient['readAll']> | ReturnType<EventStoreDBClient['readStream']>;

/** Gets each event of a read as it arrives, even if the read fails later. */
export type OnEvent = (event: Recorded) => void;

/** A node of a cluster, as one of its nodes sees it. */
export interface Member {
  /** `name:port` */
  readonly host: string;
  readonly isLeader: boolean;
  /** Whether the node votes in the election of the leader. A read-only replica does not. */
  readonly votes: boolean;
}

/**
 * The credentials for calls if the URL has none. Such a URL has no TLS, so the client never sends them. They only make
 * the client send each append as a separate call, and not through its unreliable batch stream.
 */
const placeholderCredentials = { username: 'anybody', password: 'anybody' };

/** The client of one node. Each call has a time limit, because many calls would wait forever for a silent node. */
export class NodeClient {
  readonly client: EventStoreDBClient;
  readonly credentials: { username: string; password: string };
  private readonly internals: ClientInternals;

  /** @param url with one host */
  constructor(
    url: string,
    private readonly callTimeout: number,
  ) {
    this.client = EventStoreDBClient.connectionString(url);
    this.internals = this.client as unknown as ClientInternals;
    this.credentials = readCredentials(url) ?? placeholderCredentials;
  }

  /** The nodes of this node's cluster, also those that have been down for a short time. */
  async members(timeout = this.callTimeout): Promise<Member[]> {
    const [metadata] = this.callArguments();
    const deadline = Date.now() + timeout;
    const info = await this.ask<GossipClient, ClusterInfo>(GossipClient, (gossip, answer) =>
      gossip.read(new Empty(), metadata, { deadline }, answer),
    );
    const { LEADER, PREREADONLYREPLICA, READONLYLEADERLESS, READONLYREPLICA } = MemberInfo.VNodeState;
    return info.getMembersList().map((member) => ({
      host: `${member.getHttpEndPoint()?.getAddress()}:${member.getHttpEndPoint()?.getPort()}`,
      isLeader: member.getIsAlive() && member.getState() === LEADER,
      votes: ![PREREADONLYREPLICA, READONLYLEADERLESS, READONLYREPLICA].includes(member.getState()),
    }));
  }

  /**
   * Makes this node begin to rewrite its files without deleted events.
   * @returns the id of this run; undefined if another one is under way
   */
  async startScavenge(): Promise<string | undefined> {
    const request = new StartScavengeReq().setOptions(new StartScavengeReq.Options().setThreadCount(1));
    const run = await this.ask<OperationsClient, ScavengeResp>(OperationsClient, (operations, answer) =>
      operations.startScavenge(request, ...this.callArguments(), answer),
    );
    return run.getScavengeResult() === ScavengeResp.ScavengeResult.STARTED ? run.getScavengeId() : undefined;
  }

  /**
   * Returns the time on the node's clock, from the `date` header of an answer. The header has whole seconds and may be
   * a second old. The result is undefined if a proxy has removed the header.
   */
  async time(): Promise<number | undefined> {
    let date: string | undefined;
    await this.ask(ServerFeaturesClient, (features, answer) =>
      features
        .getSupportedMethods(new Empty(), ...this.callArguments(), answer)
        .on('metadata', (headers) => (date = headers.get('date')[0]?.toString())),
    );
    return date === undefined ? undefined : Date.parse(date);
  }

  /** The last events that this node has of a stream, the newest first. The leader may have later ones. */
  lastEvents(stream: string, maxCount: number): Promise<Recorded[]> {
    const { credentials } = this;
    const read = this.client.readStream(stream, { fromRevision: END, direction: BACKWARDS, maxCount, credentials });
    return this.collect(read, `a read of ${stream}`);
  }

  /**
   * Returns the events of a read, or none if its stream does not exist. The time limit is for the silence between two
   * events, so a slow read finishes.
   */
  async collect(read: Read, call: string, onEvent?: OnEvent): Promise<Recorded[]> {
    read.on('error', () => undefined); // an error that arrives after the last listener is gone would end the process
    const timer = setTimeout(() => read.destroy(overdue(call, this.callTimeout)), this.callTimeout);
    const events: Recorded[] = [];
    try {
      for await (const { event } of read) {
        timer.refresh();
        if (!event) continue;
        events.push(event);
        onEvent?.(event);
      }
      return events;
    } catch (error) {
      if (typeOf(error) === ErrorType.STREAM_NOT_FOUND) return [];
      throw error;
    } finally {
      clearTimeout(timer);
      void read.cancel().catch(() => undefined);
    }
  }

  async close(): Promise<void> {
    await this.client.dispose();
    (await this.internals.getChannel()).close();
  }

  private callArguments(): [Metadata, Partial<CallOptions>] {
    return this.internals.callArguments({ credentials: this.credentials, deadline: this.callTimeout });
  }

  /** Calls one of the node's gRPC services, and turns its callback into a promise. */
  private ask<Service, Answer>(
    service: new (...options: never) => Service,
    call: (client: Service, answer: requestCallback<Answer>) => unknown,
  ): Promise<Answer> {
    const callService = (client: Service): Promise<Answer> =>
      new Promise<Answer | undefined>((resolve, reject) => {
        call(client, (error, answer) => (error ? reject(error) : resolve(answer)));
      }).then((answer) => orThrow(answer, 'the answer of a node'));
    return this.internals.execute(service, service.name, callService);
  }
}

function readCredentials(url: string): { username: string; password: string } | undefined {
  // Matches "//user:password@".
  const [, username, password] = /\/\/([^:@]+):([^@]+)@/.exec(url) ?? [];
  if (username === undefined || password === undefined) return undefined;
  return { username: decodeURIComponent(username), password: decodeURIComponent(password) };
}
