import { mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { SharedFolder } from './shared-folder';

it('A shared folder has no part of a file that could not be stored', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'jointly-shared-'));
  mkdirSync(join(directory, 'taken'));
  await expect(new SharedFolder(directory).write('taken', Buffer.from('paper'))).rejects.toThrow();
  expect(readdirSync(directory)).toEqual(['taken']);
  rmSync(directory, { recursive: true });
});
