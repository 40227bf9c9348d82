import { existsSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { DatabaseInspection, LogLocked, openSqliteFeed, type EventFeed, type Position } from '@jointly/event-store';
import { Failure } from '@jointly/terminal';
import type { Command } from 'commander';
import { isInstallation } from '../audit/owner';
import { withProgress } from '../with-progress';
import { embedded, openOnDatabase } from './places';

const maxStandstillMs = 15_000;

/** Whether the running command was given `--require-current`. */
let requiresCurrent = false;

/** Gives the option `--require-current` to those subcommands of the group that catch up. */
export function withRequireCurrent(group: Command, catchesUp: (name: string) => boolean): Command {
  for (const command of group.commands.filter((subcommand) => catchesUp(subcommand.name())))
    command.option('--require-current', 'fail if the copy of a log on EventStoreDB can’t catch up');
  return group.hook('preAction', (_group, command) => {
    requiresCurrent = Boolean(command.opts()['requireCurrent']);
  });
}

/**
 * Brings the local copy of a log on EventStoreDB up to date. Any other log is left alone. If the copy can't catch up,
 * this only prints a warning: after a loss of the database, the copy may be all that is left to read.
 * @throws Failure instead, with `--require-current`
 */
export async function catchUp(directory: string, url: string): Promise<void> {
  const isCopy = basename(resolve(directory)) === 'log-copy' && existsSync(join(directory, 'log.db'));
  if (!isCopy) return;
  try {
    if (url === embedded) throw new Error('Set JOINTLY_EVENT_STORE_URL, so that it can catch up.');
    await advanceTo(await readEndOfOriginal(directory, url), directory, url);
  } catch (error) {
    const message = `${directory} is a copy, and may lack the newest events. ${(error as Error).message}`;
    if (requiresCurrent) throw new Failure(message);
    console.error(`Warning: ${message}`);
  }
}

async function readEndOfOriginal(directory: string, url: string): Promise<Position> {
  const database = new DatabaseInspection(url);
  try {
    await database.requireOriginalOf(directory);
    return await database.head();
  } finally {
    await database.close();
  }
}

/** An open log fills its copy. If a server has the log open, that server does. */
async function advanceTo(end: Position, directory: string, url: string): Promise<void> {
  if ((await withCopy(directory, (copy) => copy.head())) >= end) return;
  const dataDir = dirname(resolve(directory));
  if (!isInstallation(dataDir)) throw new Error('It is behind the database. Use the data directory of a server.');
  const log = await openOnDatabase(url, dataDir, { keepsCopy: true }).catch((error: unknown) => {
    if (error instanceof LogLocked) return undefined;
    throw error;
  });
  await withCopy(directory, (copy) => waitWhileMoving(copy, end)).finally(() => log?.close());
  if (log) console.error(`${directory} has caught up. The server’s figures follow at its next start or rebuild.`);
}

function withCopy<Result>(directory: string, use: (copy: EventFeed) => Promise<Result>): Promise<Result> {
  const copy = openSqliteFeed(directory);
  return use(copy).finally(() => copy.close());
}

const waitWhileMoving = (copy: EventFeed, end: Position): Promise<void> =>
  withProgress('Catching up', end, async (onProgress) => {
    let last = { head: 0n, at: Date.now() };
    for (let head = await copy.head(); head < end; head = await copy.head()) {
      if (head > last.head) last = { head, at: Date.now() };
      if (Date.now() - last.at > maxStandstillMs)
        throw new Error('It is behind the database, and gets no further. Run `jointly doctor`.');
      onProgress(head);
      await sleep(50);
    }
  });
