// Runs the scripts of package.json that people start by hand, and that are too slow for every change.
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { describeInBrowser } from '../console/browser/browser';
import { afterTest } from '../support/harness/story';
import { copyProject, readAddresses } from './project-copy';
import { root } from './tree';

let cwd: string;
beforeAll(() => void (cwd = copyProject(['apps', 'libs', 'test', 'docs'])));
afterAll(() => rmSync(cwd, { recursive: true }));

const env = { PATH: process.env['PATH'], HOME: process.env['HOME'], TMPDIR: process.env['TMPDIR'] };

/** Returns what the command printed. @throws with that output if it fails */
const run = (command: string): Promise<string> =>
  new Promise((resolve, reject) => {
    execFile('sh', ['-c', command], { cwd, env, maxBuffer: 64 << 20 }, (error, stdout, stderr) =>
      error ? reject(new Error(`${command} failed:\n${stdout}${stderr}`)) : resolve(stdout),
    );
  });

const listFiles = (folder: string): string[] =>
  readdirSync(join(cwd, folder), { recursive: true, encoding: 'utf8' })
    .map((file) => join(folder, file))
    .filter((file) => statSync(join(cwd, file)).isFile());

test('Nest’s own command builds the product', async () => {
  await run('node node_modules/@nestjs/cli/bin/nest.js build');
  expect(await run('node dist/apps/cli/src/main.js --version')).toMatch(/^\d+\.\d+\.\d+/);
});

test('The generated files are written again just as they are', async () => {
  await run('npm run generated');
  const files = ['schema.graphql', ...['apps', 'libs', 'docs', 'test/storage'].flatMap(listFiles)];
  const isSame = (file: string) => readFileSync(join(cwd, file)).equals(readFileSync(join(root, file)));
  expect(files.filter((file) => !isSame(file))).toEqual([]);
});

test('Every bench finishes at a tiny size', async () => {
  expect(await run('npm run bench -- --tiny')).toContain('| what | Jointly | bare |');
});

test('The example of order rounds is played with the expected figures', async () => {
  expect(await run('npm run play-rounds -- test/support/rounds/example')).toMatch(/books: right\naudit: right/);
});

test('The simulation plays a seed that is named', async () => {
  expect(await run('npm run simulate -- --seed 7 --law 1')).toContain('Seeds that broke a law: none.');
});

test('A release is recorded only from a commit, only once, and so that the tests of releases pass', async () => {
  await run('npm pkg set version=99.0.0 && git init --quiet');
  await expect(run('npm run record-release')).rejects.toThrow('these files are not committed');
  await run('git add --all && git -c user.name=Test -c user.email=test@example.org commit --quiet --message Release');
  expect(await run('npm run record-release')).toContain('is recorded in test/released/99.0.0');
  await expect(run('npm run record-release')).rejects.toThrow('a release is recorded only once');
  const tested = await run('npx jest --runInBand test/released/later-releases --testNamePattern 99.0.0 2>&1');
  expect(tested).toMatch(/^Tests: .* [1-9]\d* passed/m);
});

describeInBrowser('On the demo’s pages', () => {
  it('the time is measured until a slow phone shows the price and the basket', async () => {
    const measured = (await run('npm run slow-phone')).match(/^\w+, \w+(?=: \d+\.\d\d s until it is in view)/gm);
    expect(measured).toEqual(['price, first', 'price, again', 'basket, first', 'basket, again']);
  });

  it('every picture of the manual is taken', async () => {
    const pictures = listFiles('docs/pictures');
    for (const picture of pictures) rmSync(join(cwd, picture));
    await run('npm run pictures');
    expect(listFiles('docs/pictures')).toEqual(pictures);
  });
});

test('The server of `npm run dev` starts again after an edit', async () => {
  const settings = { ...env, JOINTLY_PORT: '0', JOINTLY_DATA_DIR: join(cwd, 'data') };
  // npm would not pass on the signal that stops it.
  const dev = spawn(process.execPath, ['scripts/dev.mjs'], {
    cwd,
    env: settings,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const ended = once(dev, 'close');
  afterTest(() => dev.kill() && ended);
  const addresses = readAddresses(dev.stdout);
  const first = await addresses.next();
  appendFileSync(join(cwd, 'apps/api/src/main.ts'), '// An edit.\n');
  const second = await addresses.next();
  expect((await fetch(`${second}/health/live`)).status).toBe(200);
  expect(second).not.toBe(first);
});
