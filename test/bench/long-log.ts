// Data directories with a log of many years, and servers that start on them.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { openSqliteEventStore } from '@jointly/event-store';
import { partsOf, type HealthReport } from '@jointly/installation';
import { days } from '@jointly/kernel';
import { settledPurchases } from './history';
import { processorTime } from './processor-time';
import { withSupplierPaid } from './supplier-paid';
import { write } from './write';

const members = 50;
const eventsOfPurchase = 521;

/** A directory that is removed when the bench ends. */
export function newDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), 'jointly-bench-start-'));
  process.once('exit', () => rmSync(directory, { recursive: true, force: true }));
  return directory;
}

/** A data directory with nothing but a log and its keys. The log is written once, and kept for later runs. */
export async function directoryWithLog(events: number, years: number): Promise<string> {
  const kept = join(tmpdir(), `jointly-bench-${events}-events-in-${years}-years`);
  if (!existsSync(kept)) renameSync(await writeLog(events, years), kept);
  const directory = newDirectory();
  for (const part of ['log', 'keys']) cpSync(join(kept, part), join(directory, part), { recursive: true });
  return directory;
}

async function writeLog(events: number, years: number): Promise<string> {
  const directory = newDirectory();
  // A server makes the keys, and appoints the first operator.
  await (await startServer({ JOINTLY_DATA_DIR: directory })).stop();
  const store = await openSqliteEventStore({ directory: join(directory, 'log'), clock: 'controlled' });
  const purchases = Math.ceil(events / eventsOfPurchase);
  const apart = Math.floor(days(365 * years) / purchases);
  await write(store, withSupplierPaid(settledPurchases(members, purchases, apart)));
  await store.close();
  return directory;
}

/** A server whose read models and processes have reached the end of the log, and what it took to get there. */
export interface Started {
  readonly seconds: number;
  readonly processorSeconds: number;
  /** The most bytes that were seen in use on the heap of each thread, including garbage. */
  readonly heaps: Readonly<Record<string, number>>;
  /** What it logged until it accepted connections. */
  readonly messages: readonly string[];
  stop(): Promise<void>;
}

/** Starts the server with the options of `npm start`. */
export async function startServer(settings: Readonly<Record<string, string>>): Promise<Started> {
  const began = performance.now();
  const options = ['--max-old-space-size=768', '--max-semi-space-size=32', '--no-allocation-site-pretenuring'];
  const env = { ...process.env, JOINTLY_PORT: '0', JOINTLY_CLOCK: 'controlled', JOINTLY_LOG_LEVEL: 'silent' };
  const child = spawn(process.execPath, [...options, join(__dirname, '../../apps/api/src/main.js')], {
    env: { ...env, ...settings },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  process.once('exit', () => child.kill());
  const ended = once(child, 'exit');
  const { url, messages } = await untilListening(child.stdout);
  child.stdout.resume();
  const heaps = await heapsUntilCaughtUp(url);
  const stop = async (): Promise<void> => {
    child.kill();
    await ended;
  };
  const seconds = (performance.now() - began) / 1_000;
  return { seconds, processorSeconds: processorTime([child.pid!]), heaps, messages, stop };
}

/** Reads a server's output until it prints its address. The rest is thrown away. */
async function untilListening(output: Readable): Promise<{ url: string; messages: string[] }> {
  const messages: string[] = [];
  for await (const line of createInterface(output)) {
    const { listening: url, msg = '' } = JSON.parse(line) as { listening?: string; msg?: string };
    if (url !== undefined) return { url, messages };
    messages.push(msg);
  }
  throw new Error('The server ended before it accepted connections.');
}

/** It asks less often as time goes on, since each answer costs the server a little. */
async function heapsUntilCaughtUp(url: string): Promise<Started['heaps']> {
  const most: Record<string, number> = {};
  const began = performance.now();
  for (;;) {
    const report = (await (await fetch(`${url}/health/ready`)).json()) as HealthReport;
    for (const [thread, bytes] of Object.entries(report.heaps)) most[thread] = Math.max(most[thread] ?? 0, bytes);
    const failed = partsOf(report).find(({ state }) => state === 'stopped' || state === 'parked');
    if (failed) throw new Error(`${failed.name} has stopped: ${failed.error}`);
    if (report.ready && partsOf(report).every(({ state, lag }) => state === 'running' && lag === 0)) return most;
    await sleep(Math.min(50 + (performance.now() - began) / 50, 1_000));
  }
}
