import { cpSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import {
  backUpLog,
  CommandExecutor,
  openSqliteEventStore,
  openSqliteFeed,
  restoreLog,
  upToHead,
  type Position,
  type SequencedEvent,
} from '@jointly/event-store';
import { allProcesses } from '@jointly/domain';
import { createSealer, openKeys } from '@jointly/privacy';
import { Consequences, ControlledClock, hasConsequences, ProcessDatabase, startProcesses } from '@jointly/processes';
import { aggregates, registry } from '@jointly/installation';

/**
 * Lets all processes read the log of a stopped server from the beginning, as after a restore, since a backup has no
 * `processes.db`. Whatever is shown is folded from the log: if no event is added, books, phases and indicators stay.
 * @returns the errors of parked processes, and the events that were added
 */
export async function startOver(directory: string): Promise<readonly string[]> {
  const events = await eventsAfter(directory);
  if (!hasConsequences(events, allProcesses)) return [];
  const keys = openKeys(join(directory, 'keys'));
  const store = await openSqliteEventStore({ directory: join(directory, 'log') });
  const sealer = createSealer(keys.store, keys.secrets, () => undefined);
  const clock = new ControlledClock(events.at(-1)!.recordedAt);
  const newExecutor = () => new CommandExecutor({ store, registry, aggregates, sealer, clock });
  // The server may have been stopped before everything was done that follows from the last events.
  if (existsSync(join(directory, 'processes.db'))) await runProcesses(directory, 'processes.db', newExecutor());
  const head = await store.head();
  const parked = await runProcesses(directory, 'processes-again.db', newExecutor());
  for (const opened of [store, keys.store]) await opened.close();
  return [...parked, ...(await eventsAfter(directory, head)).map(({ type, stream }) => `${type} in ${stream}`)];
}

/** Makes a data directory from a backup of another one, with copies of its keys. @returns the new directory */
export async function restoredCopy(directory: string, restored: string): Promise<string> {
  const backup = join(restored, 'backup');
  await backUpLog({ directory: join(directory, 'log'), to: backup });
  await restoreLog({ backup, directory: join(restored, 'log') });
  for (const name of ['keys', 'auth'])
    if (existsSync(join(directory, name))) cpSync(join(directory, name), join(restored, name), { recursive: true });
  return restored;
}

/** Runs the processes from the checkpoints in a file to the end of the log. @returns the errors of parked ones */
async function runProcesses(directory: string, file: string, executor: CommandExecutor): Promise<string[]> {
  const feed = openSqliteFeed(join(directory, 'log'));
  const consequences = new Consequences(allProcesses, (request) => executor.execute(request), feed);
  const database = new ProcessDatabase(join(directory, file));
  const processes = [...consequences.processes, consequences.leaving(database)];
  const running = await startProcesses({ feed, registry, database, processes, onFault: () => undefined });
  await running.settled();
  const parked = running.status().flatMap(({ error }) => error ?? []);
  await running.stop();
  for (const opened of [database, feed]) await opened.close();
  return parked;
}

/** The events of a data directory's log after a position; by default, all of them. */
export async function eventsAfter(directory: string, position: Position = 0n): Promise<readonly SequencedEvent[]> {
  const feed = openSqliteFeed(join(directory, 'log'));
  const events: SequencedEvent[] = [];
  for await (const batch of upToHead(feed, position)) events.push(...batch.events);
  await feed.close();
  return events;
}
