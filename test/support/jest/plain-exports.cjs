const Module = require('node:module');
const { join, sep } = require('node:path');

const libraries = join(__dirname, '../../../dist/libs') + sep;

/** The terminal's library loads its files on first use. */
const isEagerLibrary = (path) => path.startsWith(libraries) && !path.startsWith(`${libraries}terminal`);

/**
 * The compiler exports each name through a getter, and each index file adds another. The shipped bundles have none.
 * From now on, a library that Node has loaded exports plain values. They are frozen, so a spy on one fails at once.
 */
function usePlainExports() {
  const load = Module._extensions['.js'];
  Module._extensions['.js'] = (loaded, path) => {
    load(loaded, path);
    if (!isEagerLibrary(path) || !loaded.exports.__esModule) return;
    loaded.exports = Object.freeze(Object.defineProperty({ ...loaded.exports }, '__esModule', { value: true }));
  };
}

module.exports = { usePlainExports };
