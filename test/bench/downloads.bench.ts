// A year's history and journal as files. `pages` measures them too, but only after it has opened all other pages.
import { rmSync } from 'node:fs';
import { isTiny, takeTurns, type Bench, type Cost } from './figures';
import { openPage } from './pages/addresses';
import { startAssociation } from './pages/data';
import { measure } from './pages/meter';
import { Visits } from './pages/visits';
import { firstYear } from './pages/years';
import { isMeasurable } from './processor-time';

const addresses = {
  history: `/village/audit/history?from=${firstYear}-01-01&to=${firstYear}-12-31`,
  journal: `/village/money/journal?from=${firstYear}-01-01&until=${firstYear}-12-31`,
};

async function measureDownload(name: string, pid: number, open: () => Promise<Response>): Promise<Cost> {
  const measureSeconds = async () => (await measure(pid, open)).time / 1_000;
  const first = await measureSeconds();
  const [used = [first]] = isTiny ? [] : await takeTurns(3, [measureSeconds]);
  return { name, used, unit: 's', atMost: 2, note: `processor time; ${first.toFixed(1)} s the first time` };
}

export const bench: Bench = {
  tinySize: 12,
  onRequest: true,
  onlyAsksServer: true,
  async run(members = 600) {
    if (!isMeasurable) return [];
    const server = await startAssociation({ members, years: 1 });
    try {
      const browse = await (await Visits.to(server, firstYear)).signIn('treasurer');
      const costs: Cost[] = [];
      for (const [list, address] of Object.entries(addresses))
        for (const format of ['csv', 'xlsx']) {
          const open = () => openPage(browse, `${address}&download=${format}`);
          costs.push(await measureDownload(`a year's ${list} of ${members} members, ${format}`, server.pid, open));
        }
      return costs;
    } finally {
      await server.stop();
      rmSync(server.directory, { recursive: true });
    }
  },
};
