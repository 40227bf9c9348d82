// Checks that the data of every release must pass.
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { openSqliteEventStore } from '@jointly/event-store';
import { openDatabase } from '@jointly/sqlite';
import type { Health } from '../support/harness/caught-up';
import { jointly } from '../support/harness/command-line';
import { freshDirectory } from '../support/harness/spawned-server';

export function expectRunningProcesses({ processes }: Health): void {
  expect(processes.length).toBeGreaterThan(5);
  expect(processes.filter(({ state }) => state !== 'running')).toEqual([]);
}

/** Tables may differ only if the format version has changed. */
export async function expectTablesOfNewLog(dataDirectory: string): Promise<void> {
  const directory = freshDirectory();
  await (await openSqliteEventStore({ directory, clock: 'controlled' })).close();
  const released = layoutOf(join(dataDirectory, 'log'));
  const fresh = layoutOf(directory);
  rmSync(directory, { recursive: true });
  expect(fresh.format === released.format ? fresh : released).toEqual(released);
}

/** Runs `jointly audit verify`, by default on the whole directory. */
export async function expectNoFault(directory: string, args = [directory]): Promise<void> {
  const { code, out } = await jointly(directory, ['audit', 'verify', ...args]);
  expect([code, out]).toEqual([0, expect.stringContaining('No fault was found')]);
}

/** Verifies the export that the release wrote, with the key and the checkpoint that the auditor kept. */
export function expectSoundExport(directory: string, association: string): Promise<void> {
  const pathOf = (name: string): string => join(directory, 'export', name);
  const kept = ['--key', pathOf('log.key'), '--checkpoint', pathOf('kept.txt')];
  return expectNoFault(directory, [pathOf(`${association}.ndjson`), ...kept]);
}

export async function expectSoundStatements(directory: string, association: string): Promise<void> {
  const file = join(directory, `${association}.ndjson`);
  await jointly(directory, ['audit', 'export', association, '--to', file]);
  const { code, out } = await jointly(directory, ['audit', 'verify', file]);
  expect(out).toContain('Every line of the signed statement follows from the events.');
  expect(out).not.toContain('DIFFERS');
  expect(code).toBe(0);
}

/** The number of a log's format, and its tables without comments. */
function layoutOf(directory: string): { readonly format: unknown; readonly tables: readonly string[] } {
  const db = openDatabase(join(directory, 'log.db'), { readonly: true });
  const tables = db
    .prepare<[], string>("SELECT sql FROM sqlite_master WHERE type = 'table' ORDER BY name")
    .pluck()
    .all();
  const format = db.pragma('user_version', { simple: true });
  db.close();
  return { format, tables: tables.map((sql) => sql.replace(/--.*/g, '')) };
}
