const { join, relative } = require('node:path');

const root = join(__dirname, '../../..');

/** The built file of a source file; a package's file is used as it is. */
const built = (path) =>
  /\.tsx?$/.test(path) ? join(root, 'dist', relative(root, path)).replace(/\.tsx?$/, '.js') : path;

/**
 * What Jest runs instead of a source file or a package: it takes what Node has already loaded for an earlier test file.
 * Jest itself would load everything again for each test file, which takes most of the time of a small test.
 */
module.exports = {
  // Otherwise, Jest would report the coverage of this one line. coverage.cjs counts the real code.
  canInstrument: true,
  process: (source, path) => ({ code: `module.exports = loadOnce(${JSON.stringify(built(path))});` }),
};
