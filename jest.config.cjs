const { readFileSync } = require('node:fs');

const [ts] = JSON.parse(readFileSync(`${__dirname}/.swcrc`, 'utf8'));
/** Without `import()`, which Jest runs only with a flag of Node. */
const swc = ['@swc/jest', { ...ts, swcrc: false, test: '', exclude: [], module: { type: 'commonjs' } }];

/** @returns {import('jest').Config} */
const project = (displayName, config) => ({
  displayName,
  globalSetup: '<rootDir>/test/jest/bundle.cjs',
  testEnvironment: '<rootDir>/test/jest/environment.cjs',
  testMatch: ['**/*.spec.ts'],
  moduleNameMapper: { '^fast-check$': '<rootDir>/test/jest/fast-check.cjs' },
  transform: {
    '\\.spec\\.ts$': swc,
    '/node_modules/|/(apps|libs)/[^/]+/src/.*\\.tsx?$': '<rootDir>/test/jest/load-once.cjs',
    '\\.ts$': swc,
  },
  transformIgnorePatterns: ['/node_modules/(@?jest|@swc|expect|pretty-format)', '\\.(json|node)$'],
  ...config,
});

/** @type {import('jest').Config} */
module.exports = {
  globalSetup: '<rootDir>/test/jest/prepare.cjs',
  globalTeardown: '<rootDir>/test/jest/remove-files.cjs',
  // Long enough for a slow machine: no test measures time.
  testTimeout: 360_000,
  // More than there are cores on a small machine: many wait for servers and clocks rather than for a processor.
  maxWorkers: 4,
  // A busy machine takes its time to end a process: what is told after this one left something open.
  workerGracefulExitTimeout: 20_000,
  projects: [
    project('libs', { roots: ['<rootDir>/libs'], globalSetup: undefined }),
    project('apps', { roots: ['<rootDir>/apps'] }),
    project('thorough', { roots: ['<rootDir>/test'] }),
  ],
};
