import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { itWith } from '../../storage/faults/real-faults';
import { freshDirectory } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';

/** Starts an empty server in a pseudo-terminal, and returns what that shows once the server has said how to begin. */
async function startInTerminal(redirection: string, settings: Record<string, string> = {}): Promise<string> {
  const directory = freshDirectory();
  const command = `exec "${process.execPath}" dist/apps/api/src/main.js ${redirection}`;
  const env = { PATH: process.env.PATH, JOINTLY_PORT: '0', JOINTLY_DATA_DIR: join(directory, 'data'), ...settings };
  const terminal = spawn('script', ['-qfec', command, '/dev/null'], { env });
  const ended = once(terminal, 'exit');
  afterTest(async () => {
    const controlC = '\x03';
    terminal.stdin.write(controlC);
    await ended;
    rmSync(directory, { recursive: true });
  });
  let shown = '';
  await new Promise<void>((resolve) => {
    terminal.once('exit', () => resolve());
    terminal.stdout.on('data', (chunk) => {
      shown += String(chunk);
      if (/jointly setup|\/enter\/setup\/\w+\s/.test(shown)) resolve();
    });
  });
  return shown;
}

itWith(['script'], 'An empty server shows a terminal its setup link, outside the log', async () => {
  const lines = (await startInTerminal('')).split('\n').filter((line) => line.includes('/enter/setup/'));
  expect(lines).toEqual([expect.stringMatching(/^ +http\S+\s*$/)]);
  expect(await (await fetch(lines[0]!.trim())).text()).toContain('Create your association');
});

itWith(['script'], 'With a pipe, or with the image’s setting, it only names the command', async () => {
  const [, setting = ''] = /^ENV JOINTLY_SETUP_LINK=(\w+)/m.exec(readFileSync('Dockerfile', 'utf8')) ?? [];
  for (const shown of [
    await startInTerminal('2>&1 | cat'),
    await startInTerminal('', { JOINTLY_SETUP_LINK: setting }),
  ]) {
    expect(shown).toContain('jointly setup');
    expect(shown).not.toContain('/enter/setup/');
  }
});
