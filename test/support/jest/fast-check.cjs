/**
 * What `fast-check` is in every test: the same examples in each run, so that a failure comes from a change. `SEED=7 npx
 * jest …` tries others.
 */
const fc = require('../../../node_modules/fast-check/lib/fast-check.js');

fc.configureGlobal({ seed: Number(process.env.SEED ?? 1) });
module.exports = fc;
