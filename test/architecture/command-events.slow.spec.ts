import { execFileSync } from 'node:child_process';

it('The audit knows every event that the source lets a command write', () => {
  expect(execFileSync(process.execPath, ['scripts/command-events.mjs', '--check'], { encoding: 'utf8' })).toBe('');
});
