import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, readdirSync, renameSync, rmSync, symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { freshDirectory, SpawnedServer } from '../../harness/spawned-server';
import { found, kg, opening } from '../../scenes/village';

const root = resolve(__dirname, '../../..');
const { dependencies } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as { dependencies: object };

/** Installs the package as npm does, but links what it depends on instead of downloading it. */
function install(folder: string): string {
  const packages = join(folder, 'node_modules');
  const pack = ['pack', '--silent', '--ignore-scripts', '--pack-destination', folder];
  const archive = execFileSync('npm', pack, { cwd: root, encoding: 'utf8' }).trim();
  execFileSync('tar', ['-xzf', join(folder, archive), '-C', folder]);
  mkdirSync(packages);
  renameSync(join(folder, 'package'), join(packages, 'jointly'));
  for (const name of Object.keys(dependencies)) {
    mkdirSync(join(packages, name, '..'), { recursive: true });
    symlinkSync(join(root, 'node_modules', name), join(packages, name));
  }
  return join(packages, 'jointly');
}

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
    expect(readdirSync(installed).sort()).toEqual(['LICENSE', 'README.md', 'dist', 'docs', 'package.json']);
    // The example app is part of the manual.
    const product = files.filter((file) => !file.startsWith('docs/examples/'));
    expect(product.filter((file) => /\.(tsx?|map)$|\.spec\.|\/testing\//.test(file))).toEqual([]);
  });

  it('has the command "jointly demo"', () => {
    expect(jointly('demo', '--help')).toContain('--json');
  });

  it('starts a server that accepts members’ demands and writes a log that verifies', async () => {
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
