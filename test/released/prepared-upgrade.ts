// Prepares an upgrade of a release's data. The release's server is played by its lock and by its own last events.
import { createHash } from 'node:crypto';
import { copyFileSync, existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { holdLock } from '@jointly/event-store';
import { projectionPath } from '@jointly/projections';
import { readModels } from '@jointly/read-models';
import { openDatabase } from '@jointly/sqlite';
import { jointly } from '../support/harness/command-line';

/** Takes the events after a position out of a data directory's log. They can be written again one by one. */
export function holdBackEvents(directory: string, positionQuery: string) {
  const wholePath = join(directory, 'whole-log.db');
  copyFileSync(join(directory, 'log/log.db'), wholePath);
  const log = openDatabase(join(directory, 'log/log.db'));
  const guard = log.prepare<[], string>(`SELECT sql FROM sqlite_schema WHERE name = 'events_stay'`).pluck().get();
  log.exec(`DROP TRIGGER events_stay; DELETE FROM events WHERE position > (${positionQuery}); ${guard}`);
  log.prepare('ATTACH ? AS whole').run(wholePath);
  const write = log.prepare(`INSERT INTO main.events SELECT * FROM whole.events
    WHERE position > (SELECT max(position) FROM main.events) ORDER BY position LIMIT ?`);
  return {
    writeNext: () => write.run(1),
    writeRest(): void {
      write.run(-1);
      log.close();
      rmSync(wholePath);
    },
  };
}

const listFiles = (directory: string): string[] => readdirSync(directory, { recursive: true, encoding: 'utf8' });

const listPrepared = (directory: string): string[] => listFiles(directory).filter((file) => file.endsWith('.next'));

/** The hashes of the databases, apart from the log and the locks. */
const hashDatabases = (directory: string): string[] =>
  listFiles(directory)
    .filter((file) => /(?<!log|lock)\.db$/.test(file))
    .map((file) => `${file} ${hash(readFileSync(join(directory, file)))}`);

const hash = (bytes: Buffer): string => createHash('sha256').update(bytes).digest('hex');

/** Runs `jointly projections prepare` while events are written. It must add what the release lacks, and change nothing. */
export async function prepareUpgrade(directory: string): Promise<string> {
  const before = hashDatabases(directory);
  const files = listFiles(directory);
  const changed = readModels.map((model) => projectionPath('read', model)).filter((file) => !files.includes(file));

  const lock = holdLock(join(directory, 'log'));
  const lastEvents = holdBackEvents(directory, 'SELECT max(position) - 200 FROM events');
  const writing = setInterval(lastEvents.writeNext, 10);
  const prepared = await jointly(directory, ['projections', 'prepare']).finally(() => clearInterval(writing));
  lastEvents.writeRest();
  lock.close();

  expect(prepared).toMatchObject({ code: 0, out: expect.stringContaining(`Changed read models: ${changed.length}.`) });
  expect(hashDatabases(directory)).toEqual(before);
  const expectedFiles = [...changed, join('read', 'processes.db')].map((file) => `${file}.next`);
  expect(listPrepared(directory).toSorted()).toEqual(expectedFiles.toSorted());
  return directory;
}

/** The processes that have a checkpoint, in the server's database or in the prepared one. */
export function listCheckpoints(directory: string): string[] {
  const paths = ['processes.db', 'read/processes.db.next'].map((file) => join(directory, file));
  const names = paths.filter(existsSync).flatMap((path) => {
    const database = openDatabase(path, { readonly: true });
    const ofFile = database.prepare<[], string>('SELECT process FROM checkpoints').pluck().all();
    database.close();
    return ofFile;
  });
  return names.toSorted();
}

export function expectPreparedFilesTaken(directory: string): void {
  expect(listPrepared(directory)).toEqual([]);
}

/** The files of read models that this version does not use. */
export function listSupersededFiles(directory: string): string[] {
  const ownFiles = readModels.map((model) => projectionPath('read', model));
  return listFiles(directory).filter(
    (file) => /\.v\d+\.db/.test(file) && !ownFiles.some((own) => file.startsWith(own)),
  );
}
