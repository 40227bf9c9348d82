import { range } from 'es-toolkit';
import { signIn } from '../console/driver';
import type { HttpPage } from '../console/driver/http-page';
import { caughtUp } from '../support/harness/caught-up';
import type { Client } from '../support/harness/client';
import { SpawnedServer } from '../support/harness/spawned-server';
import { found } from '../support/scenes/village';
import type { Bench, Cost } from './figures';
import { formFor, longestWait, open } from './long-forms';
import { processorTime } from './processor-time';

const memberCount = 10;
const actionHeadings = 'Date;Kind;Title;Supplier;Invoice;Price;Shop price';

function cellsOf(action: number): string {
  const day = new Date(Date.UTC(2025, 0, 1 + (action % 365))).toISOString().slice(0, 10);
  return `${day};Purchase;Seed ${action};Seed Union;A-${action + 1};8.50;10.00`;
}

function withMemberRows(rowCount: number, rowsPerAction: number) {
  const rows = range(rowCount).map(
    (row) => `${cellsOf(Math.floor(row / rowsPerAction))};Presser ${row % memberCount};${1 + (row % 97)}`,
  );
  return { lines: [`${actionHeadings};Member;kg`, ...rows], actionCount: Math.ceil(rowCount / rowsPerAction) };
}

function withMemberColumns(actionCount: number) {
  const members = range(6);
  const headings = [actionHeadings, ...members.map((member) => `Presser ${member} (kg)`)];
  const rows = range(actionCount).map((row) => [cellsOf(row), ...members.map((member) => 1 + member + (row % 97))]);
  return { lines: [headings, ...rows].map((cells) => cells.join(';')), actionCount };
}

const lists = {
  usual: (rowCount: number) => withMemberRows(rowCount, memberCount),
  small: (rowCount: number) => withMemberRows(rowCount, 1),
  columns: withMemberColumns,
};

async function countRecords(officer: Client, after?: string): Promise<number> {
  const page = 'recordedActions(first: 100, after: $after) { nodes { id } pageInfo { hasNextPage endCursor } }';
  const { nodes, pageInfo } = (await officer.ask(`query ($after: String) { ${page} }`, { after })).recordedActions;
  return nodes.length + (pageInfo.hasNextPage ? await countRecords(officer, pageInfo.endCursor) : 0);
}

async function measure(name: string, { lines, actionCount }: ReturnType<typeof withMemberRows>): Promise<Cost> {
  const server = await SpawnedServer.start();
  try {
    const village = await found(server, 'village', memberCount, ['coordinator', 'treasurer']);
    const [page] = (await signIn(server, village, [village.by.coordinator])) as [HttpPage];
    const address = `${server.url}/village/recorded/import`;
    const list = new FormData();
    list.set('file', new File([lines.join('\n')], 'actions.csv'));
    const before = processorTime([server.pid]);
    const preview = await open(page, address, list);
    const previewTime = processorTime([server.pid]) - before;
    const wait = await longestWait(
      village.by.treasurer,
      open(page, address, formFor('importPastActions', preview.html)),
    );
    await caughtUp(server);
    const used = [processorTime([server.pid]) - before];
    const entered = await countRecords(village.by.treasurer);
    if (entered !== actionCount) throw new Error(`${entered} of ${actionCount} actions were entered.`);
    const note = `processor time, ${previewTime.toFixed(1)} s of it for the preview; others wait ${wait.toFixed(0)} ms at most`;
    return {
      name: `${name}: ${actionCount} past actions in ${lines.length - 1} rows`,
      used,
      unit: 's',
      atMost: 30,
      note,
    };
  } finally {
    await server.discard();
  }
}

/** A coordinator previews and sends a spreadsheet through the pages of a server that has just started. */
export const bench: Bench = {
  tinySize: 20,
  async run(rowCount = 5_000, part = undefined): Promise<readonly Cost[]> {
    const costs: Cost[] = [];
    for (const [name, makeList] of Object.entries(lists)) {
      if (!part || part === name) costs.push(await measure(name, makeList(rowCount)));
    }
    return costs;
  },
};
