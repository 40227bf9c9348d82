import { spawn, type ChildProcess } from 'node:child_process';
import { createSecretKey } from 'node:crypto';
import { once } from 'node:events';
import { copyFileSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { SealedFiles } from './sealed-files';
import { SharedFolder } from './shared-folder';

const built = resolve(__dirname, '../../../../dist/libs/privacy/src');

describe('An encrypted file', () => {
  const parent = mkdtempSync(join(tmpdir(), 'jointly-sealed-'));
  const directory = join(parent, 'bids');
  afterAll(() => rmSync(parent, { recursive: true }));
  const files = new SealedFiles<{ price?: string }>(new SharedFolder(directory), createSecretKey(Buffer.alloc(32, 7)));
  const read = (name: string): Buffer => readFileSync(join(directory, name));

  it('gets new bytes of the same length at each access, so that nobody can tell whether its content changed', async () => {
    await expect(files.touch('one')).rejects.toThrow('is lost');
    await files.make('one');
    const before = read('one');
    await files.touch('one');
    const looked = read('one');
    await files.touch('one');
    expect(read('one').equals(looked)).toBe(false);
    await files.change('one', () => ({ price: '590' }));
    expect(looked.equals(before)).toBe(false);
    expect([before.length, looked.length]).toEqual([statSync(join(directory, 'one')).size, before.length]);
    expect(await files.open('one')).toEqual({ price: '590' });
    expect(read('one').includes('"price"')).toBe(false);
    expect(readdirSync(directory)).toEqual(['one']);
  });

  it('is not emptied by creating it again, nor brought back by changing it after its removal', async () => {
    await files.make('one');
    expect(await files.open('one')).toEqual({ price: '590' });
    await files.make('lost');
    await files.remove('lost');
    expect(await files.has('lost')).toBe(false);
    await expect(files.change('lost')).rejects.toThrow('The sealed file lost is lost.');
  });

  it('does not block the event loop when ten such files are written at once', async () => {
    const names = Array.from({ length: 10 }, (_, n) => `many${n}`);
    const { result, turns } = await besides(async () => {
      await Promise.all(names.map((name) => files.make(name)));
      return Promise.all(names.map((name) => files.open(name)));
    });
    expect(result).toHaveLength(10);
    expect(turns).toBeGreaterThan(10);
    await Promise.all(names.map((name) => files.remove(name)));
  });

  /** Starts a process that has the files, and can wait without letting anything else run. */
  const start = (program: string): ChildProcess =>
    spawn(process.execPath, [
      '-e',
      `const { createSecretKey } = require('node:crypto');
      const { SealedFiles, SharedFolder } = require(${JSON.stringify(built)});
      const files = new SealedFiles(new SharedFolder(${JSON.stringify(directory)}), createSecretKey(Buffer.alloc(32, 7)));
      const wait = (ms) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
      (async () => { ${program} })();`,
    ]);

  it('is changed by one process at a time, and a killed process releases its lock', async () => {
    await files.make('shared');
    const killed = start(`await files.change('shared', () => { console.log('in'); wait(60_000); });`);
    await once(killed.stdout!, 'data');
    const others = [1, 2, 3].map(() =>
      start(`for (let n = 0; n < 3; n++)
        await files.change('shared', (all) => ({ ...all, [process.pid + '.' + n]: 'x' }));`),
    );
    const ended = Promise.all(others.map((child) => once(child, 'exit')));
    const { turns } = await besides(
      () => files.change('shared', (content) => ({ ...content, price: '590' })),
      (turn) => turn === 20 && killed.kill('SIGKILL'),
    );
    expect(turns).toBeGreaterThanOrEqual(20);
    await ended;
    expect(Object.keys(await files.open('shared'))).toHaveLength(10);
    await files.remove('shared');
  });

  it('throws on a change if the content is too large or the file was copied to another name', async () => {
    await expect(files.change('one', () => ({ price: 'x'.repeat(8_000_000) }))).rejects.toThrow(/out of range/);
    expect(await files.open('one')).toEqual({ price: '590' });
    copyFileSync(join(directory, 'one'), join(directory, 'two'));
    await expect(files.change('two')).rejects.toThrow();
  });
});

/** Counts how often a timer could run while something was done. `onTurn` is called each time. */
async function besides<Result>(
  work: () => Promise<Result>,
  onTurn: (turn: number) => unknown = () => undefined,
): Promise<{ result: Result; turns: number }> {
  let turns = 0;
  const timer = setInterval(() => onTurn(++turns), 1);
  try {
    const result = await work();
    return { result, turns };
  } finally {
    clearInterval(timer);
  }
}
