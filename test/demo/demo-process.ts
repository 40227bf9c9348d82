import type { ChildProcess } from 'node:child_process';
import { createInterface } from 'node:readline';

/** What `npm run demo -- --json` prints once it is ready. */
export interface Ready {
  readonly url: string;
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

export function firstLine({ stdout }: ChildProcess): Promise<[string]> {
  return new Promise((resolve) => createInterface({ input: stdout! }).once('line', (line) => resolve([line])));
}

/** Rejects when the process ends, so that a test does not wait for a demonstration that has failed. */
export function ended(child: ChildProcess): Promise<never> {
  return new Promise((_, reject) =>
    child.once('exit', (code) => reject(new Error(`The demonstration ended with ${code}.`))),
  );
}
