// Collects what goes into a backup: the log, the keys, the sealed bids, the papers and the files for signing in. The
// server may be writing meanwhile, so they are read in an order that keeps them consistent with each other.
import { hash } from 'node:crypto';
import { createReadStream, statSync } from 'node:fs';
import { join } from 'node:path';
import { backUpLog } from '@jointly/event-store';
import { openKeys } from '@jointly/privacy';
import type { Entry } from './archive';
import { copyKeysAround } from './copy-keys';
import { findLostPapers, isPaper, stateOfPaper, type LostPaper, type PaperState } from './lost-papers';
import { backupFormat, manifestName, type Manifest } from './manifest';
import { requireRoom } from './places/folder';
import type { InstallationPlaces } from './settings';
import { storedFiles, type SharedKind, type StoredFiles } from './stored-files';

type ManifestHeader = Omit<Manifest, 'format' | 'events' | 'papers' | 'bids'>;

const toEntry = (name: string, bytes: Buffer): Entry => ({ name, size: bytes.length, content: [bytes] });

/** Reads the files of an installation as the entries of an archive. The manifest comes last. */
export class Contents {
  /** The manifest and the lost papers are complete once all entries were read. */
  manifest: Manifest;
  lostPapers: LostPaper[] = [];
  private readonly shared: StoredFiles;
  private readonly papers = new Map<string, PaperState>();
  private readonly hashesOfBids = new Map<string, string>();

  /** @param work an empty folder for the copies of the two databases */
  constructor(
    private readonly places: InstallationPlaces,
    private readonly work: string,
    header: ManifestHeader,
  ) {
    this.shared = storedFiles(places.papersDir ?? places.dataDir);
    this.manifest = { format: backupFormat, ...header, events: 0, papers: 0, bids: 0 };
  }

  async *entries(): AsyncIterable<Entry> {
    // The file of a sealed bid is deleted when the bid is opened, but the copied log may be from before that. New bids
    // may arrive too. So the bids are read both before and after the log is copied.
    yield* this.bids();
    const masterKey = await copyKeysAround(() => this.copyLog(), this.places, join(this.work, 'keys'));
    yield* this.bids();
    for (const name of ['log/log.db', 'keys/keys.db']) {
      const path = join(this.work, name);
      yield { name, size: statSync(path).size, content: createReadStream(path) };
    }
    yield toEntry('keys/master.key', Buffer.from(`${masterKey.toString('base64url')}\n`));
    yield* this.files('auth', storedFiles(this.places.dataDir));
    yield* this.files('sign-in');
    // A paper is stored before the event that names it. So papers are read after the log, and none is missed.
    yield* this.files('evidence');
    const keys = openKeys(join(this.work, 'keys'), masterKey);
    const getPaperState = (name: string): PaperState => this.papers.get(name) ?? 'missing';
    this.lostPapers = await findLostPapers(join(this.work, 'log'), keys, getPaperState).finally(() =>
      keys.store.close(),
    );
    this.manifest = { ...this.manifest, papers: this.papers.size, bids: this.hashesOfBids.size };
    yield toEntry(manifestName, Buffer.from(`${JSON.stringify(this.manifest, null, 2)}\n`));
  }

  private async *files(kind: SharedKind | 'auth', from = this.shared): AsyncIterable<Entry> {
    for await (const name of from.names(kind)) {
      const bytes = await from.read(name);
      if (!bytes) continue;
      if (isPaper(name)) this.papers.set(name, await stateOfPaper(name, [bytes]));
      yield toEntry(name, bytes);
    }
  }

  /**
   * Yields the bids that are new or changed since the last call. On unpacking, a later entry replaces an earlier one.
   */
  private async *bids(): AsyncIterable<Entry> {
    for await (const name of this.shared.names('bids')) {
      const bytes = await this.shared.read(name);
      if (!bytes) continue;
      const digest = hash('sha256', bytes);
      if (this.hashesOfBids.get(name) === digest) continue;
      this.hashesOfBids.set(name, digest);
      yield toEntry(name, bytes);
    }
  }

  private async copyLog(): Promise<void> {
    const directory = join(this.places.dataDir, 'log');
    requireRoom(this.places.dataDir, statSync(join(directory, 'log.db')).size);
    const { events } = await backUpLog({ directory, to: join(this.work, 'log') });
    this.manifest = { ...this.manifest, events };
  }
}
