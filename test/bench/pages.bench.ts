// Every kind of page and download, in a small and in a large association, as the people who see them.
import { cpSync, existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { orderBy } from 'es-toolkit';
import { caughtUp } from '../harness/caught-up';
import { Client, proposals, verdict } from '../harness/client';
import { codesFor, withCode, type Browsing } from '../harness/sign-in';
import { freshDirectory, SpawnedServer } from '../harness/spawned-server';
import { birr, type Village } from '../scenes/village';
import { personOf } from '../scenes/workshop';
import { median, type Bench } from './figures';
import { findAddresses, isDownload, kindOf } from './pages/addresses';
import { longestWait, measure, type Measured } from './pages/meter';
import { playYear } from './pages/year';
import { isMeasurable } from './processor-time';

const goals = { page: 300, download: 2_000, kilobytes: 500, wait: 100 };

/** The bench asks for more than a person does. */
const settings = { JOINTLY_WORK_PER_PERSON: '1000000', JOINTLY_LOG_LEVEL: 'error' };

const roles = { treasurer: 'treasurer', coordinator: 'coordinator', auditor: 'auditor', member: 'delegate0' };

interface Row extends Measured {
  readonly name: string;
  readonly isFile: boolean;
  /** The time of the first visit after a start. `time` is that of a later visit, right after a payment. */
  readonly first: number;
  readonly wait: number;
}

/** Making the read models of a year again takes longer than `caughtUp` waits. */
async function prepared(server: SpawnedServer): Promise<void> {
  while (!(await fetch(`${server.url}/health/ready`)).ok) await pause(1_000);
  await caughtUp(server);
}

/** A copy of the data of an association of this size. They are kept in the folder `JOINTLY_BENCH_DATA`, if that is set. */
async function dataFor(members: number): Promise<string> {
  const folder = process.env['JOINTLY_BENCH_DATA'];
  const kept = folder && join(folder, `${members}`);
  const isBuilt = kept && existsSync(kept);
  const directory = isBuilt ? kept : freshDirectory();
  // Kept data are opened too, so that read models of an earlier version are made again only once.
  const server = await SpawnedServer.start(directory, settings);
  await (isBuilt ? prepared(server) : playYear(server, members)).finally(() => server.stop());
  if (!kept) return directory;
  if (!isBuilt) {
    mkdirSync(folder, { recursive: true });
    cpSync(directory, `${kept}.part`, { recursive: true });
    renameSync(`${kept}.part`, kept);
    return directory;
  }
  const copy = freshDirectory();
  cpSync(kept, copy, { recursive: true });
  return copy;
}

class Visits {
  private payments = 0;

  private constructor(
    private readonly server: SpawnedServer,
    private readonly by: Readonly<Record<'coordinator' | 'treasurer' | 'cashier' | 'other', Client>>,
    private readonly payerId: string,
  ) {}

  static async to(server: SpawnedServer): Promise<Visits> {
    const of = (who: string, association = 'village') => Client.of(server, `${who}@${association}`, association);
    const [coordinator, treasurer, cashier] = [await of('coordinator'), await of('treasurer'), await of('cashier')];
    const { enterprises } = await treasurer.ask('{ enterprises(first: 1) { nodes { id } } }');
    const other = await of('delegate0', 'other');
    return new Visits(server, { coordinator, treasurer, cashier, other }, enterprises.nodes[0].id);
  }

  async signIn(subject: string): Promise<Browsing> {
    const personId = await personOf(await Client.of(this.server, `${subject}@village`, 'village'));
    const [halves] = await codesFor({ by: this.by } as unknown as Village, [personId]);
    return withCode(this.server, halves!.join(''));
  }

  async row(address: string, browse: Browsing): Promise<Omit<Row, 'name' | 'first'>> {
    const { pid } = this.server;
    const [open, isFile] = [() => browse(address), isDownload(address)];
    let kilobytes = 0;
    const time = await this.afterPayment(isFile ? goals.download : goals.page, async () => {
      const measured = await measure(pid, open);
      ({ kilobytes } = measured);
      return measured.time;
    });
    // Nobody waits longer than a page takes.
    const wait =
      time < goals.wait ? time : await this.afterPayment(goals.wait, () => longestWait(pid, this.by.other, open));
    return { isFile, time, kilobytes, wait };
  }

  /** A figure that is a little above its goal may be chance, so it is the median of three. */
  private async afterPayment(goal: number, measureOnce: () => Promise<number>): Promise<number> {
    const once = () => this.pay().then(measureOnce);
    const first = await once();
    return first > goal && first < 1.3 * goal ? median([first, await once(), await once()]) : first;
  }

  private async pay(): Promise<void> {
    const { treasurer, cashier } = this.by;
    const paid = { amount: birr((++this.payments / 100).toFixed(2)), paidAt: '2026-12-25T08:00:00Z' };
    const payment = { party: { kind: 'MEMBER', id: this.payerId }, direction: 'IN', reference: 'Part', ...paid };
    await cashier.does('decide', verdict(await treasurer.does('enterPayments', { payments: [payment] }, proposals)));
    await caughtUp(this.server);
  }
}

/** @param part only the pages whose name matches this pattern */
async function rowsFor(members: number, part = ''): Promise<Row[]> {
  const server = await SpawnedServer.start(await dataFor(members), settings);
  try {
    const visits = await Visits.to(server);
    const [rows, ofOfficers] = [[] as Row[], new Map<string, number>()];
    for (const [role, subject] of Object.entries(roles)) {
      const browse = await visits.signIn(subject);
      const kinds: string[] = [];
      for (const [address, first] of await findAddresses(
        server.pid,
        browse,
        role === 'member' ? new Map() : ofOfficers,
      )) {
        const earlier = kinds.filter((kind) => kind === kindOf(address)).length;
        kinds.push(kindOf(address));
        const name = `${role}: ${kindOf(address)}${earlier > 0 ? ` (${earlier + 1})` : ''}`;
        if (!new RegExp(part).test(name)) continue;
        const row = { name, first, ...(await visits.row(address, browse)) };
        rows.push(row);
        // The table comes only after some minutes.
        console.error(
          `${members} members, ${name}: ${[row.time, row.first, row.kilobytes, row.wait].map(Math.round).join(', ')}`,
        );
      }
    }
    return rows;
  } finally {
    await server.stop();
    rmSync(server.directory, { recursive: true });
  }
}

const missesOf = ({ isFile, time, kilobytes, wait }: Row): string[] => [
  ...(time > (isFile ? goals.download : goals.page) ? ['time'] : []),
  ...(!isFile && kilobytes > goals.kilobytes ? ['size'] : []),
  ...(wait > goals.wait ? ['wait'] : []),
];

function printTable(members: number, large: readonly Row[], small: readonly Row[]): void {
  const figure = (value?: number): string => value?.toLocaleString('en', { maximumFractionDigits: 0 }) ?? '';
  console.log(
    `\n| page | ${members / 10} members, ms | ${members} members, ms | first visit | kB | others wait | goals |`,
  );
  console.log('| --- | ---: | ---: | ---: | ---: | ---: | --- |');
  for (const row of orderBy(large, ['time'], ['desc'])) {
    const figures = [small.find(({ name }) => name === row.name)?.time, row.time, row.first, row.kilobytes];
    const misses = missesOf(row);
    const verdict = misses.length > 0 ? `missed: ${misses.join(', ')}` : 'met';
    console.log(`| ${[row.name, ...[...figures, row.wait].map(figure), verdict].join(' | ')} |`);
  }
  console.log();
}

export const bench: Bench = {
  onRequest: true,
  async run(size = 600, part) {
    if (!isMeasurable) return [];
    // Two thirds of a tenth of them order in each round.
    const members = 30 * Math.ceil(size / 30);
    const large = await rowsFor(members, part);
    // One part is run to work on it, and the small association does not help with that.
    const small = part ? [] : await rowsFor(members / 10);
    printTable(members, large, small);
    const missed = large.filter((row) => missesOf(row).length > 0).length;
    return [
      { name: `of ${large.length} pages and downloads, these miss a goal`, used: [missed], unit: 'pages', atMost: 0 },
    ];
  },
};
