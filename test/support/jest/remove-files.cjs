const { rmSync } = require('node:fs');

/** Removes the files that the tests have left in the folder from prepare.cjs. */
module.exports = () => rmSync(globalThis.testFiles, { recursive: true, force: true, maxRetries: 5 });
