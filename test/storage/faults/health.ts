import { setTimeout as pause } from 'node:timers/promises';
import type { SpawnedServer } from '../../support/harness/spawned-server';

interface Part {
  readonly name?: string;
  readonly state: string;
  readonly error?: string;
}

interface Health extends Record<'log' | 'clock' | 'keys', Part> {
  readonly status: 'ready' | 'impaired' | 'not ready';
  readonly processes: readonly Part[];
}

/** The highest value of a metric over all its labels. The alerts in docs/operations/monitoring.md look at the same. */
export async function highest(name: string, { url }: SpawnedServer): Promise<number> {
  const metrics = await (await fetch(`${url}/metrics`)).text();
  const values = metrics.split('\n').filter((line) => line.startsWith(`${name}{`));
  return Math.max(...values.map((line) => Number(line.slice(line.lastIndexOf(' ')))));
}

/**
 * Waits until the server reports this status, for three minutes at most. Refused connections are ignored, since the
 * server may be restarting.
 */
export async function whenHealthIs(status: Health['status'], { url }: SpawnedServer): Promise<Health> {
  let health: Health | undefined;
  for (const end = Date.now() + 180_000; Date.now() < end; await pause(20)) {
    const answer = await fetch(`${url}/health/ready`).catch(() => undefined);
    health = (await answer?.json()) as Health | undefined;
    if (health?.status === status) return health;
  }
  throw new Error(`The server did not become ${status}: ${JSON.stringify(health)}`);
}
