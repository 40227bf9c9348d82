import { randomUUID } from 'node:crypto';
import { GossipService } from '@eventstore/db-client/generated/gossip_grpc_pb';
import { ClusterInfo, EndPoint, MemberInfo } from '@eventstore/db-client/generated/gossip_pb';
import { OperationsService } from '@eventstore/db-client/generated/operations_grpc_pb';
import type { ScavengeResp } from '@eventstore/db-client/generated/operations_pb';
import { ServerFeaturesService } from '@eventstore/db-client/generated/serverfeatures_grpc_pb';
import { SupportedMethod, SupportedMethods } from '@eventstore/db-client/generated/serverfeatures_pb';
import { UUID } from '@eventstore/db-client/generated/shared_pb';
import { StreamsService } from '@eventstore/db-client/generated/streams_grpc_pb';
import {
  Metadata,
  Server,
  ServerCredentials,
  type sendUnaryData,
  type ServerUnaryCall,
  type ServiceDefinition,
  type ServiceError,
  type UntypedHandleCall,
} from '@grpc/grpc-js';
import { freePort } from '../../../support/harness/free-port';
import { handleAppend } from './append';
import { handleBatchAppend } from './batch-append';
import { accessDenied, Faults, notLeader, unauthenticated, unavailable, type Cut } from './faults';
import { StandInLog } from './log';
import type { Node, Subscriber, Version } from './node';
import { handleRead } from './read';
import { Scavenger } from './scavenger';

export interface StandInOptions {
  /** The version of EventStoreDB that it imitates. */
  readonly version?: Version;
  /** Listens with TLS and, where `login` is given, lets nobody else in. */
  readonly tls?: { readonly certificate: Buffer; readonly key: Buffer };
  /** "user:password" */
  readonly login?: string;
  /** The log of another node, which makes both nodes of one cluster. */
  readonly log?: StandInLog;
}

const otherOperations = Object.keys(OperationsService).filter((name) => name !== 'startScavenge');

/** Nodes of one log; the one that leads is the only one that takes appends. */
export interface Cluster {
  readonly nodes: readonly StandIn[];
  /** None during an election. */
  leader: StandIn | undefined;
}

/**
 * A server on loopback that speaks EventStoreDB's wire protocol, by the service definitions that the client ships, and
 * that has faults on demand. Its log is in memory and outlives a restart of the server.
 */
export class StandIn implements Node {
  readonly log: StandInLog;
  readonly faults = new Faults();
  readonly scavenger: Scavenger;
  readonly subscriptions = new Set<Subscriber>();
  /** The identity that gossip tells, for tests of what a client makes of it. */
  instanceId: UUID = new UUID().setString(randomUUID());
  /** How often each method was called. */
  readonly calls = { append: 0, batchAppend: 0, read: 0, features: 0, gossip: 0 };
  /** It is the only node of its cluster, unless a test sets another one. */
  cluster: Cluster = { nodes: [this], leader: this };
  port = 0;
  private server: Server | undefined;

  constructor(private readonly options: StandInOptions) {
    this.log = options.log ?? new StandInLog();
    // The nodes share one log, so it keeps what the disk of any of them keeps.
    this.scavenger = new Scavenger(this.log, () => {
      const reached = this.cluster.nodes.map(({ scavenger }) => scavenger.completed?.position ?? 0n);
      this.log.scavenge(reached.reduce((lowest, position) => (lowest < position ? lowest : position)));
    });
  }

  get version(): Version {
    return this.options.version ?? '23.10.6';
  }

  get url(): string {
    return `esdb://127.0.0.1:${this.port}?tls=false`;
  }

  async start(): Promise<void> {
    const server = new Server({ 'grpc.max_receive_message_length': 16 * 1024 * 1024 });
    const append = handleAppend(this);
    const batchAppend = handleBatchAppend(this);
    const read = handleRead(this);
    const unused = (): never => {
      throw new Error('The stand-in does not know this call.');
    };
    const serve = (service: ServiceDefinition, methods: Record<string, UntypedHandleCall>): void =>
      server.addService(
        service,
        silenceWhile(() => this.faults.hanging, methods),
      );
    serve(StreamsService, {
      append: this.countCalls('append', append),
      batchAppend: this.countCalls('batchAppend', batchAppend),
      read: this.countCalls('read', read),
      delete: unused,
      tombstone: unused,
    });
    serve(ServerFeaturesService, {
      getSupportedMethods: (
        call: ServerUnaryCall<unknown, SupportedMethods>,
        answer: sendUnaryData<SupportedMethods>,
      ) => {
        this.calls.features++;
        const headers = new Metadata();
        headers.set('date', new Date(Date.now() + this.faults.clockAhead).toUTCString());
        call.sendMetadata(headers);
        answer(null, supportedMethods(this.version));
      },
    });
    serve(OperationsService, {
      startScavenge: ({ metadata }: { metadata: Metadata }, answer: sendUnaryData<ScavengeResp>) => {
        const refused = this.refuses(metadata);
        if (refused) return answer(refused);
        answer(null, this.scavenger.start());
      },
      ...Object.fromEntries(otherOperations.map((name) => [name, unused])),
    });
    serve(GossipService, {
      read: (_: unknown, answer: sendUnaryData<ClusterInfo>) => {
        this.calls.gossip++;
        answer(null, this.clusterInfo());
      },
    });
    this.port = await listen(server, this.port || (await freePort()), this.options);
    this.server = server;
  }

