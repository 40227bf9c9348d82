import { execFileSync, spawnSync } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  readFileSync,
  readdirSync,
  renameSync,
  rmSync,
  symlinkSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { join, resolve } from 'node:path';
import { freshDirectory, SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { found, kg, opening } from '../../support/scenes/village';

const root = resolve(__dirname, '../../..');
const readJson = (name: string) => JSON.parse(readFileSync(join(root, name), 'utf8'));
const { dependencies, bundleDependencies } = readJson('package.json');

/** Installs the package as npm does, but links what it depends on: packing those 27,000 files takes a minute. */
function install(folder: string): string {
  const checkout = join(folder, 'checkout');
  // Other tests' servers may be writing a cache just now.
  const filter = (path: string) => !/node_modules$|\.cache$/.test(path);
  for (const name of ['package.json', 'README.md', 'LICENSE', 'tsconfig.json', 'dist', 'docs', 'scripts'])
    cpSync(join(root, name), join(checkout, name), { recursive: true, filter });
  // npm 10 runs this script even with --ignore-scripts.
  writeFileSync(join(checkout, 'scripts/prepare.mjs'), '');
  const packages = join(folder, 'node_modules');
  const pack = ['pack', '--silent', '--ignore-scripts', '--pack-destination', folder];
  const archive = execFileSync('npm', pack, { cwd: checkout, encoding: 'utf8' }).trim();
  execFileSync('tar', ['-xzf', join(folder, archive), '-C', folder]);
  mkdirSync(packages);
  renameSync(join(folder, 'package'), join(packages, 'jointly'));
  for (const name of Object.keys(dependencies).filter((name) => name !== 'better-sqlite3')) {
    mkdirSync(join(packages, name, '..'), { recursive: true });
    symlinkSync(join(root, 'node_modules', name), join(packages, name));
  }
  return join(packages, 'jointly');
}

describe('The packages that Jointly needs', () => {
  it('are shipped within its own package, in the versions that were tested', () => {
    expect(bundleDependencies).toEqual(Object.keys(dependencies));
  });

  // npm drops this line whenever it writes the file. Without it, an npm that doesn't know `allowScripts` needs Python and make.
  it('need no compiler (if this fails: add "gypfile": false to better-sqlite3 in package-lock.json again)', () => {
    expect(readJson('package-lock.json').packages['node_modules/better-sqlite3'].gypfile).toBe(false);
  });
});

describe('The package, installed in an empty folder', () => {
  const folder = freshDirectory();
  let installed: string;
  beforeAll(() => {
    installed = install(folder);
  });
  afterAll(() => rmSync(folder, { recursive: true }));

  const jointly = (...args: string[]): string =>
    execFileSync(join(installed, 'dist/apps/cli/src/main.js'), args, { cwd: folder, encoding: 'utf8' });

  it('has the product and its manual, without sources and tests', () => {
    const files = readdirSync(installed, { recursive: true, encoding: 'utf8' });
    expect(readdirSync(installed).sort()).toEqual(['LICENSE', 'README.md', 'dist', 'docs', 'package.json', 'scripts']);
    // The example app is part of the manual.
    const product = files.filter((file) => !file.startsWith('docs/examples/'));
    expect(product.filter((file) => /\.(tsx?|map)$|\.spec\.|\/testing\//.test(file))).toEqual([]);
  });

  it('has the command "jointly demo"', () => {
    expect(jointly('demo', '--help')).toContain('--json');
  });

  it.each(['start', 'demo'])('says in one sentence what to do if "jointly %s" finds no SQLite driver', (command) => {
    const options = { cwd: freshDirectory(), encoding: 'utf8' } as const;
    const { status, stderr } = spawnSync(join(installed, 'dist/apps/cli/src/main.js'), [command], options);
    expect([status, stderr]).toEqual([
      1,
      expect.stringMatching(/SQLite driver .* run "npm run install-sqlite" in .*\.\n$/),
    ]);
  });

  it.each(['start', 'demo', 'doctor'])(
    'refuses "jointly %s" on an older Node.js, and names the right one',
    (command) => {
      const older = "data:text/javascript,Object.defineProperty(process.versions, 'node', { value: '24.16.0' })";
      const args = ['--import', older, join(installed, 'dist/apps/cli/src/main.js'), command];
      const { status, stderr } = spawnSync(process.execPath, args, { cwd: freshDirectory(), encoding: 'utf8' });
      expect([status, stderr]).toEqual([1, expect.stringMatching(/^Jointly needs Node.js 26 or later.* 24\.16\.0\./)]);
    },
  );

  it('has a doctor that names the missing SQLite driver', () => {
    const options = { cwd: freshDirectory(), encoding: 'utf8' } as const;
    const { status, stdout } = spawnSync(join(installed, 'dist/apps/cli/src/main.js'), ['doctor'], options);
    expect([status, stdout]).toEqual([1, expect.stringMatching(/^failure +SQLite .* run "npm run install-sqlite"/m)]);
  });

  it('starts a server that accepts members’ demands and writes a log that verifies', async () => {
    const driver = 'node_modules/better-sqlite3';
    symlinkSync(join(root, driver), join(folder, driver));
    afterTest(() => unlinkSync(join(folder, driver)));
    const start = 'cd "$0" && exec node_modules/jointly/dist/apps/cli/src/main.js start';
    const server = await SpawnedServer.start(join(folder, 'data'), {}, ['sh', '-c', start, folder]);
    const village = await found(server, 'village', 1);
    const [{ enterpriseId, by }] = village.members as [(typeof village.members)[0]];
    const { coordinator } = village.by;
    const { purchaseId } = await coordinator.does('openBulkPurchase', opening(village), 'purchaseId');
    await coordinator.does('inviteEnterprises', { purchaseId, enterpriseIds: [enterpriseId] });
    await by.does('registerDemand', { purchaseId, enterpriseId, quantity: kg(100), termsVersion: 1 });
    expect(jointly('store', 'verify', '--data-dir', server.directory)).toContain('All are unchanged');
    expect(await server.stop()).toBe(0);
  });
});
