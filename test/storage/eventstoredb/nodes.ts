import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openEventStoreDb, type EventStoreDbOptions } from '@jointly/event-store';
import { deliveredAfter } from '../contract/example-events';
import type { StandIn } from './stand-in/stand-in';

export type Log = Awaited<ReturnType<typeof openEventStoreDb>>;

/**
 * Opens logs on a stand-in of EventStoreDB, as Jointly's servers ("nodes") do, and cleans up after them. The timeouts
 * are long enough for a busy machine.
 */
export class Nodes {
  private readonly logs: Log[] = [];
  private readonly directories: string[] = [];

  newDirectory(): string {
    const directory = mkdtempSync(join(tmpdir(), 'jointly-nodes-'));
    this.directories.push(directory);
    return directory;
  }

  /** Opens a log. Its local copy is in a new directory, unless the options name one. */
  async open(standIn: StandIn, options: Partial<EventStoreDbOptions> = {}): Promise<Log> {
    const directory = options.directory ?? this.newDirectory();
    const times = { callTimeout: 2_000, patience: 60_000, quiet: 150 };
    const log = await openEventStoreDb({ url: standIn.url, clock: 'controlled', ...times, ...options, directory });
    this.logs.push(log);
    return log;
  }

  async discard(): Promise<void> {
    await Promise.all(this.logs.map((log) => log.close()));
    for (const directory of this.directories) rmSync(directory, { recursive: true, force: true });
  }
}

export async function until(condition: () => boolean): Promise<void> {
  const deadline = Date.now() + 120_000;
  while (!condition()) {
    if (Date.now() > deadline) throw new Error(`This did not come true: ${condition.toString()}`);
    await new Promise((resolve) => setTimeout(resolve, 10));
  }
}

/** Resolves when the copy of a log is complete, so that its node reads nothing more in the background. */
export async function isComplete(log: Log): Promise<void> {
  await until(() => log.status().state === 'running');
  await deliveredAfter(log);
}
