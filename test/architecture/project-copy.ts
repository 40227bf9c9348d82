// Tests that build or generate files work in a copy of the project, since other tests are using dist/.
import { cpSync, readdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { freshDirectory } from '../support/harness/spawned-server';
import { root } from './tree';

/** Copies the files at the top and the given folders. The copy links to the folders that it only reads. */
export function copyProject(copiedFolders: readonly string[], linkedFolders: readonly string[] = []): string {
  const folder = freshDirectory();
  // In a worktree, .git is a file. With it, git would work on the real repository from within the copy.
  const files = readdirSync(root, { withFileTypes: true }).flatMap((entry) =>
    entry.isFile() && entry.name !== '.git' ? entry.name : [],
  );
  for (const name of [...files, ...copiedFolders]) cpSync(join(root, name), join(folder, name), { recursive: true });
  for (const name of ['node_modules', 'scripts', ...linkedFolders]) symlinkSync(join(root, name), join(folder, name));
  return folder;
}

/** Each call of `next` waits until a server says in this output where it listens. */
export function readAddresses(output: Readable) {
  const lines = createInterface({ input: output })[Symbol.asyncIterator]();
  async function next(): Promise<string> {
    const others: string[] = [];
    for (let line = await lines.next(); !line.done; line = await lines.next()) {
      if (line.value.startsWith('{"listening":')) return JSON.parse(line.value).listening;
      others.push(line.value);
    }
    throw new Error(`The server did not start:\n${others.join('\n')}`);
  }
  return { next };
}
