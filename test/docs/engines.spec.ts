import { engines } from '../../package.json';

// Without types of its own here.
const semver = jest.requireActual<{
  satisfies(version: string, range: string): boolean;
  subset(range: string, of: string): boolean;
}>('semver');

describe('`engines` in package.json', () => {
  it('names only versions of Node.js that can load ES modules with require, as NestJS needs', () => {
    expect(semver.subset(engines.node, '^20.19.0 || >=22.12.0')).toBe(true);
  });

  it('names only versions that better-sqlite3 is made for', () => {
    const sqlite = jest.requireActual<{ engines: { node: string } }>('better-sqlite3/package.json');
    const majors = Array.from({ length: 40 }, (_, major) => `${major}.99.0`);
    const named = majors.filter((version) => semver.satisfies(version, engines.node));
    expect(named.filter((version) => !semver.satisfies(version, sqlite.engines.node))).toEqual([]);
  });
});
