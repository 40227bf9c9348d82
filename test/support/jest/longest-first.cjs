const { default: Sequencer } = require('@jest/test-sequencer');

/** Specs that take minutes, the longest first. */
const longSpecs = [
  /demo\.slow/,
  /(laws|secrets|released|forms|first-steps)\.slow/,
  /simulation|permissions|accounts|backup|frame|next-steps|replay-of-kinds/,
];

function rank({ path }) {
  const index = longSpecs.findIndex((pattern) => pattern.test(path));
  return index < 0 ? longSpecs.length : index;
}

/**
 * Starts the long specs first, so that no core is idle at the end. On a clean clone, Jest knows no times and goes by the
 * size of a file, but some of the longest specs have only a few lines.
 */
module.exports = class extends Sequencer {
  sort(tests) {
    return super.sort(tests).toSorted((left, right) => rank(left) - rank(right));
  }
};
