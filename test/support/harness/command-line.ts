import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { mock } from 'node:test';
import { format } from 'node:util';
import { report } from '@jointly/terminal';
import { commandLine } from '../../../apps/cli/src/command-line';

/** The exit code of a command, and what it wrote to stdout and stderr. */
export interface Ran {
  readonly code: number;
  readonly out: string;
  readonly err: string;
}

/**
 * Runs a command on a data directory, in the process of its test: a process of its own would take most of its time to
 * load the code. test/journeys/operator/installed.slow.spec.ts runs the shipped file.
 */
export async function jointly(directory: string, args: readonly string[], settings: object = {}): Promise<Ran> {
  const environment = process.env;
  process.env = { ...environment, JOINTLY_DATA_DIR: directory, ...settings };
  const written = { out: '', err: '' };
  const captureInto =
    (stream: keyof typeof written, toText: (...parts: unknown[]) => string = String) =>
    (...parts: unknown[]): true => {
      written[stream] += toText(...parts);
      return true;
    };
  const formatLine = (...parts: unknown[]): string => `${format(...parts)}\n`;
  // The simulation runs without Jest, so these are Node's mocks.
  const spies = [
    mock.method(process.stdout, 'write', captureInto('out')),
    mock.method(process.stderr, 'write', captureInto('err')),
    mock.method(console, 'log', captureInto('out', formatLine)),
    mock.method(console, 'error', captureInto('err', formatLine)),
  ];
  try {
    await commandLine().parseAsync(args, { from: 'user' }).catch(report);
    return { code: Number(process.exitCode ?? 0), ...written };
  } finally {
    for (const spy of spies) spy.mock.restore();
    process.exitCode = undefined;
    process.env = environment;
  }
}

/** Exports the log of an association, and expects `jointly audit verify` to find no fault in it. */
export async function expectSoundLog({ directory }: { directory: string }, association: string): Promise<void> {
  const file = join(directory, `${association}.ndjson`);
  rmSync(file, { force: true });
  await jointly(directory, ['audit', 'export', association, '--to', file]);
  const { code, out, err } = await jointly(directory, ['audit', 'verify', file]);
  expect(code === 0 ? 'sound' : out + err).toBe('sound');
}
