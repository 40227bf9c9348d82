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

// "First data" lets a new server start without reading a long log from the beginning. A running server uploads a copy
// of its databases to the folder or bucket that all servers share, compressed and encrypted. A new server downloads it.
// `wrap` encrypts bytes together with a label, and `unwrap` decrypts them only if it is given the same label.

const logCopy = join('log-copy', 'log.db');

/**
 * The databases in a data directory that are computed from the log. The log's copy is uploaded last and put in place
 * first, so that no other database is ever ahead of it. A read model's file name contains its version, so a server
 * never takes the file of another version.
 */
const databases = [
  'snapshots.db',
  'processes.db',
  ...readModels.map((readModel) => projectionPath('read', readModel)),
  logCopy,
];

/** The bytes of a database that are compressed and encrypted at once. */
const partBytes = 16 * 1_048_576;
/** A log below this size in bytes is not shared, since a new server reads it within seconds. */
const smallestLogBytes = 32 * 1_048_576;
/** A new copy is made when the log has grown by this factor. So the total work stays proportional to the log's size. */
const growthFactor = 1.1;
/** Once a server has begun to write a copy, no server begins another for this long. */
const turnMs = 3_600_000;

/** The table of contents of the shared copy. It is written after all parts, so that it never names a missing part. */
interface Contents {
  /** The log's last event after the upload. A log that holds this event also holds all events in the copy. */
  readonly last: readonly [logId: string, restoreEpoch: number, position: string, eventId: string | undefined];
  readonly logBytes: number;
  /** The folder with the copy's parts. The next copy is written to the other folder, so this copy stays usable. */
  readonly folder: 'a' | 'b';
  /** Differs for each copy, so that parts of two copies are never mixed. */
  readonly id: string;
  /** The number of parts of each database. */
  readonly parts: Readonly<Record<string, number>>;
}

/**
 * Uploads this server's databases with `share`, and downloads those of another server with `take`.
 */
export class FirstData {
  private readonly draftFolder: string;

  constructor(
    private readonly files: SharedFiles,
    private readonly key: Keys['secrets']['firstData'],
    private readonly directory: string,
    /** The size in bytes from which on a log is shared. */
    private readonly minLogBytes = smallestLogBytes,
  ) {
    this.draftFolder = join(directory, 'first-data.draft');
  }

  /**
   * Downloads the shared databases into a data directory that has no copy of the log yet.
   * @returns whether it did; false also if nothing was shared, or if the shared copy does not match the log
   */
  async take(log: Pick<EventFeed, 'identity' | 'eventAt'>): Promise<boolean> {
    if (existsSync(join(this.directory, logCopy))) return false;
    const contents = await this.readContents();
    if (!contents) return false;
    const [logId, restoreEpoch, position, eventId] = contents.last;
    const isOfThisLog = logId === log.identity.logId && restoreEpoch === log.identity.restoreEpoch;
    if (!isOfThisLog) return false;
    const logHasLastEvent = (await log.eventAt(BigInt(position))) === eventId;
    if (!logHasLastEvent) return false;
    const sharedDatabases = databases.filter((name) => name in contents.parts);
    await this.withDraft(async () => {
      await Promise.all(sharedDatabases.map((name) => this.download(name, contents)));
      for (const name of sharedDatabases.toReversed()) this.putInPlace(name);
    });
    return true;
  }

  /** Shares this server's data if the log has grown enough and no other server is doing it. @returns whether it did */
  async share(signal: AbortSignal): Promise<boolean> {
    const previousContents = await this.readContents();
    const logBytes = statSync(join(this.directory, logCopy)).size;
    const [logId, restoreEpoch] = await this.lastEvent();
    const [sharedLogId, sharedEpoch] = previousContents?.last ?? [];
    const isOfThisLog = previousContents !== undefined && sharedLogId === logId && sharedEpoch === restoreEpoch;
    const neededBytes = isOfThisLog
      ? Math.max(this.minLogBytes, previousContents.logBytes * growthFactor)
      : this.minLogBytes;
    if (logBytes < neededBytes) return false;
    const hasTurn = await this.claimTurn();
    if (!hasTurn) return false;

    const unusedFolder = previousContents?.folder === 'a' ? 'b' : 'a';
    const place: Place = { folder: unusedFolder, id: randomUUID() };
    const parts: Record<string, number> = {};
    await this.withDraft(async () => {
      for (const name of databases) parts[name] = await this.upload(name, place, signal);
    });
    const contents: Contents = { ...place, last: await this.lastEvent(), logBytes, parts };
    const sealedContents = wrap(this.key, Buffer.from(JSON.stringify(contents)), 'contents');
    await this.files.write('contents', sealedContents);
    return true;
  }

  /** Reads the table of contents. It is undefined if there is none, or if it was encrypted with another log's key. */
  private async readContents(): Promise<Contents | undefined> {
    const sealedContents = await this.files.read('contents');
    if (!sealedContents) return undefined;
    try {
      const json = unwrap(this.key, sealedContents, 'contents').toString();
      return JSON.parse(json) as Contents;
    } catch {
      return undefined;
    }
  }

  /**
   * Claims the right to upload, by writing the present time to the shared file `turn`.
   * @returns false if the file holds a recent time, which means that a server has claimed the right already
   */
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
    // Without the option `end`, Node.js would allocate two buffers of `partBytes` even for a small file.
    const end = statSync(this.draftOf(name)).size;
    for await (const bytes of createReadStream(this.draftOf(name), { highWaterMark: partBytes, end })) {
      signal.throwIfAborted();
      const compressedBytes = await promisify(gzip)(bytes as Buffer, { level: constants.Z_BEST_SPEED });
      const sealedPart = wrap(this.key, compressedBytes, `${id}/${name}/${part}`);
      await this.files.write(`${folder}/${name}/${part}`, sealedPart);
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
      const compressedBytes = unwrap(this.key, sealedPart, `${id}/${name}/${part}`);
      const bytes = await promisify(gunzip)(compressedBytes);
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
    return join(this.draftFolder, name.replace(/[\\/]/g, '.'));
  }

  /** Runs `work` with an empty folder for temporary files, and deletes the folder afterwards. */
  private async withDraft(work: () => Promise<void>): Promise<void> {
    rmSync(this.draftFolder, { recursive: true, force: true });
    mkdirSync(this.draftFolder, { recursive: true, mode: 0o700 });
    await work().finally(() => rmSync(this.draftFolder, { recursive: true, force: true }));
  }
}

/** Where a copy is written, and the id that labels its parts. */
type Place = Pick<Contents, 'folder' | 'id'>;
