import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { sumBy } from 'es-toolkit';
import { root } from './tree';

/** Runs Jest in a process of its own. */
const runJest = (...args: string[]): Promise<{ failed: boolean; stdout: string; stderr: string }> =>
  new Promise((done) => {
    const env = { ...process.env, SPEC_TIMES: '' };
    execFile(process.execPath, ['node_modules/jest/bin/jest.js', '-i', ...args], { env }, (error, stdout, stderr) =>
      done({ failed: error !== null, stdout, stderr }),
    );
  });

const specsOf = async (...args: string[]): Promise<string[]> =>
  JSON.parse((await runJest('--listTests', '--json', ...args)).stdout);

const freshFolder = (): string => mkdtempSync(join(tmpdir(), 'jointly-jest-'));

describe('Jest', () => {
  it('assigns each spec file to exactly one of the quick, slow and long tests', async () => {
    const quick = await specsOf('--ignoreProjects=slow');
    const rest = await specsOf('--selectProjects=slow');
    const all = await specsOf(
      '--config',
      JSON.stringify({ roots: ['apps', 'libs', 'test'], testRegex: '\\.spec\\.tsx?$' }),
    );
    const long = await specsOf('--config=jest.long.config.cjs');
    const onlyLong = long.filter((path) => path.endsWith('.long.spec.ts'));
    expect([...quick, ...rest, ...onlyLong].sort()).toEqual(all.sort());
    expect(long.map((path) => relative(root, path))).toContain(join('test/storage/crash/log.slow.spec.ts'));
    expect(quick.map((path) => relative(root, path))).toContain(join('test/journeys/kinds/bulk-purchase.spec.ts'));
  });

  it('divides the slow specs into parts that take equally long', async () => {
    const { estimateSeconds } = jest.requireActual('../support/jest/spec-times.cjs');
    const parts = await Promise.all([1, 2, 3].map((part) => specsOf('--selectProjects=slow', `--shard=${part}/3`)));
    expect(parts.flat().sort()).toEqual((await specsOf('--selectProjects=slow')).sort());
    const seconds = parts.map((specs) => sumBy(specs, estimateSeconds));
    expect(Math.max(...seconds) / Math.min(...seconds)).toBeLessThan(1.01);
  });

  it('reports the functions that a spec called as covered, and no others', async () => {
    const folder = freshFolder();
    const coverage = ['--coverage', '--coverageReporters=json-summary', `--coverageDirectory=${folder}`];
    expect(await runJest(...coverage, 'libs/merkle/src/tree.spec.ts')).toMatchObject({ failed: false });
    const summary = JSON.parse(readFileSync(join(folder, 'coverage-summary.json'), 'utf8'));
    const functionsOf = (file: string) => summary[join(root, 'libs/merkle/src', file)].functions;
    expect(functionsOf('tree.ts').covered).toBeGreaterThan(2);
    expect(functionsOf('proof.ts')).toMatchObject({ covered: 0, pct: 0 });
  });

  it('fails a spec that mocks a module, and says why', async () => {
    const folder = freshFolder();
    const call = ['jest', "mock('node:os')"].join('.');
    writeFileSync(join(folder, 'mock.spec.ts'), `${call};\nit('passes', () => expect(1).toBe(1));`);
    const { transform } = jest.requireActual('../../jest.config.cjs').projects[0];
    const config = JSON.stringify({ rootDir: root, roots: [folder], transform });
    const { failed, stderr } = await runJest('--config', config);
    expect([failed, stderr]).toEqual([true, expect.stringContaining('jest.mock has no effect here')]);
  });

  it('fails a test that leaves a rejection unhandled', async () => {
    const folder = freshFolder();
    const body = "Promise.reject(new Error('Nobody waits for this.')); setTimeout(done, 10);";
    writeFileSync(join(folder, 'rejection.spec.ts'), `it('passes', (done) => { ${body} });`);
    const { transform, testEnvironment } = jest.requireActual('../../jest.config.cjs').projects[0];
    const config = JSON.stringify({ rootDir: root, roots: [folder], transform, testEnvironment });
    const { failed, stderr } = await runJest('--config', config);
    expect([failed, stderr]).toEqual([true, expect.stringContaining('Nobody waits for this.')]);
  });
});
