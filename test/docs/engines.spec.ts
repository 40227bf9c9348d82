import { readFileSync } from 'node:fs';
import { devDependencies, devEngines, engines } from '../../package.json';

// Without types of its own here.
const semver = jest.requireActual<{
  satisfies(version: string, range: string): boolean;
}>('semver');

const major = engines.node.replace('>=', '');

describe('The version of Node.js in package.json', () => {
  it('is also that for developers and that of the types', () => {
    expect([devEngines.runtime.version, devDependencies['@types/node'].split('.')[0]]).toEqual([engines.node, major]);
  });

  it.each([
    ['README.md', /Node\.js (\d+)/g],
    ['Dockerfile', /node:(\d+)/g],
    ['.github/workflows/ci.yml', /node-version: (\d+)/g],
    ['scripts/bundle.mjs', /'node(\d+)'/g],
    ['scripts/server/packages.sh', /(?:Node\.js |setup_|\] >= )(\d+)/g],
    ['libs/installation/src/load-bundle.ts', /oldestNode = (\d+)/g],
  ])('is the only one in %s', (file, pattern) => {
    const versions = [...readFileSync(file, 'utf8').matchAll(pattern)].map(([, version]) => version);
    expect(new Set(versions)).toEqual(new Set([major]));
  });

  it('suits every package that is shipped', () => {
    const { packages } = JSON.parse(readFileSync('package-lock.json', 'utf8'));
    const unsuited = Object.keys(packages).filter(
      (name) => !packages[name].dev && !semver.satisfies(`${major}.0.0`, packages[name].engines?.node ?? '*'),
    );
    expect(unsuited).toEqual([]);
  });
});
