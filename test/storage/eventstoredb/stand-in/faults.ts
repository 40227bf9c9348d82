import { Metadata, status, type ServiceError } from '@grpc/grpc-js';

/** The ways in which an append can fail. With the first four, nothing is written. With the last three, it is. */
export type AppendFault =
  | 'refuse'
  | 'not leader'
  | 'not leader, unexplained'
  | 'stall'
  | 'drop the answer'
  | 'time out'
  | 'stall after commit';

/** The ways in which a read or the start of a subscription can fail. */
export type ReadFault = 'refuse' | 'stall' | 'cut half way' | 'deny' | 'not leader, unexplained';

/** How running subscriptions end. */
export type Cut = 'unavailable' | 'cancelled' | 'too slow' | 'ended without a word';

/** The faults that a test has switched on in the stand-in. A queued fault is used up by the next call of its kind. */
export class Faults {
  /** Every answer waits so many milliseconds. */
  delay = 0;
  /** The same for reads, if it differs. */
  readDelay: number | undefined;
  /** A read waits so many milliseconds before each event. */
  eventDelay = 0;
  /** A read is cut after so many events. */
  cutReadsAfter = Infinity;
  /** The server's clock is ahead by so many milliseconds. */
  clockAhead = 0;
  /** Events are delivered to subscriptions this many times. */
  deliveries = 1;
  /** Subscriptions are silent: open, confirmed, and nothing comes. */
  silence = false;
  /** Subscriptions withhold so many of the next events that match, as a server with a defect would. */
  withhold = 0;
  /** A subscription that has caught up gets an invalid checkpoint, which lies beyond the end of any log. */
  brokenCheckpoint = false;
  /** The user is denied everything: for some seconds after a node's start, or for ever if rights are missing. */
  denying = false;
  /** The user lacks only this right. */
  missingRight: 'write' | 'read $all' | undefined;
  /** The node's process hangs: its connections stay open, and no call is answered. */
  hanging = false;
  /** Another node was elected: this one refuses what asks for the leader, and names that one. */
  leaderIsNow: { readonly port: number } | undefined;
  private readonly appends: (AppendFault | undefined)[] = [];
  private readonly reads: ReadFault[] = [];
  private readonly subscriptions: ReadFault[] = [];

  /** With undefined, the append succeeds. */
  onAppend(fault: AppendFault | undefined, times = 1): void {
    this.appends.push(...Array<AppendFault | undefined>(times).fill(fault));
  }

  onRead(fault: ReadFault, times = 1): void {
    this.reads.push(...Array<ReadFault>(times).fill(fault));
  }

  onSubscribe(fault: ReadFault, times = 1): void {
    this.subscriptions.push(...Array<ReadFault>(times).fill(fault));
  }

  nextAppend(): AppendFault | undefined {
    return this.appends.shift();
  }

  nextRead(): ReadFault | undefined {
    return this.reads.shift();
  }

  nextSubscription(): ReadFault | undefined {
    return this.subscriptions.shift();
  }

  get pending(): number {
    return this.appends.length + this.reads.length + this.subscriptions.length;
  }
}

/** A gRPC error as the server sends it: a status, and trailers that tell which of its exceptions it was. */
export function grpcError(
  code: status,
  details: string,
  trailers: Readonly<Record<string, string>> = {},
): ServiceError {
  const metadata = new Metadata();
  for (const [key, value] of Object.entries(trailers)) metadata.set(key, value);
  return Object.assign(new Error(details), { code, details, metadata });
}

export const unavailable = (): ServiceError => grpcError(status.UNAVAILABLE, 'Server Is Not Ready');

export const unauthenticated = (): ServiceError => grpcError(status.UNAUTHENTICATED, 'Unauthenticated');

export const accessDenied = (): ServiceError =>
  grpcError(status.PERMISSION_DENIED, 'Access Denied', { exception: 'access-denied' });

export const notLeader = (leader?: { host: string; port: number }): ServiceError =>
  grpcError(status.NOT_FOUND, 'Leader info available', {
    exception: 'not-leader',
    ...(leader && { 'leader-endpoint-host': leader.host, 'leader-endpoint-port': String(leader.port) }),
  });

export const cutError = (cut: Exclude<Cut, 'ended without a word'>): ServiceError =>
  ({
    unavailable: grpcError(status.UNAVAILABLE, 'Connection dropped'),
    cancelled: grpcError(status.CANCELLED, 'Call cancelled by the server'),
    'too slow': grpcError(
      status.ABORTED,
      'Operation timed out: Consumer too slow to handle event while live. Client resubscription required.',
    ),
  })[cut];
