import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { cpus, totalmem } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { compareRow, runBeside } from './beside';
import { median, type Bench, type Cost, type Figure } from './figures';

// One bench after another, each in its own process, so that none inherits another's heap or warmed-up code.
// `npm run bench -- round` runs those whose name contains "round". A number after it is the size, and a word is the
// part to run, for benches that have them. `--beside FOLDER` measures another built checkout too.
// `--tiny` runs each bench once at a tiny size.
const suffix = '.bench.js';
const { values: options, positionals: words } = parseArgs({
  options: { one: { type: 'string' }, beside: { type: 'string' }, tiny: { type: 'boolean' } },
  allowPositionals: true,
});

if (options.one) void runOne(options.one, words);
else runAll(words[0]);

async function runOne(name: string, [asked, ...more]: readonly string[]): Promise<void> {
  const { bench } = (await import(join(__dirname, name + suffix))) as { bench: Bench };
  const size = options.tiny ? bench.tinySize : more.map(Number).find((number) => number > 0);
  const part = more.find((word) => Number.isNaN(Number(word)));
  if (bench.onRequest && asked !== name && !options.tiny)
    console.log(`| ${name}: only with \`npm run bench -- ${name}\` | | | | | |`);
  else {
    const theirRows = options.beside ? runBeside(options.beside, name, bench, words) : [];
    for (const figure of await bench.run(size, part, options.beside))
      console.log(compareRow('used' in figure ? costRow(figure) : row(figure), theirRows));
    if (theirRows.some(Boolean)) console.log(`\nFurther rows of ${options.beside}:\n${theirRows.join('\n')}`);
  }
  // A long table may not have left the pipe yet.
  process.stdout.write('', () => process.exit(0));
}

/** The bench with this name, or else all whose names contain it. */
function benchesFor(asked: string): string[] {
  const all = readdirSync(__dirname).flatMap((file) => (file.endsWith(suffix) ? file.slice(0, -suffix.length) : []));
  const found = all.includes(asked) ? [asked] : all.filter((name) => name.includes(asked));
  if (found.length > 0) return found;
  console.error(`There is no bench "${asked}". Choose one of: ${all.join(', ')}.`);
  return process.exit(1);
}

function runAll(asked = ''): void {
  const names = benchesFor(asked);
  console.log(`${machine()}\n`);
  console.log('| what | Jointly | bare | ratio | goal | |\n| --- | ---: | ---: | ---: | ---: | --- |');
  for (const name of names) {
    const { stdout, status } = spawnSync(process.execPath, [__filename, '--one', name, ...process.argv.slice(2)], {
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    process.stdout.write(stdout);
    if (status === 0) continue;
    console.log(`| ${name} did not finish | | | | | |`);
    process.exitCode = 1;
  }
}

function row({ name, ours, bare, unit, goal, note }: Figure): string {
  const ratio = median(ours) / median(bare);
  const verdict = goal === undefined ? '' : `${goal}${ratio < goal ? ' (missed)' : ''}`;
  const rate = (values: readonly number[]) => `${Math.round(median(values)).toLocaleString('en')} ${unit}/s`;
  return `| ${name} | ${rate(ours)} | ${rate(bare)} | ${ratio.toFixed(2)} | ${verdict} | ${note ?? ''} |`;
}

function costRow({ name, used, unit, atMost, note }: Cost): string {
  const value = median(used);
  const verdict = atMost === undefined ? '' : `at most ${atMost} ${unit}${value > atMost ? ' (missed)' : ''}`;
  const shown = value.toLocaleString('en', { maximumFractionDigits: value < 10 ? 2 : 0 });
  return `| ${name} | ${shown} ${unit} | | | ${verdict} | ${note ?? ''} |`;
}

function machine(): string {
  const processors = cpus();
  const memory = Math.round(totalmem() / 2 ** 30);
  return `Node ${process.versions.node}, ${processors.length} × ${processors[0]?.model ?? 'unknown'}, ${memory} GB, ${process.platform}; medians of interleaved rounds.`;
}
