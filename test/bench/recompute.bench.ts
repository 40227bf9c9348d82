// The page on which an auditor recomputes all figures from the log.
import { rmSync } from 'node:fs';
import type { Bench } from './figures';
import { openPage } from './pages/addresses';
import { startAssociation } from './pages/data';
import { measure } from './pages/meter';
import { Visits } from './pages/visits';
import { firstYear } from './pages/years';
import { isMeasurable } from './processor-time';

export const bench: Bench = {
  tinySize: 12,
  onRequest: true,
  onlyAsksServer: true,
  async run(members = 600) {
    if (!isMeasurable) return [];
    const server = await startAssociation({ members, years: 1 });
    try {
      const visits = await Visits.to(server, firstYear);
      const browse = await visits.signIn('auditor');
      const recompute = () => measure(server.pid, () => openPage(browse, '/village/audit/recompute'));
      const first = await recompute();
      await visits.pay();
      const { time } = await recompute();
      const note = `processor time; ${(first.time / 1_000).toFixed(1)} s the first time`;
      return [{ name: `the auditor’s recomputation, ${members} members`, used: [time / 1_000], unit: 's', note }];
    } finally {
      await server.stop();
      rmSync(server.directory, { recursive: true });
    }
  },
};
