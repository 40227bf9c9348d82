import { setTimeout as sleep } from 'node:timers/promises';
import { status } from '@grpc/grpc-js';
import { ReadReq } from '@eventstore/db-client/generated/streams_pb';
import { accessDenied, grpcError, notLeader, unauthenticated, unavailable } from './faults';
import type { LogRecord } from './log';
import { eventResponse, nameOf, notFoundResponse, streamDeleted } from './messages';
import type { Node, ReadCall } from './node';
import { Subscription } from './subscription';

/** What a read of $all ends with where no event begins at its position. */
const invalidPosition = { '23.10.6': 'Error', '24.10.0': 'InvalidPosition' };

/** Handles the gRPC call `Read`. It reads one stream or $all in either direction, or begins a subscription. */
export function handleRead(node: Node) {
  return (call: ReadCall): void => {
    call.on('error', () => undefined);
    const refused = node.refuses(call.metadata);
    if (refused) return fail(call, refused);
    try {
      if (call.request.getOptions()!.hasSubscription()) new Subscription(node, call).start();
      else read(node, call).catch((error: Error) => fail(call, error));
    } catch (error) {
      fail(call, error as Error);
    }
  };
}

const fail = (call: ReadCall, error: Error): void => void call.emit('error', error);

async function read(node: Node, call: ReadCall): Promise<void> {
  const options = call.request.getOptions()!;
  const fault = node.faults.nextRead();
  if (fault === 'stall') return;
  if (fault === 'refuse') throw unavailable();
  if (fault === 'deny') throw unauthenticated();
  if (fault === 'not leader, unexplained') throw notLeader();
  if (options.hasAll() && node.faults.missingRight === 'read $all') throw accessDenied();
  const backwards = options.getReadDirection() === ReadReq.Options.ReadDirection.BACKWARDS;
  const count = Number(options.getCount());
  const records = options.hasAll() ? readAll(node, options, backwards, count) : readStream(node, options, backwards);
  if (!records) {
    call.write(notFoundResponse(nameOf(options.getStream()!.getStreamIdentifier())));
    call.end();
    return;
  }
  const page = records.slice(0, fault === 'cut half way' ? Math.floor(records.length / 2) : count);
  const { eventDelay, cutReadsAfter } = node.faults;
  for (const record of page.slice(0, cutReadsAfter)) {
    if (eventDelay > 0) await sleep(eventDelay);
    call.write(eventResponse(record, options.hasAll()));
  }
  if (fault === 'cut half way' || page.length > cutReadsAfter) throw unavailable();
  setTimeout(() => call.end(), node.faults.readDelay ?? node.faults.delay);
}

function readStream(node: Node, options: ReadReq.Options, backwards: boolean): readonly LogRecord[] | undefined {
  const from = options.getStream()!;
  const name = nameOf(from.getStreamIdentifier());
  if (node.log.tombstones.has(name)) throw streamDeleted(name);
  const records = node.log.streams.get(name);
  if (!records) return undefined;
  const firstVisible = node.log.truncatedBefore(name);
  if (from.hasStart()) return backwards ? records.slice(firstVisible, firstVisible + 1) : records.slice(firstVisible);
  if (from.hasEnd()) return backwards ? records.slice(firstVisible).toReversed() : [];
  const revision = Number(from.getRevision());
  return backwards
    ? records.slice(firstVisible, revision + 1).toReversed()
    : records.slice(Math.max(revision, firstVisible));
}

/** Forwards a position is included, backwards it is not. Only a page is copied, since a log may be long. */
function readAll(node: Node, options: ReadReq.Options, backwards: boolean, count: number): readonly LogRecord[] {
  const from = options.getAll()!;
  const { records } = node.log;
  const before = (end: number): LogRecord[] => records.slice(Math.max(0, end - count), end).toReversed();
  const onwards = (start: number): LogRecord[] => records.slice(start, start + count);
  if (from.hasStart()) return backwards ? [] : onwards(0);
  if (from.hasEnd()) return backwards ? before(records.length) : [];
  const position = BigInt(from.getPosition()!.getCommitPosition());
  const index = node.log.indexAfter(position);
  const isThere = records[index - 1]?.position === position;
  const isPastEnd = position > (records.at(-1)?.position ?? 0n);
  if (isPastEnd) return backwards ? before(records.length) : [];
  if (!isThere) throw grpcError(status.UNKNOWN, `Unexpected ReadAllResult: ${invalidPosition[node.version]}`);
  return backwards ? before(index - 1) : onwards(index - 1);
}
