const { createHash } = require('node:crypto');
const { default: Sequencer } = require('@jest/test-sequencer');

/**
 * Runs the test files in a random order: `npx jest --testSequencer ./test/support/jest/any-order.cjs --showSeed`. With `--seed` it
 * repeats an order.
 */
module.exports = class extends Sequencer {
  constructor(options) {
    super(options);
    this.seed = options.globalConfig.seed;
  }

  sort(tests) {
    const place = ({ path }) => createHash('sha256').update(`${this.seed} ${path}`).digest('hex');
    return [...tests].sort((left, right) => (place(left) < place(right) ? -1 : 1));
  }
};
