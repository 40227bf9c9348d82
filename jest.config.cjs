/** `npm test` leaves out the specs with this name, and `npm run test:slow` runs them. */
const slow = '**/*.slow.spec.ts';

/** Only `npm run test:long` runs the specs with this name (see jest.long.config.cjs). */
const long = '**/*.long.spec.ts';

const swc = '<rootDir>/test/support/jest/spec-transformer.cjs';

/** Jest adapts the slashes of other patterns to Windows, but not those in `transform`. */
const loadedByNode = /[\\/]node_modules[\\/]|[\\/](apps|libs)[\\/][^\\/]+[\\/]src[\\/].*\.tsx?$/.source;

/** @returns {import('jest').Config} */
const project = (displayName, config) => ({
  displayName,
  globalSetup: '<rootDir>/test/support/jest/bundle.cjs',
  testEnvironment: '<rootDir>/test/support/jest/environment.cjs',
  testMatch: ['**/*.spec.ts', `!${slow}`, `!${long}`],
  moduleNameMapper: { '^fast-check$': '<rootDir>/test/support/jest/fast-check.cjs' },
  transform: {
    '\\.spec\\.ts$': swc,
    [loadedByNode]: '<rootDir>/test/support/jest/load-once.cjs',
    '\\.ts$': swc,
  },
  transformIgnorePatterns: ['/node_modules/(@?jest|@swc|expect|pretty-format)', '\\.(json|node)$'],
  coveragePathIgnorePatterns: ['/node_modules/', '<rootDir>/test/'],
  ...config,
});

/** @type {import('jest').Config} */
module.exports = {
  globalSetup: '<rootDir>/test/support/jest/prepare.cjs',
  globalTeardown: '<rootDir>/test/support/jest/remove-files.cjs',
  testSequencer: '<rootDir>/test/support/jest/longest-first.cjs',
  // Long enough for a whole story on a slow machine: no test measures time.
  testTimeout: 1_200_000,
  // More than there are cores on a small machine: many wait for servers and clocks rather than for a processor.
  maxWorkers: 4,
  // A busy machine is slow to end a worker. Jest reports one that takes longer than this: a spec left something open.
  workerGracefulExitTimeout: 20_000,
  projects: [
    project('libs', { roots: ['<rootDir>/libs'], globalSetup: undefined }),
    project('apps', { roots: ['<rootDir>/apps'] }),
    project('test', { roots: ['<rootDir>/test'] }),
    project('slow', { roots: ['<rootDir>/apps', '<rootDir>/libs', '<rootDir>/test'], testMatch: [slow] }),
  ],
};
