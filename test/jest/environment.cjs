const { AsyncLocalStorage } = require('node:async_hooks');
const vm = require('node:vm');
const { TestEnvironment } = require('jest-environment-node');
const { countCoverage, resetCoverage } = require('./coverage.cjs');
const { serverLog, takeLog } = require('./server-log.cjs');

const { exit } = process;

/** Stands for the context of Node itself. */
const nodeContext = vm.createContext({});
const { compileFunction } = vm;
vm.compileFunction = (code, parameters, { parsingContext, ...options }) =>
  compileFunction(code, parameters, parsingContext === nodeContext ? options : { ...options, parsingContext });

/**
 * Jest makes an `AsyncLocalStorage` for each test file and never disables it. Node 20 visits them all for every promise,
 * so after 100 files an `await` would take 15 times as long.
 */
const storagesInUse = new Set();
const { run } = AsyncLocalStorage.prototype;
AsyncLocalStorage.prototype.run = function (...parameters) {
  storagesInUse.add(this);
  return run.apply(this, parameters);
};

/**
 * Runs test files in the context of Node itself, where loaded code is shared (see load-once.cjs). In Jest's own contexts
 * an `Error` or an array of shared code would not be an instance of the test's `Error` or `Array`.
 */
module.exports = class extends TestEnvironment {
  constructor(config, context) {
    super(config, context);
    const { collectCoverage, coverageProvider } = config.globalConfig;
    if (collectCoverage && coverageProvider === 'v8')
      throw new Error('The provider v8 does not see the code that Node loads. Run jest --coverage without it.');
    if (collectCoverage) countCoverage();
    resetCoverage();
    // Node keeps the context that Jest has just made, with a copy of `process` that leads to the previous test file.
    delete this.global.process;
    this.global = Object.assign(globalThis, { loadOnce: require, serverLog });
    require('pino').destination = () => serverLog;
    takeLog();
  }

  /** The servers' log is shown only where something fails. */
  handleTestEvent({ name, test }) {
    if (name !== 'test_fn_failure' && name !== 'hook_failure') return;
    const log = takeLog();
    if (log) process.stderr.write(`Servers logged this before "${test?.name ?? 'a hook'}" failed:\n${log}\n`);
  }

  getVmContext() {
    return nodeContext;
  }

  async teardown() {
    await super.teardown();
    for (const storage of storagesInUse) storage.disable();
    storagesInUse.clear();
    // Otherwise, Jest would tell each test's steps to the handlers of all earlier test files, too.
    delete globalThis[Symbol.for('EVENT_HANDLERS')];
    // Jest leaves references to all tests of the file, and to everything that they used. Memory would grow by 10 MB a file.
    process.exit = exit;
    for (const symbol of Object.getOwnPropertySymbols(globalThis))
      if (symbol.description === 'JEST_STATE_SYMBOL') delete globalThis[symbol];
  }
};
