import { hash } from 'node:crypto';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { entriesOf, exported, purchase } from '@jointly/audit/testing';
import { verify } from './verify';

const invoice = '%PDF-1.7 An invoice';
const evidence = { uri: 'file:invoice.pdf', sha256: hash('sha256', invoice) };
const story = purchase().world.log.map((event) =>
  'evidence' in event.data ? { ...event, data: { ...event.data, evidence } } : event,
);
const lines = exported(entriesOf(story));

/** Runs the command, and returns its exit code and the lines that it printed. */
async function run(logLines: readonly string[], papers: readonly string[]) {
  const folder = mkdtempSync(join(tmpdir(), 'jointly-verify-'));
  const log = jest.spyOn(console, 'log').mockImplementation();
  try {
    mkdirSync(join(folder, 'papers'));
    for (const [index, paper] of papers.entries()) writeFileSync(join(folder, 'papers', `${index}.pdf`), paper);
    writeFileSync(join(folder, 'log.ndjson'), logLines.join('\n'));
    await verify(join(folder, 'log.ndjson'), { checkpoint: [], evidence: join(folder, 'papers') });
    return { code: process.exitCode ?? 0, printed: log.mock.calls.map(([line]) => line as string) };
  } finally {
    process.exitCode = undefined;
    log.mockRestore();
    rmSync(folder, { recursive: true });
  }
}

describe('`jointly audit verify`', () => {
  it.each([
    ['everything is there', lines, [invoice], 0, 'No fault was found: '],
    ['a paper was changed', lines, [`${invoice}.`], 2, 'Refused: something is wrong'],
    ['the folder of papers is empty', lines, [], 0, '1 paper is missing, as named above.'],
    ['a line was deleted', lines.toSpliced(19, 1), [invoice], 2, 'Refused: the log is not as it was recorded.'],
  ])('gives one verdict, at the end, if %s', async (_, logLines, papers, exitCode, verdict) => {
    const { code, printed } = await run(logLines, papers);
    expect([code, printed.at(-1)?.slice(0, verdict.length)]).toEqual([exitCode, verdict]);
    expect(printed.slice(0, -1).join('\n')).not.toMatch(/no fault|refused/i);
  });

  it('names a missing paper by its event and its hash', async () => {
    const sequence = story.findIndex(({ data }) => 'evidence' in data) + 1;
    const { printed } = await run(lines, []);
    expect(printed.join('\n')).toMatch(
      new RegExp(`^Missing: the paper of event ${sequence} .*${evidence.sha256}`, 'm'),
    );
  });

  it('names a deleted line as the only fault', async () => {
    const { printed } = await run(lines.toSpliced(19, 1), [invoice]);
    expect(printed.filter((line) => line.startsWith('Wrong'))).toEqual(['Wrong: event 20 of reop is missing.']);
  });
});