  /** Every connection is cut at once. */
  stop(): void {
    this.server?.forceShutdown();
    this.server = undefined;
    this.subscriptions.clear();
    this.log.forgetRecentIds();
  }

  /** On the same port, with the same log and empty caches. */
  async restart(): Promise<void> {
    this.stop();
    await this.start();
  }

  /** Stopped, put back to its first records as from a backup, and started again. */
  async restore(records: number): Promise<void> {
    this.stop();
    this.log.restoreTo(records);
    await this.start();
  }

  cutSubscriptions(cut: Cut): void {
    for (const subscription of [...this.subscriptions]) subscription.cut(cut);
  }

  refuses(metadata: Metadata): ServiceError | undefined {
    if (this.faults.denying) return accessDenied();
    const leader = this.faults.leaderIsNow ?? this.cluster.leader;
    if (!leader) return unavailable();
    if (leader !== this && metadata.get('requires-leader')[0] === 'true')
      return notLeader({ host: '127.0.0.1', port: leader.port });
    if (this.options.login === undefined) return undefined;
    const wanted = `Basic ${Buffer.from(this.options.login).toString('base64')}`;
    return metadata.get('authorization')[0] === wanted ? undefined : unauthenticated();
  }

  private countCalls<Args extends unknown[]>(method: keyof StandIn['calls'], handle: (...call: Args) => void) {
    return (...call: Args): void => {
      this.calls[method]++;
      handle(...call);
    };
  }

  private clusterInfo(): ClusterInfo {
    const { nodes, leader } = this.cluster;
    return new ClusterInfo().setMembersList(nodes.map((node) => node.asMember(node === leader)));
  }

  private asMember(leads: boolean): MemberInfo {
    return new MemberInfo()
      .setInstanceId(this.instanceId)
      .setTimeStamp(String(Date.now()))
      .setState(leads ? MemberInfo.VNodeState.LEADER : MemberInfo.VNodeState.FOLLOWER)
      .setIsAlive(this.server !== undefined)
      .setHttpEndPoint(new EndPoint().setAddress('127.0.0.1').setPort(this.port));
  }
}

/** The same methods, which leave a call unanswered while `isSilent`. */
const silenceWhile = (isSilent: () => boolean, methods: Record<string, UntypedHandleCall>) =>
  Object.fromEntries(
    Object.entries(methods).map(([name, method]) => [
      name,
      (...call: unknown[]): void => {
        if (!isSilent()) Reflect.apply(method, undefined, call);
      },
    ]),
  );

function listen(server: Server, port: number, { tls }: StandInOptions): Promise<number> {
  const credentials = tls
    ? ServerCredentials.createSsl(null, [{ cert_chain: tls.certificate, private_key: tls.key }])
    : ServerCredentials.createInsecure();
  return new Promise((resolve, reject) => {
    server.bindAsync(`127.0.0.1:${port}`, credentials, (error, bound) => (error ? reject(error) : resolve(bound)));
  });
}

function supportedMethods(version: string): SupportedMethods {
  const method = (name: string, features: string[]): SupportedMethod =>
    new SupportedMethod()
      .setServiceName('event_store.client.streams.streams')
      .setMethodName(name)
      .setFeaturesList(features);
  const methods = [
    method('append', []),
    method('batchappend', ['deadline_duration']),
    method('read', ['position', 'events']),
  ];
  return new SupportedMethods().setEventStoreServerVersion(version).setMethodsList(methods);
}

const started: StandIn[] = [];

// A test that fails may leave its stand-in running, and Jest would wait for it for ever.
if (typeof afterAll === 'function') afterAll(() => started.forEach((standIn) => standIn.stop()));

/** A stand-in that listens on a free port. */
export async function startStandIn(options: StandInOptions = {}): Promise<StandIn> {
  const standIn = new StandIn(options);
  started.push(standIn);
  await standIn.start();
  return standIn;
}

/** Three nodes of one log, of which the first leads, and the address that names them all. */
export async function startCluster() {
  const first = await startStandIn();
  const nodes = [first, await startStandIn({ log: first.log }), await startStandIn({ log: first.log })] as const;
  const url = `esdb://${nodes.map(({ port }) => `127.0.0.1:${port}`).join(',')}?tls=false`;
  const stop = (): void => nodes.forEach((node) => node.stop());
  const cluster = { nodes, leader: first as Cluster['leader'], url, log: first.log, stop };
  for (const node of nodes) node.cluster = cluster;
  return cluster;
}
