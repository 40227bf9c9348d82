import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { itWith } from '../storage/faults/real-faults';

const { load } = jest.requireActual('js-yaml');
const file = '.github/workflows/ci.yml';

describe('The CI workflow', () => {
  const { on, permissions, jobs } = load(readFileSync(file, 'utf8'));

  it('may only read the repository', () => {
    expect(permissions).toEqual({ contents: 'read' });
  });

  it('runs all parts of .ci/run', () => {
    expect(jobs.test.strategy.matrix).toEqual({ part: ['1/3', '2/3', '3/3'] });
    expect(jobs.test.steps).toContainEqual({ run: '.ci/run ${{ matrix.part }}' });
  });

  it('runs the long tests each night', () => {
    expect(on.schedule).toEqual([{ cron: expect.stringMatching(/^\d+ \d+ \* \* \*$/) }]);
    expect(jobs.long.if).toContain("github.event_name == 'schedule'");
    expect(jobs.long.steps).toContainEqual({ run: '.ci/long' });
    expect(readFileSync('.ci/long', 'utf8')).toContain('npm run test:long');
  });

  it('runs the README’s commands on macOS and Windows', () => {
    expect(jobs.readme.strategy.matrix).toEqual({ system: ['macos-latest', 'windows-latest'] });
    const commands = jobs.readme.steps.flatMap(({ run }: { run?: string }) => run ?? []);
    expect(commands).toEqual(['npm ci', 'npm test', expect.stringContaining('npm run --silent demo')]);
  });

  itWith(['actionlint'], 'passes actionlint', async () => {
    expect(spawnSync('actionlint', [file], { encoding: 'utf8' })).toMatchObject({ status: 0, stdout: '', stderr: '' });
  });
});
