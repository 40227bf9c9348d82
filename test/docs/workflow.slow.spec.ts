import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { itWith } from '../storage/faults/real-faults';

const { load } = jest.requireActual<{ load(text: string): unknown }>('js-yaml');
const file = '.github/workflows/ci.yml';

describe('The CI workflow', () => {
  it('calls .ci/run, and may only read the repository', () => {
    expect(load(readFileSync(file, 'utf8'))).toEqual(
      expect.objectContaining({
        permissions: { contents: 'read' },
        jobs: { test: expect.objectContaining({ steps: expect.arrayContaining([{ run: '.ci/run' }]) }) },
      }),
    );
  });

  itWith(['actionlint'], 'passes actionlint', async () => {
    expect(spawnSync('actionlint', [file], { encoding: 'utf8' })).toMatchObject({ status: 0, stdout: '', stderr: '' });
  });
});
