import { readdirSync, readFileSync } from 'node:fs';
import { dependsOnClock } from './clock-refusals';
import { readLanguageFile } from './files';

describe('A refusal names the server’s time', () => {
  it('if its rule compares something with `now`', () => {
    const codes = readdirSync('libs/domain/src', { recursive: true, encoding: 'utf8' })
      .filter((file) => file.endsWith('.ts') && !file.endsWith('.spec.ts'))
      .flatMap((file) => readFileSync(`libs/domain/src/${file}`, 'utf8').split(';\n'))
      .filter((statement) => /\bnow [<>]| [<>]=? (\w+[.(])?now\b/.test(statement))
      .flatMap((statement) => statement.match(/(?<=efusal\(')[A-Z_]+/g) ?? []);
    expect(codes.length).toBeGreaterThan(40);
    // This one asks whether a licence has changed since a proposal.
    expect(codes.filter((code) => !dependsOnClock(code))).toEqual(['NOTHING_TO_WITHDRAW']);
  });

  it('if its sentence speaks of the future, the past or a time to wait for', () => {
    const aboutClock = /in the (future|past)|has (passed|expired)|too late|\{(until|earliest)\}/;
    const codes = Object.entries(readLanguageFile('en'))
      .filter(([key, text]) => key.startsWith('refusal.') && aboutClock.test(String(text)))
      .map(([key]) => key.slice('refusal.'.length));
    expect(codes.length).toBeGreaterThan(15);
    expect(codes.filter((code) => !dependsOnClock(code))).toEqual([]);
  });
});
