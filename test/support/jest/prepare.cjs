const { execFileSync } = require('node:child_process');
const { chmodSync, existsSync, mkdtempSync, statfsSync } = require('node:fs');
const { tmpdir } = require('node:os');
const { join } = require('node:path');

const roomIn = (path) => {
  const { bavail, bsize } = statfsSync(path);
  return bavail * bsize;
};

/** Memory is faster than a disk, which every command would wait for. No test cuts the power. */
const fastPlace = () => (existsSync('/dev/shm') && roomIn('/dev/shm') > 2 ** 31 ? '/dev/shm' : tmpdir());

/**
 * Options of Node for Jest's workers and their servers. Tests make much garbage, and no core is idle to collect it. Most
 * code runs too briefly to repay optimising.
 */
const workerOptions = [
  '--max-semi-space-size=64',
  '--single-threaded-gc',
  '--no-turbo-inlining',
  '--no-flush-bytecode',
];

/** Workers and their threads load all the code at once, so their heaps begin large. Servers keep the heap of real ones. */
const largeHeap = ['--min-semi-space-size=16', '--initial-old-space-size=512', '--no-memory-reducer'];

/**
 * Tests run the built code, so what has changed is compiled first. All tests write their files into one folder,
 * which remove-files.cjs removes at the end.
 */
module.exports = () => {
  execFileSync(process.execPath, ['scripts/build.mjs', '--no-bundle'], { stdio: 'inherit' });
  process.execArgv.push(...workerOptions, ...largeHeap);
  process.env.TEST_NODE_OPTIONS = workerOptions.join(' ');
  // As in the shipped bundles. Otherwise, graphql makes a slow check of its own installation for each value.
  process.env.NODE_ENV = 'production';
  const folder = mkdtempSync(join(fastPlace(), 'jointly-test-'));
  // Some tests run the product as another user.
  chmodSync(folder, 0o755);
  // Windows reads TEMP, and other systems read TMPDIR.
  globalThis.testFiles = process.env.TMPDIR = process.env.TEMP = folder;
};
