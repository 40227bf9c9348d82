import { createReadStream, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { randomBytes } from 'node:crypto';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { isTransient, verifyLog } from '@jointly/event-store';
import { openKeys, rotateMasterKey, UnusableMasterKey } from '@jointly/privacy';
import { readArchive, type Bytes } from './archive';
import { BackupFailed } from './failure';
import { findLostPapers, isPaper, stateOfPaper, type LostPaper, type PaperState } from './lost-papers';
import { manifestName, readManifest, type Manifest } from './manifest';
import type { FoundBackup } from './places/find';
import { inTemporaryFolder } from './work-folder';

export interface BackupToOpen extends FoundBackup {
  readonly secret: string;
  /** The version of this Jointly. */
  readonly version: string;
}

export interface OpenedBackup {
  readonly manifest: Manifest;
  readonly lostPapers: readonly LostPaper[];
}

/** The folders that are always in the data directory, and always unpacked. Papers and bids can be stored elsewhere. */
export const ownFolders = ['log', 'keys', 'auth'];

/**
 * Reads a whole backup, checks every event and paper, and writes some of its folders to `directory`.
 * @throws BackupFailed, LogDamaged
 */
export async function unpack(backup: BackupToOpen, directory: string, folders: string[]): Promise<OpenedBackup> {
  const papers = new Map<string, PaperState>();
  let manifestText: string | undefined;
  await readArchive(backup.place.read(backup.name), backup.secret, async (name, content) => {
    if (name === manifestName) {
      manifestText = await text(content);
      return;
    }
    const isWritten = folders.some((folder) => name.startsWith(`${folder}/`));
    if (isWritten) await store(join(directory, name), content);
    if (isPaper(name)) {
      // The content can be read only once, so a paper that was written is read back from its file.
      const paper = isWritten ? createReadStream(join(directory, name)) : content;
      papers.set(name, await stateOfPaper(name, paper));
    } else if (!isWritten) await skip(content);
  });
  const manifest = readManifest(manifestText, backup.version);
  const log = join(directory, 'log');
  verifyLog(log);
  const keys = openKeys(join(directory, 'keys'));
  const getPaperState = (name: string): PaperState => papers.get(name) ?? 'missing';
  return { manifest, lostPapers: await findLostPapers(log, keys, getPaperState).finally(() => keys.store.close()) };
}

/** Reads a file to its end and drops it, so that the archive can go on to the next one. */
export async function skip(content: Bytes): Promise<void> {
  for await (const chunk of content) void chunk;
}

export async function store(path: string, content: Bytes): Promise<void> {
  mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
  await writeFile(path, content, { mode: 0o600, flush: true });
}

/** Checks a backup, and changes nothing. Its log and keys are in a temporary folder meanwhile. */
export function verifyBackup(backup: BackupToOpen): Promise<OpenedBackup> {
  // On Debian, /tmp is in memory.
  const temporary = process.platform === 'linux' && !process.env['TMPDIR'] ? '/var/tmp' : tmpdir();
  return inTemporaryFolder(temporary, async (work) => {
    const openedBackup = await unpack(backup, work, ownFolders);
    // This opens every key, as a restore under another master key does.
    adoptMasterKey(join(work, 'keys'), randomBytes(32));
    return openedBackup;
  });
}

/**
 * Encrypts the unpacked keys with the master key from the server's settings, which may have been changed since the
 * backup. The file with the backup's master key is removed.
 */
export function adoptMasterKey(directory: string, masterKey: Buffer): void {
  const file = join(directory, 'master.key');
  const fromBackup = Buffer.from(readFileSync(file, 'utf8').trim(), 'base64url');
  try {
    if (!fromBackup.equals(masterKey)) rotateMasterKey(directory, { from: fromBackup, to: masterKey });
  } catch (error) {
    if (isTransient(error) || error instanceof UnusableMasterKey) throw error;
    throw new BackupFailed(
      'The backup has a damaged key. Use an earlier backup, or restore this one without JOINTLY_MASTER_KEY. What that key encrypted is then unreadable.',
    );
  }
  rmSync(file);
}
