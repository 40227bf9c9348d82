import { spawnSync } from 'node:child_process';
import { chmodSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterTest } from '../support/harness/story';
import { plant, root } from './tree';

/** Stands in for npm. It fails the command that FAILS begins, and its tests print what Jest prints. */
const npm = `#!/usr/bin/env bash
echo "ran: $*"
if [[ $* == "$FAILS"* ]]; then
  [[ $* == *test* ]] && printf 'FAIL slow test/a.slow.spec.ts (5 s)\\nTests:  2 failed, 3 passed, 5 total\\n'
  exit 1
fi
if [[ $* == *test* ]]; then echo 'Tests:  5 passed, 5 total'; fi`;

const programs = 'install_programs() { :; }';

async function runCi(args: string[], failing = 'nothing') {
  const script = readFileSync(join(root, '.ci/run'), 'utf8');
  const tree = await plant({ '.ci/run': script, '.ci/programs': programs, npm });
  afterTest(tree.remove);
  chmodSync(join(tree.path, 'npm'), 0o755);
  const env = { PATH: `${tree.path}:${process.env['PATH']}`, FAILS: failing };
  const { status, stdout } = spawnSync('bash', ['.ci/run', ...args], { cwd: tree.path, env, encoding: 'utf8' });
  return { status, steps: stdout.match(/(?<=^ran: ).*/gm) ?? [], lastLines: stdout.trim().split('\n').slice(-2) };
}

describe('.ci/run', () => {
  it('runs all checks, and counts the tests', async () => {
    const { status, steps, lastLines } = await runCi([]);
    expect(steps).toEqual(['ci', 'test', 'run test:slow -- --shard 1/1', 'run static']);
    expect([status, lastLines[1]]).toEqual([0, '10 passed, 0 failed']);
  });

  it('says that it leaves out the long tests', async () => {
    expect((await runCi([])).lastLines[0]).toMatch(/long tests .* not part of this run.*npm run test:long/);
  });

  it.each([2, 3, 4])('runs each check in exactly one of %i parts', async (count) => {
    const shards = Array.from({ length: count }, (_, index) => `${index + 1}/${count}`);
    const parts = await Promise.all(shards.map((shard) => runCi([shard])));
    const slowTests = shards.map((shard) => `run test:slow -- --shard ${shard}`);
    const checks = parts.flatMap(({ steps }) => steps.slice(1));
    expect(checks.sort()).toEqual(['run static', ...slowTests, 'test']);
  });

  it.each([
    ['ci', 'npm ci', '0 passed, 1 failed'],
    ['run static', 'npm run static', '10 passed, 1 failed'],
    ['run test:slow', 'CI=true npx jest test/a.slow.spec.ts', '8 passed, 2 failed'],
  ])('fails if "npm %s" does, and ends with the command that repeats the failure', async (failing, ...lastLines) => {
    expect(await runCi([], failing)).toMatchObject({ status: 1, lastLines });
  });

  it.each(['4/3', '0/3', 'all'])('refuses the part "%s"', async (part) => {
    expect(await runCi([part])).toMatchObject({ status: 2, steps: [] });
  });
});
