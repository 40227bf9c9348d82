// `npm run soak`: the soak, and the specs that try more rounds, seeds or combinations there than in CI.
const config = require('../../../jest.config.cjs');

process.env.JOINTLY_SOAK_ROUNDS ??= '50';

const rootDir = `${__dirname}/../../..`;
const testMatch = [
  'bench/soak/*.soak.ts',
  'storage/crash/*.spec.ts',
  'laws/model/*.spec.ts',
  'security/hostile/*.spec.ts',
  'api/messages/kills.slow.spec.ts',
  'laws/simulation/*.slow.spec.ts',
  'console/frame/forms.slow.spec.ts',
  'demo/demo.slow.spec.ts',
];

module.exports = {
  ...config,
  rootDir,
  testTimeout: 7_200_000,
  projects: [{ ...config.projects.at(-1), rootDir, testMatch: testMatch.map((path) => `**/test/${path}`) }],
};
