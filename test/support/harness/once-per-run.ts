// Costly data that several specs need is made once. All workers of a run share the folder from jest/prepare.cjs.
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { inspect } from 'node:util';

type Fill<Result> = (folder: string) => Promise<Result>;
type Outcome<Result> = { readonly result?: Result; readonly failure?: string };

/**
 * The first caller with this name fills an empty folder, and all others wait for it. If it fails, they all fail.
 * @returns the folder, which nobody may change, and the result of `fill`, which must be JSON
 */
export async function oncePerRun<Result>(name: string, fill: Fill<Result>) {
  const folder = join(tmpdir(), `once-${name}`);
  const outcomeFile = `${folder}.json`;
  if (claim(folder)) {
    writeFileSync(`${outcomeFile}.part`, JSON.stringify(await tryToFill(folder, fill)));
    renameSync(`${outcomeFile}.part`, outcomeFile);
  }
  while (!existsSync(outcomeFile)) await pause(100);
  const { result, failure } = JSON.parse(readFileSync(outcomeFile, 'utf8')) as Outcome<Result>;
  if (failure) throw new Error(`"${name}" could not be made: ${failure}`);
  return { folder, result: result as Result };
}

/** Like `oncePerRun`, but each caller gets its own copy of the folder. */
export async function copyOfOncePerRun<Result>(name: string, fill: Fill<Result>) {
  const { folder, result } = await oncePerRun(name, fill);
  const copy = mkdtempSync(join(tmpdir(), `${name}-`));
  cpSync(folder, copy, { recursive: true });
  return { folder: copy, result };
}

/** Only one process can create a folder. */
function claim(folder: string): boolean {
  try {
    mkdirSync(folder, { mode: 0o700 });
    return true;
  } catch (error) {
    if (existsSync(folder)) return false;
    throw error;
  }
}

async function tryToFill<Result>(folder: string, fill: Fill<Result>): Promise<Outcome<Result>> {
  try {
    return { result: await fill(folder) };
  } catch (error) {
    return { failure: inspect(error) };
  }
}
