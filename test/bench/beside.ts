// Compares a bench with the same bench of another built checkout.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import type { Bench } from './figures';

/** Runs a bench in another checkout, and returns the lines that it prints. There are none if it lacks that bench. */
export function runBeside(folder: string, name: string, bench: Bench, words: readonly string[]): string[] {
  if (bench.measuresBeside) return [];
  const theirBenches = resolve(folder, 'dist/test/bench');
  if (!existsSync(theirBenches)) throw new Error(`${folder} is not built. Run "node scripts/build.mjs test" there.`);
  const benches = bench.onlyAsksServer ? __dirname : theirBenches;
  if (!existsSync(join(benches, `${name}.bench.js`))) return [];
  // The read models of the two checkouts differ, so each keeps data of its own.
  const kept = process.env['JOINTLY_BENCH_DATA'];
  const { stdout, status } = spawnSync(process.execPath, [join(benches, 'run.js'), '--one', name, ...words], {
    cwd: folder,
    env: { ...process.env, ...(kept && { JOINTLY_BENCH_DATA: resolve(kept, basename(resolve(folder))) }) },
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  if (status !== 0) throw new Error(`The bench "${name}" did not finish in ${folder}.`);
  return stdout.split('\n');
}

/** Adds the other checkout's figure to a row, and the ratio of the two. Each of `theirRows` is used once and removed. */
export function compareRow(ourRow: string, theirRows: string[]): string {
  const [, name, ours = ''] = ourRow.split('|');
  const index = theirRows.findIndex((row) => row.startsWith(`|${name}|`));
  if (index < 0) return ourRow;
  const theirs = theirRows.splice(index, 1)[0]?.split('|')[2] ?? '';
  const ratio = toNumber(ours) / toNumber(theirs);
  return ourRow.replace(/\|$/, `(${ratio.toFixed(2)} × the other checkout’s ${theirs.trim()}) |`);
}

const toNumber = (cell: string): number => Number.parseFloat(cell.replaceAll(',', ''));
