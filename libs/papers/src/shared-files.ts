import { join } from 'node:path';
import type { AssociationId } from '@jointly/kernel';
import { SharedFolder, type Secrets, type SharedFiles } from '@jointly/privacy';
import { Bucket } from './bucket';

export interface PaperSettings {
  readonly papersDir?: string;
  readonly dataDir: string;
}

/**
 * Returns one kind of the files that all servers of an installation share:
 * - `evidence`: uploaded papers.
 * - `bids`: sealed bids.
 * - `sign-in`: how often sign-in codes were guessed, each person's sessions, the requests to join, and the devices that
 *   get notifications.
 * - `first-data`: a copy of what was computed from the log, with which a new server starts.
 */
export type FilesOf = (kind: 'evidence' | 'bids' | 'sign-in' | 'first-data') => SharedFiles;

/** The name of the file of kind `sign-in` that lists a person's sessions. */
export const sessionsFileName = (secrets: Secrets, association: AssociationId, person: string): string =>
  `sessions/${secrets.fingerprint(`sessions of ${association} ${person}`)}`;

/** The name of the file of kind `sign-in` that lists the requests to join an association. */
export const requestsFileName = (secrets: Secrets, association: AssociationId): string =>
  `requests/${secrets.fingerprint(`requests to join ${association}`)}`;

/** The name of the file of kind `sign-in` that lists the devices that get an association's notifications. */
export const pushFileName = (secrets: Secrets, association: AssociationId): string =>
  `push/${secrets.fingerprint(`devices of ${association}`)}`;

/** Whether a place for files is the address of a bucket. Any other is a directory. */
export const isBucket = (place: string): boolean => /^https?:/.test(place);

/**
 * Opens the directory or the bucket that `papersDir` names, or else the data directory.
 * @throws BucketRefused
 */
export async function openSharedFiles({
  papersDir,
  dataDir,
}: PaperSettings): Promise<{ readonly filesOf: FilesOf; readonly bucket?: Bucket }> {
  if (!papersDir || !isBucket(papersDir))
    return { filesOf: (kind) => new SharedFolder(join(papersDir ?? dataDir, kind)) };
  const bucket = Bucket.at(papersDir);
  await bucket.check();
  return { filesOf: (kind) => bucket.folder(kind), bucket };
}
