// A process that folds a log into all read models, a few events to a transaction, so that it can be killed; ends when
// it has folded everything.
const process = require('node:process');
const { inspect } = require('node:util');
const { openSqliteFeed } = require('../../../dist/libs/event-store/src');
const { allEvents } = require('../../../dist/libs/domain/src');
const { EventRegistry } = require('../../../dist/libs/kernel/src');
const { runProjections } = require('../../../dist/libs/projections/src');
const { readModels } = require('../../../dist/libs/read-models/src');

const [log, directory, killedAfter] = process.argv.slice(2);
const feed = openSqliteFeed(log);
const stop = new globalThis.AbortController();

/** On a busy machine the kill comes late. The process then waits for it, so that it can't finish first. */
const mostReports = Number(killedAfter) + 10;
let reports = 0;

function onProgress({ projections }) {
  process.send('folding');
  if (++reports > mostReports) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
  if (projections.some(({ state, stops }) => stops || state === 'stopped')) throw new Error(inspect(projections));
  if (projections.every(({ state }) => state === 'running')) stop.abort();
}

runProjections({
  feed,
  registry: new EventRegistry(allEvents),
  directory,
  projections: readModels,
  onProgress,
  batchSize: 7,
  signal: stop.signal,
}).then(
  () => process.disconnect(),
  (error) => {
    process.stderr.write(`${error.stack}\n`);
    process.exit(1);
  },
);
