const { existsSync, readFileSync } = require('node:fs');
const { join, relative } = require('node:path');

const root = join(__dirname, '../../..');

/** The source of a built file of the product. */
const sourceOf = (built) =>
  ['.ts', '.tsx']
    .map((ending) => join(root, relative(join(root, 'dist'), built)).replace(/\.js$/, ending))
    .find((source) => /^(apps|libs)\b/.test(relative(root, source)) && existsSync(source));

/** Adds counters to the TypeScript itself, so that each one has its exact place, and compiles the result. */
function withCounters(source) {
  const parserPlugins = ['typescript', 'decorators-legacy', ...(source.endsWith('x') ? ['jsx'] : [])];
  const instrumenter = require('istanbul-lib-instrument').createInstrumenter({ esModules: true, parserPlugins });
  const counted = instrumenter.instrumentSync(readFileSync(source, 'utf8'), source);
  const options = { filename: source, configFile: join(root, '.swcrc'), swcrc: false, sourceMaps: false };
  return require('@swc/core').transformSync(counted, options).code;
}

let isCounting = false;

/** From now on, the code that Node loads counts what runs of it, where `jest --coverage` looks for the counts. */
function countCoverage() {
  if (isCounting) return;
  isCounting = true;
  const matcher = (path) => path.startsWith(join(root, 'dist')) && sourceOf(path) !== undefined;
  require('pirates').addHook((_code, path) => withCounters(sourceOf(path)), { matcher });
}

/** Jest adds up the counts of all test files, so each file begins at zero. */
function resetCoverage() {
  for (const { s, f, b } of Object.values(globalThis.__coverage__ ?? {})) {
    for (const counts of [s, f]) for (const key of Object.keys(counts)) counts[key] = 0;
    for (const branches of Object.values(b)) branches.fill(0);
  }
}

module.exports = { countCoverage, resetCoverage };
