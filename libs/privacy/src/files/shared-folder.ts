import { randomUUID } from 'node:crypto';
import { existsSync, mkdirSync } from 'node:fs';
import { mkdir, open, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { Turns } from './file-lock';

/** Files that all servers of an installation share. */
export interface SharedFiles {
  /** Whether a file's earlier contents are kept, so that each write takes up more room. */
  readonly keepsVersions?: boolean;
  /** Returns undefined if there is no such file. */
  read(name: string): Promise<Buffer | undefined>;
  has(name: string): Promise<boolean>;
  /** Resolves once the file is stored. */
  write(name: string, bytes: Buffer): Promise<void>;
  /**
   * Changes a file, one server after the other.
   * @param change gets undefined if there is no such file; it is called again if another server was faster
   */
  change(name: string, change: (before: Buffer | undefined) => Buffer): Promise<void>;
  remove(name: string): Promise<void>;
}

/** Shared files in a folder, which may be on a network disk with file locks. */
export class SharedFolder implements SharedFiles {
  private turns: Turns | undefined;

  constructor(private readonly directory: string) {
    mkdirSync(directory, { recursive: true, mode: 0o700 });
  }

  async read(name: string): Promise<Buffer | undefined> {
    try {
      return await readFile(this.pathOf(name));
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
      throw error;
    }
  }

  has(name: string): Promise<boolean> {
    return Promise.resolve(existsSync(this.pathOf(name)));
  }

  write(name: string, bytes: Buffer): Promise<void> {
    // Several writes may run at once, so each needs a draft of its own.
    return this.replace(name, bytes, `${randomUUID()}.new`);
  }

  change(name: string, change: (before: Buffer | undefined) => Buffer): Promise<void> {
    return this.inTurn(async () => this.replace(name, change(await this.read(name)), 'new'));
  }

  remove(name: string): Promise<void> {
    return this.inTurn(() => rm(this.pathOf(name), { force: true, recursive: true }));
  }

  private inTurn(work: () => Promise<void>): Promise<void> {
    this.turns ??= new Turns(`${this.directory}.lock`);
    return this.turns.take(work);
  }

  /** Writes a draft and renames it to the file's name. So the file is either complete and on disk, or as it was. */
  private async replace(name: string, bytes: Buffer, draftName: string): Promise<void> {
    const path = this.pathOf(name);
    const draft = `${path}.${draftName}`;
    await mkdir(dirname(path), { recursive: true, mode: 0o700 });
    try {
      await writeFile(draft, bytes, { mode: 0o600, flush: true });
      await rename(draft, path);
    } catch (error) {
      // On a full disk, the draft would take up the room that is left.
      await rm(draft, { force: true });
      throw error;
    }
    // Windows can't sync a directory, and refuses the attempt.
    if (process.platform === 'win32') return;
    const directory = await open(dirname(path));
    await directory.sync().finally(() => directory.close());
  }

  private pathOf(name: string): string {
    return join(this.directory, name);
  }
}
