import { mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { SharedFolder } from './shared-folder';

it('SharedFolder leaves no temporary file behind if a write fails', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'jointly-shared-'));
  mkdirSync(join(directory, 'taken'));
  await expect(new SharedFolder(directory).write('taken', Buffer.from('paper'))).rejects.toThrow();
  expect(readdirSync(directory)).toEqual(['taken']);
  rmSync(directory, { recursive: true });
});
