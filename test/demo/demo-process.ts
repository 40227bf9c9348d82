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

/** Plays the demonstration in a process of its own. @throws if it ends before it is ready */
export async function playDemo(settings: object = {}): Promise<{ ready: Ready; stop: () => Promise<unknown> }> {
  const demo = spawn(process.execPath, ['dist/apps/demo/src/main.js', '--json'], {
    env: { ...process.env, ...settings },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const ended = once(demo, 'exit');
  const stop = () => {
    demo.kill();
    return ended;
  };
  for await (const line of createInterface({ input: demo.stdout })) return { ready: JSON.parse(line) as Ready, stop };
  throw new Error(`The demonstration ended with ${String(await ended)}.`);
}
