import { setTimeout as pause } from 'node:timers/promises';
import { paper, signIn } from '../console/driver';
import type { HttpPage } from '../console/driver/http-page';
import { caughtUp } from '../support/harness/caught-up';
import { SpawnedServer } from '../support/harness/spawned-server';
import { found } from '../support/scenes/village';
import { phoneOf } from '../api/messages/crowd';
import type { Bench, Cost } from './figures';
import { formFor, longestWait, open } from './long-forms';
import { processorTime } from './processor-time';

/** Every second member has no registration number, and gets a member number. */
function listOf(members: number): string {
  const rows = Array.from({ length: members }, (_, n) =>
    [`Press ${n}`, n % 2 === 0 ? `TIN${n}` : '', `Village ${n % 40}`, `Owner ${n}`, phoneOf(n)].join(';'),
  );
  return ['Business name;Registration number;Village;Contact person;Phone', ...rows].join('\n');
}

async function preview(page: HttpPage, home: string, members: number): Promise<FormData> {
  const list = new FormData();
  list.set('file', new File([listOf(members)], 'members.csv'));
  const show = async (sent: FormData) =>
    formFor('registerEnterprises', (await open(page, `${home}/members/import`, sent)).html)!;
  const shown = await show(list);
  if (!shown.has('isUnconfirmed')) return shown;
  shown.set('ask', JSON.stringify({ unconfirmed: '' }));
  return show(shown);
}

async function enter(page: HttpPage, home: string, form: FormData): Promise<void> {
  form.set('evidence', new File([paper.buffer], paper.name));
  let shown = await open(page, `${home}/members/import`, form);
  while (shown.reloadAfter > 0) {
    await pause(shown.reloadAfter * 1_000);
    shown = await open(page, shown.url);
  }
  if (!shown.html.includes('members added')) throw new Error('The import stopped.');
}

async function approveAll(page: HttpPage, home: string, members: number): Promise<void> {
  let approved = 0;
  for (let form: FormData | undefined; (form = formFor('decide', (await open(page, `${home}/tasks`, form)).html));)
    approved += form.getAll('each.decisions.*.').length;
  if (approved !== members) throw new Error(`${approved} of ${members} members were approved.`);
}

/** A coordinator imports a list through the pages of a server that has just started, and a treasurer approves it. */
export const bench: Bench = {
  tinySize: 10,
  async run(members = 2_000): Promise<readonly Cost[]> {
    const server = await SpawnedServer.start();
    const village = await found(server, 'village', 0, ['coordinator', 'treasurer']);
    const pages = await signIn(server, village, [village.by.coordinator, village.by.treasurer]);
    const [coordinator, treasurer] = pages as [HttpPage, HttpPage];
    const home = `${server.url}/village`;
    const costOf = async (name: string, work: () => Promise<void>, atMost?: number): Promise<Cost> => {
      const before = processorTime([server.pid]);
      const wait = await longestWait(village.by.treasurer, work());
      await caughtUp(server);
      const note = `processor time; others wait ${wait.toFixed(0)} ms at most`;
      const used = [processorTime([server.pid]) - before];
      return { name: `${name} ${members} members`, used, unit: 's', note, ...(atMost && { atMost }) };
    };
    let form!: FormData;
    const costs = [
      await costOf('previewing', async () => void (form = await preview(coordinator, home, members))),
      await costOf('importing', () => enter(coordinator, home, form), 10),
      await costOf('confirming', () => approveAll(treasurer, home, members), 10),
    ];
    await server.discard();
    return costs;
  },
};
