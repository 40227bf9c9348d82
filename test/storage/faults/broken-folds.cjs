// With `node --require`, each read model throws at the first supplier of the association that is named after it.
const { isMainThread, workerData } = require('node:worker_threads');

function breakFolds() {
  for (const model of require('../../../dist/libs/read-models/src').readModels) {
    const { name, fold, categories } = model;
    model.categories = [...categories, 'supplier'];
    model.fold = (event, ...rest) => {
      const [category] = event.stream.split('-');
      if (category === 'supplier' && event.association === `no_${name.toLowerCase().replaceAll(/\W/g, '')}`)
        throw new TypeError('Planted.');
      if (categories.includes(category)) fold(event, ...rest);
    };
  }
}

/** A bundle has read models of its own, so its source runs instead. */
function runWithoutBundle(source) {
  const loader = require.resolve('../../../dist/libs/installation/src/load-bundle.js');
  const { code } = require('@swc/core').transformFileSync(source);
  require(loader);
  require.cache[loader].exports = { loadBundle: (_file, entry) => entry._compile(code, entry.filename) };
}

const isFoldingThread = Boolean(workerData?.readDirectory);
const isCommandLine = isMainThread && process.argv[1].includes('apps/cli');
if (isFoldingThread) runWithoutBundle('libs/installation/src/projections.worker.ts');
if (isCommandLine) runWithoutBundle('apps/cli/src/main.ts');
if (isFoldingThread || isCommandLine) breakFolds();
