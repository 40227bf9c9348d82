// Measures what a server spends on one page.
import { readdirSync, readFileSync } from 'node:fs';
import { sum } from 'es-toolkit';
import type { Client } from '../../support/harness/client';

export interface Measured {
  /** The processor time of all of the server's threads, in milliseconds. */
  readonly time: number;
  readonly kilobytes: number;
}

/** Unlike the ticks in `stat`, this counts nanoseconds. */
const timeOfThread = (pid: number, thread: number | string): number =>
  parseInt(readFileSync(`/proc/${pid}/task/${thread}/schedstat`, 'utf8')) / 1e6;

export const timeOfThreads = (pid: number): number =>
  sum(readdirSync(`/proc/${pid}/task`).map((thread) => timeOfThread(pid, thread)));

export async function measure(pid: number, open: () => Promise<Response>): Promise<Measured> {
  const before = timeOfThreads(pid);
  const { byteLength } = await (await open()).arrayBuffer();
  return { time: timeOfThreads(pid) - before, kilobytes: byteLength / 1_000 };
}

/**
 * Somebody else sends one simple query after another meanwhile. The result is the most processor time that the main
 * thread used between a query and its answer: the longest wait on a machine that has nothing else to do.
 */
export async function longestWait(pid: number, bystander: Client, open: () => Promise<Response>): Promise<number> {
  let longest = 0;
  let isOver = false;
  const over = measure(pid, open).finally(() => (isOver = true));
  while (!isOver) {
    const before = timeOfThread(pid, pid);
    await bystander.send('{ me { roles } }');
    longest = Math.max(longest, timeOfThread(pid, pid) - before);
  }
  await over;
  return longest;
}
