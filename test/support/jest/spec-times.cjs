// Each line of spec-times.tsv has a spec's processor time in seconds, and its path. `.ci/run` measures them.
// The long specs there have rough guesses instead, so that the longest ones start first.
const { appendFileSync, existsSync, readFileSync } = require('node:fs');
const { join, relative, sep } = require('node:path');

const root = join(__dirname, '../../..');
const nameSpec = (path) => relative(root, path).replaceAll(sep, '/');

const lines = readFileSync(join(__dirname, 'spec-times.tsv'), 'utf8').trim().split('\n');
const secondsBySpec = new Map(lines.map((line) => line.split('\t')).map(([seconds, spec]) => [spec, Number(seconds)]));

/** A spec that is not in the table yet counts as an ordinary one of its kind. */
const estimateSeconds = (path) => secondsBySpec.get(nameSpec(path)) ?? (path.endsWith('.slow.spec.ts') ? 10 : 0.2);

/** Only Linux tells the processor time of the child processes that have ended. It counts hundredths of a second. */
function readSecondsOfChildren() {
  if (!existsSync('/proc/self/stat')) return 0;
  const fieldsAfterName = readFileSync('/proc/self/stat', 'utf8').split(') ').at(-1).split(' ');
  const [user, system] = fieldsAfterName.slice(13, 15).map(Number);
  return (user + system) / 100;
}

function readProcessorSeconds() {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6 + readSecondsOfChildren();
}

/** Returns the function that ends the timing. It adds a line to the file that `SPEC_TIMES` names, if that is set. */
function startTiming(path) {
  const file = process.env.SPEC_TIMES;
  if (!file) return () => undefined;
  const start = readProcessorSeconds();
  return () => appendFileSync(file, `${(readProcessorSeconds() - start).toFixed(2)}\t${nameSpec(path)}\n`);
}

module.exports = { estimateSeconds, startTiming };
