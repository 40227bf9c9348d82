import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';

/** What `npm run demo -- --json` prints once it is ready. */
export interface Ready {
  readonly url: string;
  readonly startPage: string;
  readonly dataDirectory: string;
  readonly association: string;
  /** By association. */
  readonly members: Readonly<Record<string, readonly string[]>>;
  readonly assets: Readonly<Record<string, Readonly<Record<string, string>>>>;
  readonly purchases: { readonly settled: readonly string[]; readonly failed: string; readonly underway: string };
  readonly tokens: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** Links into the console, by role. */
  readonly links: Readonly<Record<string, string>>;
  readonly query: string;
  /** For the examples, as one who has asked for seed in the purchase underway and has not committed yet. */
  readonly variables: Readonly<Record<'settledId' | 'underwayId' | 'enterpriseId' | 'assetId', string>>;
}

/** Starts the demonstration in a process of its own. */
export function spawnDemo(words: readonly string[], settings: object = {}) {
  const child = spawn(process.execPath, ['dist/apps/demo/src/main.js', ...words], {
    env: { ...process.env, ...settings },
  });
  child.stderr.pipe(process.stderr);
  // The server shares the demo's standard error, so this waits for both.
  const ended = once(child, 'close');
  const stop = (signal?: NodeJS.Signals) => {
    child.kill(signal);
    return ended;
  };
  return { child, ended, stop };
}

/** Reads the output of `--json`. @throws if the demonstration ends before it is ready */
export async function waitUntilReady({ child, ended }: ReturnType<typeof spawnDemo>): Promise<Ready> {
  for await (const line of createInterface({ input: child.stdout })) return JSON.parse(line) as Ready;
  throw new Error(`The demonstration ended with ${String(await ended)}.`);
}

/** The settings that give a process this folder for temporary files, on every system. */
export const withTemporaryFolder = (folder: string) => ({ TMPDIR: folder, TEMP: folder });
