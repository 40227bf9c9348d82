import { existsSync, mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { eventually } from '../support/harness/client';
import { freshDirectory } from '../support/harness/spawned-server';
import { afterTest } from '../support/harness/story';
import { spawnDemo, withTemporaryFolder } from './demo-process';

function startDemo(folder = freshDirectory()) {
  const demo = spawnDemo(['--port=0'], withTemporaryFolder(folder));
  afterTest(() => demo.stop());
  const hasFile = async (path: string) => readdirSync(folder).some((name) => existsSync(join(folder, name, path)));
  return { ...demo, folder, waitForFile: (path: string) => eventually(() => hasFile(path), Boolean) };
}

async function readLink(input: Readable): Promise<string> {
  for await (const line of createInterface({ input })) if (line.includes('http://')) return line.trim();
  throw new Error('The demo printed no link.');
}

it.each(['SIGHUP', 'SIGINT', 'SIGTERM'] as const)('A starting demo leaves no data after %s', async (signal) => {
  const demo = startDemo();
  await demo.waitForFile('keys');
  await demo.stop(signal);
  expect(readdirSync(demo.folder)).toEqual([]);
});

it('The demo prints its link while stories play, keeps those closed, and leaves no data if its terminal closes then', async () => {
  const demo = startDemo();
  const page = await readLink(demo.child.stdout);
  for (const path of ['', 'as/coordinator', 'code/operator', 'see/purchase'])
    expect(await (await fetch(page + path)).text()).toMatch(/"refresh".*Chair a company.*still playing/s);
  demo.child.stdout.destroy();
  expect(await demo.stop('SIGHUP')).toEqual([0, null]);
  expect(readdirSync(demo.folder)).toEqual([]);
});

it('A demo whose output is broken stops, and leaves no data', async () => {
  const { child, ended, folder } = startDemo();
  child.stdout.destroy();
  child.stderr.destroy();
  expect(await ended).toEqual([0, null]);
  expect(readdirSync(folder)).toEqual([]);
});

it('The server of a killed demo ends, and the next demo removes its data and nothing else', async () => {
  const { folder, waitForFile, stop } = startDemo();
  await waitForFile('log');
  await stop('SIGKILL');
  const [leftover] = readdirSync(folder);
  const others = [`${leftover}-copy`, `jointly-demo-${process.pid}-in1use`];
  for (const name of others) mkdirSync(join(folder, name));

  const next = startDemo(folder);
  await eventually(async () => !existsSync(join(folder, leftover!)), Boolean);
  await next.stop();
  expect(readdirSync(folder).sort()).toEqual(others.sort());
});
