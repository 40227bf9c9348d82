import { randomUUID } from 'node:crypto';
import { createReadStream, existsSync, mkdirSync, renameSync, rmSync, statSync } from 'node:fs';
import { appendFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { constants, gunzip, gzip } from 'node:zlib';
import { copyDatabase, openSqliteFeed, removeDatabase, type EventFeed } from '@jointly/event-store';
import { orThrow } from '@jointly/kernel';
import { unwrap, wrap, type Keys, type SharedFiles } from '@jointly/privacy';
import { projectionPath } from '@jointly/projections';
import { readModels } from '@jointly/read-models';

const logCopy = join('log-copy', 'log.db');

/**
 * Everything in a data directory that follows from the log. The log is copied last and put in place first, so that
 * nothing is ever ahead of it. The name of a read model has its version, so that another version is not taken for it.
 */
const databases = [
  'snapshots.db',
  'processes.db',
  ...readModels.map((readModel) => projectionPath('read', readModel)),
  logCopy,
];

/** The bytes of a database that are compressed and encrypted at once. */
const partBytes = 16 * 1_048_576;
/** A smaller log is read within seconds. */
const smallestLog = 32 * 1_048_576;
/** How much the log must have grown since the last copy. So the work for all copies grows only as the log does. */
const growth = 1.1;
/** Once a server has begun to write a copy, no server begins another for this long. */
const turnMs = 3_600_000;

/** What was shared. It is written after all parts, so that it never names a missing one. */
interface Contents {
  /** An event that follows everything in the copy. A log that holds it holds all of the copy. */
  readonly last: readonly [logId: string, restoreEpoch: number, position: string, eventId: string | undefined];
  readonly logBytes: number;
  /** The next copy is written to the other folder. */
  readonly folder: 'a' | 'b';
  /** Differs for each copy, so that parts of two copies are never mixed. */
  readonly id: string;
  /** The number of parts of each database. */
  readonly parts: Readonly<Record<string, number>>;
}

/**
 * The data with which a new server starts, so that it need not read a long log from the beginning. It is a copy of what
 * another server made from the log, in the place that all servers share, and encrypted.
 */
export class FirstData {
  private readonly draft: string;

  constructor(
    private readonly files: SharedFiles,
    private readonly key: Keys['secrets']['firstData'],
    private readonly directory: string,
    /** The size in bytes from which on a log is shared. */
    private readonly minLogBytes = smallestLog,
  ) {
    this.draft = join(directory, 'first-data.draft');
  }

  /** Fills a data directory that has no copy of the log yet. @returns whether there was something that fits the log */
  async take(log: Pick<EventFeed, 'identity' | 'eventAt'>): Promise<boolean> {
    if (existsSync(join(this.directory, logCopy))) return false;
    const contents = await this.readContents();
    if (!contents) return false;
    const [logId, restoreEpoch, position, eventId] = contents.last;
    if (logId !== log.identity.logId || restoreEpoch !== log.identity.restoreEpoch) return false;
    if ((await log.eventAt(BigInt(position))) !== eventId) return false;
    const sharedDatabases = databases.filter((name) => name in contents.parts);
    await this.withDraft(async () => {
      await Promise.all(sharedDatabases.map((name) => this.download(name, contents)));
      for (const name of sharedDatabases.toReversed()) this.putInPlace(name);
    });
    return true;
  }

  /** Shares this server's data if the log has grown enough and no other server is doing it. @returns whether it did */
  async share(signal: AbortSignal): Promise<boolean> {
    const before = await this.readContents();
    const logBytes = statSync(join(this.directory, logCopy)).size;
    const [logId, restoreEpoch] = await this.lastEvent();
    const [sharedLogId, sharedEpoch] = before?.last ?? [];
    const isOfThisLog = before !== undefined && sharedLogId === logId && sharedEpoch === restoreEpoch;
    const neededBytes = isOfThisLog ? Math.max(this.minLogBytes, before.logBytes * growth) : this.minLogBytes;
    if (logBytes < neededBytes || !(await this.claimTurn())) return false;
    const place = { folder: before?.folder === 'a' ? 'b' : 'a', id: randomUUID() } as const;
    const parts: Record<string, number> = {};
    await this.withDraft(async () => {
      for (const name of databases) parts[name] = await this.upload(name, place, signal);
    });
    const contents: Contents = { ...place, last: await this.lastEvent(), logBytes, parts };
    await this.files.write('contents', wrap(this.key, Buffer.from(JSON.stringify(contents)), 'contents'));
    return true;
  }

  /** Undefined if nothing was shared, or only for another log, which has another key. */
  private async readContents(): Promise<Contents | undefined> {
    const sealedContents = await this.files.read('contents');
    try {
      return sealedContents && (JSON.parse(unwrap(this.key, sealedContents, 'contents').toString()) as Contents);
    } catch {
      return undefined;
    }
  }

  /** Writes the present time to the file `turn`, unless it holds a recent one. @returns whether it wrote the time */
  private async claimTurn(): Promise<boolean> {
    let isFree = false;
    await this.files.change('turn', (lastClaim) => {
      isFree = !lastClaim || Date.now() - Number(lastClaim.toString()) > turnMs;
      if (lastClaim && !isFree) return lastClaim;
      return Buffer.from(`${Date.now()}`);
    });
    return isFree;
  }

  private async lastEvent(): Promise<Contents['last']> {
    const feed = openSqliteFeed(dirname(join(this.directory, logCopy)));
    try {
      const { logId, restoreEpoch } = feed.identity;
      const position = await feed.head();
      return [logId, restoreEpoch, `${position}`, await feed.eventAt(position)];
    } finally {
      await feed.close();
    }
  }

  /** Uploads a copy of a database in compressed and encrypted parts. @returns the number of parts */
  private async upload(name: string, { folder, id }: Place, signal: AbortSignal): Promise<number> {
    await copyDatabase(join(this.directory, name), this.draftOf(name), () => signal.throwIfAborted());
    let part = 0;
    // Without its end, even a small file is read into two buffers of the full size.
    const end = statSync(this.draftOf(name)).size;
    for await (const bytes of createReadStream(this.draftOf(name), { highWaterMark: partBytes, end })) {
      signal.throwIfAborted();
      const packed = await promisify(gzip)(bytes as Buffer, { level: constants.Z_BEST_SPEED });
      await this.files.write(`${folder}/${name}/${part}`, wrap(this.key, packed, `${id}/${name}/${part}`));
      part++;
    }
    rmSync(this.draftOf(name));
    return part;
  }

  /** @throws Error if a part is missing, damaged, or of another copy */
  private async download(name: string, { folder, id, parts }: Contents): Promise<void> {
    const partCount = orThrow(parts[name], `the number of parts of ${name}`);
    for (let part = 0; part < partCount; part++) {
      const sealedPart = await this.files.read(`${folder}/${name}/${part}`);
      if (!sealedPart) throw new Error(`Part ${part} of ${name} is missing.`);
      const bytes = await promisify(gunzip)(unwrap(this.key, sealedPart, `${id}/${name}/${part}`));
      await appendFile(this.draftOf(name), bytes, { mode: 0o600 });
    }
  }

  private putInPlace(name: string): void {
    const path = join(this.directory, name);
    mkdirSync(dirname(path), { recursive: true });
    removeDatabase(path);
    renameSync(this.draftOf(name), path);
  }

  private draftOf(name: string): string {
    return join(this.draft, name.replace(/[\\/]/g, '.'));
  }

  private async withDraft(work: () => Promise<void>): Promise<void> {
    rmSync(this.draft, { recursive: true, force: true });
    mkdirSync(this.draft, { recursive: true, mode: 0o700 });
    await work().finally(() => rmSync(this.draft, { recursive: true, force: true }));
  }
}

type Place = Pick<Contents, 'folder' | 'id'>;
