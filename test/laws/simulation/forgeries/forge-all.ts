// Law 10: no command passes with a person who may not send it.
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { parseLogEntry, type Entry } from '@jointly/audit';
import { entriesOf } from '@jointly/audit/testing';
import { allCommands, systemOnly } from '@jointly/domain';
import type { World } from '@jointly/domain/testing';
import { LogRows } from '@jointly/event-store';
import { releasedData, releases, type Release } from '../../../released/release';
import { Forger, type Attempts } from './forger';

/** These actors really may send the command. */
export const allowedForgeries = [
  // The installation has the rights of its operators.
  'CreateAssociation by the system',
  // Only in logs without recorded ids. They name whoever sent a request that needed the figure.
  'NoteNetAssets by a former officer',
  'NoteNetAssets by a plain member',
  'NoteNetAssets by the system',
  // The server sends these when it has told the suppliers itself.
  'RecordBidDeadlineTold by the system',
  'RemindSuppliers by the system',
];

function readReleasedLog(release: Release): Entry[] {
  const directory = releasedData(release);
  const log = new LogRows(join(directory, 'log'));
  const rows = log.trees().flatMap(({ association, size }) => [...log.rows(association, 1, size)]);
  log.close();
  rmSync(directory, { recursive: true });
  return rows.map(({ sequence, body }) => parseLogEntry(sequence, body));
}

/** Forges the commands of these worlds and of the released logs. Lists what was not tried, and what went unnoticed. */
export function forgeAll(worlds: readonly Pick<World, 'log'>[]) {
  const attempts: Attempts = { commands: new Set(), ways: new Set(), passed: new Set() };
  for (const { log } of worlds) new Forger(attempts).read(entriesOf(log));
  for (const release of releases) new Forger(attempts).read(readReleasedLog(release));
  // `systemOnly` reads nothing but the actor, so its commands need no example each.
  const notForged = allCommands
    .filter(({ type, policies }) => !attempts.commands.has(type) && !policies.includes(systemOnly))
    .map(({ type }) => type);
  return { notForged, passed: [...attempts.passed].sort() };
}
