// What an operator sees: the output of the shipped commands, and the server's log.
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { eventually } from '../../support/harness/client';

export const runShipped = (command: string, settings: Record<string, string>) =>
  new Promise<{ code: unknown; text: string }>((resolve) => {
    const args = ['dist/apps/cli/src/main.js', ...command.split(' ')];
    execFile(process.execPath, args, { env: { PATH: '/nowhere', ...settings } }, (error, out, err) =>
      resolve({ code: error?.code ?? 0, text: out + err }),
    );
  });

/** A wrapper for a server, which copies its log to a file. */
export const loggingTo = (file: string): string[] => ['bash', '-c', 'exec "$@" > >(tee "$0")', file];

export const waitForLog = (file: string, wanted: RegExp): Promise<string> =>
  eventually(
    async () => readFileSync(file, 'utf8'),
    (text) => wanted.test(text),
    60_000,
  );
