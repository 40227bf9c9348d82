import {
  createReadStream,
  existsSync,
  mkdirSync,
  readdirSync,
  renameSync,
  rmSync,
  statfsSync,
  statSync,
} from 'node:fs';
import { rm, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { syncDirectory } from '@jointly/event-store';
import type { Bytes } from '../archive';
import { diskFull, writingTo } from '../failure';
import type { Place, StoredFile } from './place';

const draftEnding = '.partial';

/** A backup leaves this much room on the disk of the data directory, so that the server can go on. */
const reservedBytes = 32 * 1_048_576;

/** @throws BackupFailed if writing so many bytes would take the server's last room on the disk of `folder` */
export function requireRoom(folder: string, bytes: number): void {
  const { bavail, bsize } = statfsSync(folder);
  if (bavail * bsize < bytes + reservedBytes) throw diskFull(folder);
}

/** Backups in a folder. Each is written as a draft, and renamed when it is whole. */
export class BackupFolder implements Place {
  /** The absolute path of the folder, with a slash at its end. Messages show it too. */
  readonly shown: string;

  /** @param dataDir the server's data directory, which may be on the same disk */
  constructor(
    path: string,
    private readonly dataDir?: string,
  ) {
    this.shown = join(resolve(path), '/');
  }

  async list(): Promise<StoredFile[]> {
    const names = existsSync(this.shown) ? readdirSync(this.shown) : [];
    return names.flatMap((name) => {
      const file = statSync(this.shown + name, { throwIfNoEntry: false });
      return file?.isFile() ? [{ name, size: file.size }] : [];
    });
  }

  async *read(name: string): Bytes {
    yield* createReadStream(this.shown + name);
  }

  write(name: string, bytes: Bytes): Promise<number> {
    const path = this.shown + name;
    return writingTo(this.shown, async () => {
      mkdirSync(this.shown, { recursive: true });
      try {
        await writeFile(path + draftEnding, this.leavingRoom(bytes), { flush: true });
        renameSync(path + draftEnding, path);
      } finally {
        rmSync(path + draftEnding, { force: true });
      }
      syncDirectory(this.shown);
      return statSync(path).size;
    });
  }

  remove(name: string): Promise<void> {
    return rm(this.shown + name, { force: true });
  }

  async removeDrafts(isOwn: (name: string) => boolean): Promise<void> {
    for (const { name } of await this.list())
      if (name.endsWith(draftEnding) && isOwn(name.slice(0, -draftEnding.length))) await this.remove(name);
  }

  /** Passes the bytes on, and fails before they would fill the disk that the server writes to. */
  private async *leavingRoom(bytes: Bytes): Bytes {
    const sharesDisk = this.dataDir !== undefined && statSync(this.dataDir).dev === statSync(this.shown).dev;
    for await (const chunk of bytes) {
      if (sharesDisk) requireRoom(this.shown, chunk.length);
      yield chunk;
    }
  }
}
