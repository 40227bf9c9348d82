const { execFileSync } = require('node:child_process');

/** Specs that start servers run the bundles that are shipped. The specs of libraries don't wait for them. */
module.exports = () => void execFileSync(process.execPath, ['scripts/build.mjs'], { stdio: 'inherit' });
