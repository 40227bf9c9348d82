const vm = require('node:vm');
const { TestEnvironment } = require('jest-environment-node');
const { countCoverage, resetCoverage } = require('./coverage.cjs');
const { usePlainExports } = require('./plain-exports.cjs');
const { serverLog, takeLog } = require('./server-log.cjs');
const { startTiming } = require('./spec-times.cjs');

usePlainExports();

const { exit } = process;

/** Stands for the context of Node itself. */
const nodeContext = vm.createContext({});
const { compileFunction } = vm;

/** Jest would compile its own modules and the harness again for each test file. */
const compiledByFile = new Map();

vm.compileFunction = (code, parameters, { parsingContext, ...options }) => {
  if (parsingContext !== nodeContext) return compileFunction(code, parameters, { ...options, parsingContext });
  const { filename } = options;
  const known = compiledByFile.get(filename);
  if (known?.code === code) return known.compiled;
  const compiled = compileFunction(code, parameters, { filename });
  if (!filename.endsWith('.spec.ts')) compiledByFile.set(filename, { code, compiled });
  return compiled;
};

/**
 * Runs test files in the context of Node itself, where loaded code is shared (see load-once.cjs). In Jest's own contexts
 * an `Error` or an array of shared code would not be an instance of the test's `Error` or `Array`.
 */
module.exports = class extends TestEnvironment {
  constructor(config, context) {
    const endTiming = startTiming(context.testPath);
    super(config, context);
    this.endTiming = endTiming;
    const { collectCoverage, coverageProvider } = config.globalConfig;
    if (collectCoverage && coverageProvider === 'v8')
      throw new Error('The provider v8 does not see the code that Node loads. Run jest --coverage without it.');
    if (collectCoverage) countCoverage();
    resetCoverage();
    // Node keeps the context that Jest has just made, with a copy of `process` that leads to the previous test file.
    delete this.global.process;
    this.global = Object.assign(globalThis, { loadOnce: require, serverLog });
    // Otherwise, `jest.useFakeTimers` would replace the timers of that unused context.
    this.fakeTimersModern = new this.fakeTimersModern.constructor({ config: config.projectConfig, global: globalThis });
    require('pino').destination = () => serverLog;
    takeLog();
  }

  async setup() {
    await super.setup();
    // Jest asks for 100 frames, and each `expect` records them twice.
    Error.stackTraceLimit = 15;
  }

  handleTestEvent({ name, test }) {
    // The servers' log is shown only where something fails.
    if (name !== 'test_fn_failure' && name !== 'hook_failure') return;
    const log = takeLog();
    if (log) process.stderr.write(`Servers logged this before "${test?.name ?? 'a hook'}" failed:\n${log}\n`);
  }

  getVmContext() {
    return nodeContext;
  }

  async teardown() {
    await super.teardown();
    this.endTiming();
    // Otherwise, Jest would tell each test's steps to the handlers of all earlier test files, too.
    delete globalThis[Symbol.for('EVENT_HANDLERS')];
    // Jest leaves references to all tests of the file, and to everything that they used. Memory would grow by 10 MB a file.
    process.exit = exit;
    for (const symbol of Object.getOwnPropertySymbols(globalThis))
      if (symbol.description === 'JEST_STATE_SYMBOL') delete globalThis[symbol];
  }
};
