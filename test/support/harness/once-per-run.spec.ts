import { readFileSync, writeFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { copyOfOncePerRun, oncePerRun } from './once-per-run';

it('A folder is filled once, and each caller gets the result and a copy of its own', async () => {
  const fill = jest.fn((folder: string) => writeFile(join(folder, 'note'), 'made').then(() => 7));
  const [first, second] = await Promise.all([copyOfOncePerRun('note', fill), copyOfOncePerRun('note', fill)]);
  writeFileSync(join(first.folder, 'note'), 'changed');
  expect(readFileSync(join(second.folder, 'note'), 'utf8')).toBe('made');
  expect([first.result, second.result]).toEqual([7, 7]);
  expect(fill).toHaveBeenCalledTimes(1);
});

it('Every caller learns why a folder could not be filled', async () => {
  await expect(oncePerRun('broken', () => Promise.reject(new Error('No room.')))).rejects.toThrow('No room.');
  await expect(oncePerRun('broken', async () => 7)).rejects.toThrow('No room.');
});
