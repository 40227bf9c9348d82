import { readFileSync } from 'node:fs';
import { engines } from '../../package.json';

// Without types of its own here.
const semver = jest.requireActual<{
  subset(range: string, of: string): boolean;
}>('semver');

const driverIn = (folder: string) =>
  JSON.parse(readFileSync(`${folder}/package-lock.json`, 'utf8')).packages['node_modules/better-sqlite3'];

describe('`engines` in package.json', () => {
  it('names only versions of Node.js that can load ES modules with require, as NestJS needs', () => {
    expect(semver.subset(engines.node, '^20.19.0 || >=22.12.0')).toBe(true);
  });

  it('names only versions that one of the two versions of better-sqlite3 is made for', () => {
    expect(semver.subset(engines.node, `20.x || ${driverIn('.').engines.node}`)).toBe(true);
    expect(semver.subset('20.x', driverIn('scripts/node-20').engines.node)).toBe(true);
  });
});
