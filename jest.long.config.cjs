// The specs of `npm run test:long`: those that run only there, and those that try more there than in CI.
const { readdirSync, readFileSync } = require('node:fs');
const { join, sep } = require('node:path');
const config = require('./jest.config.cjs');

process.env.LONG_RUN = 'true';

const listSpecs = (folder) =>
  readdirSync(join(__dirname, folder), { recursive: true })
    .filter((path) => path.endsWith('.spec.ts'))
    .map((path) => join(folder, path).replaceAll(sep, '/'));

const triesMore = (spec) => readFileSync(join(__dirname, spec), 'utf8').includes('isLongRun');

const widenedSpecs = ['apps', 'libs', 'test'].flatMap(listSpecs).filter(triesMore);
const testMatch = ['**/*.long.spec.ts', ...widenedSpecs.map((spec) => `**/${spec}`)];

/** @type {import('jest').Config} */
module.exports = {
  ...config,
  testTimeout: 7_200_000,
  projects: [{ ...config.projects.at(-1), displayName: 'long', testMatch }],
};
