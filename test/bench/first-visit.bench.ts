// The first page and the first search after a start. The server is started anew for each page.
import { rmSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import type { Browsing } from '../support/harness/sign-in';
import { SpawnedServer } from '../support/harness/spawned-server';
import { isTiny, type Bench, type Cost } from './figures';
import { openPage } from './pages/addresses';
import { prepared, settings, startAssociation } from './pages/data';
import { measure } from './pages/meter';
import { Visits, type Role } from './pages/visits';
import { firstYear } from './pages/years';
import { isMeasurable } from './processor-time';

/** A search follows each visit to Home. */
const firstPages: readonly (readonly [Role, path: string])[] = [
  ['treasurer', ''],
  ['coordinator', ''],
  ['auditor', ''],
  ['member', ''],
  ['agent', ''],
  ['treasurer', '/money'],
  ['treasurer', '/results'],
  ['coordinator', '/members'],
  ['coordinator', '/rounds'],
];

/** A server saves its compiled code a few seconds after its very first page. Later starts are the ordinary ones. */
const savingCodeMs = 4_000;

/** The goal is about the wait, so it is by the clock. Processor time includes V8's work on the other core. */
async function measurePage(name: string, { pid }: SpawnedServer, open: Browsing, path: string): Promise<Cost> {
  const startedAt = performance.now();
  const { time } = await measure(pid, () => openPage(open, `/village${path}`));
  const note = `by the clock; ${time.toFixed(0)} ms of processor time`;
  return { name, used: [performance.now() - startedAt], unit: 'ms', atMost: 1_000, note };
}

/** The port stays the same, so that people stay signed in. */
async function restart(server: SpawnedServer): Promise<SpawnedServer> {
  await server.stop();
  return SpawnedServer.start(server.directory, { ...settings, JOINTLY_PORT: new URL(server.url).port });
}

export const bench: Bench = {
  tinySize: 12,
  onRequest: true,
  onlyAsksServer: true,
  async run(members = 600) {
    if (!isMeasurable) return [];
    const pages = isTiny ? firstPages.slice(0, 1) : firstPages;
    let server = await startAssociation({ members, years: 1 });
    try {
      const visits = await Visits.to(server, firstYear);
      const browsers = new Map<Role, Browsing>();
      for (const [role] of pages) browsers.set(role, browsers.get(role) ?? (await visits.signIn(role)));
      if (!isTiny) await pause(savingCodeMs);
      const costs: Cost[] = [];
      for (const [role, path] of pages) {
        server = await restart(server);
        await prepared(server);
        const open = browsers.get(role)!;
        costs.push(await measurePage(`the first visit after a start, ${role}: ${path || '/'}`, server, open, path));
        if (!path) costs.push(await measurePage(`the first search, ${role}`, server, open, '/search?text=transfer'));
      }
      return costs;
    } finally {
      await server.stop();
      rmSync(server.directory, { recursive: true });
    }
  },
};
