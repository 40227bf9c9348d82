const { default: Sequencer } = require('@jest/test-sequencer');
const { estimateSeconds } = require('./spec-times.cjs');

/** Equal times are ordered by path, so that every machine makes the same parts. */
const longestFirst = (left, right) =>
  estimateSeconds(right.path) - estimateSeconds(left.path) || (left.path < right.path ? -1 : 1);

module.exports = class extends Sequencer {
  /** The long specs start first, so that no core is idle at the end. On a clean clone, Jest itself knows no times. */
  sort(tests) {
    return tests.toSorted(longestFirst);
  }

  /** For `--shard 1/3`: each spec goes to the part that has the least work so far. */
  shard(tests, { shardIndex, shardCount }) {
    const parts = Array.from({ length: shardCount }, () => ({ seconds: 0, tests: [] }));
    for (const test of this.sort(tests)) {
      const [lightest] = parts.toSorted((left, right) => left.seconds - right.seconds);
      lightest.seconds += estimateSeconds(test.path);
      lightest.tests.push(test);
    }
    return parts[shardIndex - 1].tests;
  }
};
