import { EventEmitter } from 'node:events';

/** An event as a client proposes it. */
export interface Proposed {
  readonly id: string;
  readonly type: string;
  readonly contentType: string;
  readonly data: Uint8Array;
  readonly metadata: Uint8Array;
}

export interface LogRecord extends Proposed {
  readonly stream: string;
  readonly revision: number;
  /** Commit and prepare position alike, as the server has it for events that belong to no explicit transaction. */
  readonly position: bigint;
  /** 100 ns since the Unix epoch. */
  readonly created: bigint;
}

export type Expected = number | 'no_stream' | 'any' | 'stream_exists';

export type Outcome =
  /** `revision` is absent where an empty append meets a stream that does not exist. */
  | { readonly is: 'success'; readonly revision: number | undefined; readonly position: bigint | undefined }
  | { readonly is: 'wrong version'; readonly current: number | undefined }
  | { readonly is: 'deleted' }
  | { readonly is: 'too large' };

/** The limit for an append's data. Servers before 24.10.4 and 25.0 don't count metadata and types. */
export const maxAppendSize = 1024 * 1024;

/** The events of the stand-in for EventStoreDB, and its rules for appends. They survive a restart, but caches don't. */
export class StandInLog {
  readonly records: LogRecord[] = [];
  readonly streams = new Map<string, LogRecord[]>();
  readonly tombstones = new Set<string>();
  /** Emits `appended` after each write. */
  readonly changes = new EventEmitter().setMaxListeners(0);
  /** What makes `any` idempotent, and only for as long as the server runs. */
  private recentIds = new Map<string, LogRecord>();
  private end = 1_024n;

  constructor() {
    // A new database is not empty: the server writes streams of its own first.
    this.write('$settings', [systemEvent('$update')]);
    this.write('$users', [systemEvent('$User'), systemEvent('$User')]);
  }

  append(stream: string, expected: Expected, events: readonly Proposed[]): Outcome {
    if (this.tombstones.has(stream)) return { is: 'deleted' };
    if (events.reduce((sum, { data }) => sum + data.length, 0) > maxAppendSize) return { is: 'too large' };
    const records = this.streams.get(stream) ?? [];
    const current = records.at(-1)?.revision;
    if (events.length === 0) return { is: 'success', revision: current, position: undefined };
    if (expected === 'any' || expected === 'stream_exists') return this.appendLoosely(stream, expected, events);
    const expectedRevision = expected === 'no_stream' ? -1 : expected;
    if (expectedRevision === (current ?? -1)) return this.write(stream, events); // ids are not looked at
    return this.earlierWrite(records, expectedRevision, events) ?? { is: 'wrong version', current };
  }

  /** The server was stopped and started: what was only in memory is gone. */
  forgetRecentIds(): void {
    this.recentIds = new Map();
  }

  /** A system event, such as statistics, that no client of ours asked for. */
  writeSystemEvent(stream = '$stats-127.0.0.1:2113', type = '$statsCollected', data = {}): void {
    this.write(stream, [systemEvent(type, data)]);
  }

  /** Writes many system events, as a server collects them if it runs for long. */
  writeSystemEvents(count: number): void {
    this.write('$stats-127.0.0.1:2113', Array<Proposed>(count).fill(systemEvent('$statsCollected')));
  }

  /** Keeps only the first records, like a restore from a backup. New events reuse the positions of the lost ones. */
  restoreTo(count: number): void {
    this.end = this.records[count]?.position ?? this.end;
    for (const { stream } of this.records.splice(count)) this.streams.get(stream)!.pop();
    for (const [stream, records] of this.streams) if (records.length === 0) this.streams.delete(stream);
  }

  /** The first visible revision of a stream, by the "truncate before" (`$tb`) of its metadata as of a position. */
  truncatedBefore(stream: string, asOf = this.end): number {
    const metadata = this.streams.get(`$$${stream}`)?.findLast(({ position }) => position < asOf);
    return metadata ? ((JSON.parse(Buffer.from(metadata.data).toString()) as { $tb?: number }).$tb ?? 0) : 0;
  }

  /** Deletes for good what streams' metadata hid before a position. */
  scavenge(asOf = this.end): void {
    const isKept = ({ stream, revision }: LogRecord): boolean => revision >= this.truncatedBefore(stream, asOf);
    this.records.splice(0, Infinity, ...this.records.filter(isKept));
    for (const records of this.streams.values())
      for (const [at, record] of records.entries()) if (!isKept(record)) records[at] = { ...record, data: Buffer.of() };
  }

  /** As if nothing had ever been written to a stream. */
  forget(stream: string): void {
    this.streams.delete(stream);
    this.records.splice(0, Infinity, ...this.records.filter((record) => record.stream !== stream));
  }

  /** The index of the first record behind a position. */
  indexAfter(position: bigint): number {
    let low = 0;
    let high = this.records.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.records[middle]!.position <= position) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** Appends without an expected revision. Only the ids in the cache show that it is a repeat. */
  private appendLoosely(stream: string, expected: Expected, events: readonly Proposed[]): Outcome {
    const current = this.streams.get(stream)?.at(-1)?.revision;
    if (expected === 'stream_exists' && current === undefined) return { is: 'wrong version', current };
    const earlierRecords = events
      .map(({ id }) => this.recentIds.get(id))
      .map((at) => (at?.stream === stream ? at : undefined));
    if (!earlierRecords[0]) return this.write(stream, events);
    if (earlierRecords.includes(undefined)) return { is: 'wrong version', current };
    const last = earlierRecords.at(-1)!;
    return { is: 'success', revision: last.revision, position: last.position };
  }

  /** Recognises a repeated append: the events after the expected revision have the same ids in the same order. */
  private earlierWrite(records: readonly LogRecord[], at: number, events: readonly Proposed[]): Outcome | undefined {
    const stored = records.slice(at + 1, at + 1 + events.length);
    if (stored.length < events.length || events.some(({ id }, index) => stored[index]!.id !== id)) return undefined;
    const last = stored.at(-1)!;
    return { is: 'success', revision: last.revision, position: last.position };
  }

  private write(stream: string, events: readonly Proposed[]): Outcome {
    const records = this.streams.get(stream) ?? [];
    this.streams.set(stream, records);
    for (const event of events) {
      const created = BigInt(Date.now()) * 10_000n;
      const id = event.id.toLowerCase();
      const record = { ...event, id, stream, revision: records.length, position: this.end, created };
      // Positions are places in a file: they grow by what was written.
      this.end += BigInt(96 + stream.length + event.type.length + event.data.length + event.metadata.length);
      records.push(record);
      this.records.push(record);
      if (!this.recentIds.has(id)) this.recentIds.set(id, record);
    }
    this.changes.emit('appended');
    const last = records.at(-1)!;
    return { is: 'success', revision: last.revision, position: last.position };
  }
}

function systemEvent(type: string, content = {}): Proposed {
  const data = Buffer.from(JSON.stringify(content));
  return { id: crypto.randomUUID(), type, contentType: 'application/json', data, metadata: new Uint8Array() };
}
