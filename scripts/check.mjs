// Gives a quick verdict on the changes since the last commit, or since the one that is named: the types of everything,
// format and lint of the changed files, and their features' specs. `npm run test:all` checks the whole.
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import '../apps/console/write-schema-types.mjs';
import { estimateSeconds } from '../test/support/jest/spec-times.cjs';
import { chooseSpecs } from './related-specs.mjs';

/** The processor time for specs. With it, the whole check stays within three minutes on two cores. */
const maxSpecSeconds = 100;

function listGitFiles(command, ...args) {
  return execFileSync('git', [command, '-z', ...args], { encoding: 'utf8' })
    .split('\0')
    .filter(Boolean);
}

const [since = 'HEAD'] = process.argv.slice(2);
const added = listGitFiles('ls-files', '--others', '--exclude-standard');
const changedOrRemoved = [...listGitFiles('diff', '--name-only', '--relative', since), ...added];
const changed = changedOrRemoved.filter(existsSync);
const code = changed.filter((file) => /\.(ts|tsx|mjs|cjs)$/.test(file));
const isSpecOfCi = (file) => /(?<!\.long)\.spec\.ts$/.test(file) && existsSync(file);
const specs = [...listGitFiles('ls-files'), ...added].filter(isSpecOfCi);
const { chosen, leftOut } = chooseSpecs(changedOrRemoved, specs, estimateSeconds, maxSpecSeconds);

const tsc = ['typescript-native/bin/tsc', '--noEmit', '--checkers', '1'];
const checks = [tsc, [...tsc, '-p', 'apps/console/browser']];
if (changed.length > 0) checks.push(['oxfmt/bin/oxfmt', '--check', '--no-error-on-unmatched-pattern', ...changed]);
if (code.length > 0) checks.push(['oxlint/bin/oxlint', '--type-aware', '--no-error-on-unmatched-pattern', ...code]);
if (chosen.length > 0) checks.push(['jest/bin/jest.js', '--no-watchman', '-w2', '--runTestsByPath', ...chosen]);

for (const [tool, ...args] of checks) {
  const { status } = spawnSync(process.execPath, [`node_modules/${tool}`, ...args], { stdio: 'inherit' });
  if (status !== 0) process.exitCode = 1;
}
if (leftOut.length > 0) console.log(`These specs were left out to save time:\nnpx jest ${leftOut.join(' ')}\n`);
if (process.exitCode) console.error('A check failed. Its message is above.');
else console.log(`Passed: all types, format and lint of ${changed.length} changed files, and ${chosen.length} specs.`);
