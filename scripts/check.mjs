// Checks the types of everything, and format and lint of the files that were changed since the last commit.
// `npm run static` checks the whole.
import { execFileSync, spawnSync } from 'node:child_process';

const listGitFiles = (...args) => execFileSync('git', args, { encoding: 'utf8' }).split('\n').filter(Boolean);
const changed = [
  ...listGitFiles('diff', '--name-only', '--diff-filter=d', '--relative', 'HEAD'),
  ...listGitFiles('ls-files', '--others', '--exclude-standard'),
];
const code = changed.filter((file) => /\.(ts|tsx|mjs|cjs)$/.test(file));

const tsc = ['typescript-native/bin/tsc', '--noEmit', '--checkers', '1'];
const checks = [tsc, [...tsc, '-p', 'apps/console/browser']];
if (changed.length > 0) checks.push(['oxfmt/bin/oxfmt', '--check', '--no-error-on-unmatched-pattern', ...changed]);
if (code.length > 0) checks.push(['oxlint/bin/oxlint', '--type-aware', '--no-error-on-unmatched-pattern', ...code]);

for (const [tool, ...args] of checks) {
  const { status } = spawnSync(process.execPath, [`node_modules/${tool}`, ...args], { stdio: 'inherit' });
  if (status !== 0) process.exitCode = 1;
}
if (!process.exitCode) console.log(`Types are right, and so are format and lint of ${changed.length} changed files.`);
