// `npm run play-rounds -- <folder>` plays the order rounds of a folder of tables through GraphQL, on a server of its own.
// It ends with 0 only if every expected figure is equal, the books add up, and an audit accepts the log.
import { spawnSync } from 'node:child_process';
import { join, resolve } from 'node:path';
import { caughtUp } from '../harness/caught-up';
import { SpawnedServer } from '../harness/spawned-server';
import { Figures } from './figures';
import { Player, type Played } from './player';
import { differences, tablesIn, type Tables } from './tables';

/** Prints the result of one check. */
function passes(what: string, faults: readonly string[]): boolean {
  const lines = [`${what}: ${faults.length === 0 ? 'right' : `${faults.length} wrong`}`, ...faults.slice(0, 10)];
  process.stdout.write(`${lines.join('\n  ')}\n`);
  return faults.length === 0;
}

function auditFaults({ directory }: SpawnedServer, association: string): string[] {
  const file = join(directory, 'export.ndjson');
  return [
    ['export', association, '--to', file],
    ['verify', file],
  ].flatMap((command) => {
    const env = { PATH: process.env['PATH'], JOINTLY_DATA_DIR: directory };
    const ran = spawnSync(process.execPath, ['dist/apps/cli/src/main.js', 'audit', ...command], {
      env,
      encoding: 'utf8',
    });
    return ran.status === 0 ? [] : `${ran.stdout}${ran.stderr}`.trim().split('\n');
  });
}

async function isRight(server: SpawnedServer, tables: Tables): Promise<boolean> {
  const player = await Player.on(server, tables);
  const played: Played[] = [];
  for (const row of tables('rounds')) played.push(await player.play(row));
  await caughtUp(server);
  const figures = new Figures(player);
  for (const [at, { round, left_out }] of tables('rounds').entries())
    await figures.addRound(round!, played[at]!, left_out);
  const books = await figures.addYear();
  const results = Object.entries(figures.tables).map(([name, rows]) => {
    const expected = tables(`expected/${name}`);
    return passes(`${name}, ${expected.length} rows`, differences(expected, rows));
  });
  return [...results, passes('books', books), passes('audit', auditFaults(server, player.village.association))].every(
    Boolean,
  );
}

async function main(folder: string | undefined): Promise<void> {
  if (folder === undefined) throw new Error('Name the folder with the tables: npm run play-rounds -- <folder>');
  const tables = tablesIn(resolve(process.env['INIT_CWD'] ?? '.', folder));
  // A folder without tables is reported before a server starts.
  tables('rounds');
  // A few people do the work of a whole year at once.
  const server = await SpawnedServer.start(undefined, { JOINTLY_WORK_PER_PERSON: '1000000' });
  try {
    process.exitCode = (await isRight(server, tables)) ? 0 : 1;
  } finally {
    await server.discard();
  }
}

main(process.argv[2]).catch((error: Error) => {
  process.stderr.write(`${error.message}\n`);
  process.exitCode = 1;
});
