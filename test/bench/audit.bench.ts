// The auditor's pages on a long log: `npm run bench -- audit 100000`.
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as after } from 'node:timers/promises';
import { associationStream } from '@jointly/domain';
import { openSqliteEventStore } from '@jointly/event-store';
import { days, later } from '@jointly/kernel';
import { isCaughtUp } from '@jointly/terminal';
import { Client } from '../harness/client';
import { signedIn, type Browsing } from '../harness/sign-in';
import { SpawnedServer } from '../harness/spawned-server';
import { found, giveRole } from '../scenes/village';
import type { Bench, Figure } from './figures';
import { association, settledPurchases, start } from './history';
import { processorTime } from './processor-time';
import { write } from './write';

const [members, eventsInPurchase, goalSeconds] = [50, 514, 2];
const auditor = 'selam@donor';
const pages = ['', '/history', '/replay', '/savings', '/findings', '/export', '/report'];

/** A server whose association has an auditor, and about this many events of settled purchases. */
async function serverWith(size: number) {
  const young = await SpawnedServer.start();
  const village = await found(young, association, 0, ['coordinator', 'treasurer']);
  await giveRole(young, village, auditor, {
    role: 'AUDITOR',
    scope: { purpose: 'Bench' },
    end: '2099-01-01T00:00:00Z',
  });
  await young.stop();
  const purchases = Math.ceil(size / eventsInPurchase);
  const history = [...settledPurchases(members, purchases)].filter(
    ([stream]) => stream !== associationStream(association),
  );
  const store = await openSqliteEventStore({ directory: join(young.directory, 'log'), clock: 'controlled' });
  const events = await write(store, history);
  await store.close();
  const settings = { JOINTLY_CLOCK_START: later(start, days(purchases)), JOINTLY_WORK_PER_PERSON: '1000000' };
  const server = await SpawnedServer.start(young.directory, settings);
  while (!(await isCaughtUp(server.url))) await after(1_000);
  return { server, events };
}

const megabytesOf = (pid: number): number =>
  Number(/RssAnon:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))![1]) / 1_024;

/** The server's processor time for one answer, and its memory after each megabyte of it. */
async function measured({ pid }: SpawnedServer, open: Browsing, path: string) {
  const before = processorTime([pid]);
  const answer = await open(path);
  if (answer.status !== 200) throw new Error(`${path} answered ${answer.status}.`);
  const memory: number[] = [];
  let bytes = 0;
  for await (const chunk of answer.body! as AsyncIterable<Uint8Array>)
    if ((bytes += chunk.length) > memory.length * 1e6) memory.push(megabytesOf(pid));
  return { seconds: Math.max(0.01, processorTime([pid]) - before), megabytes: bytes / 1e6, memory };
}

export const bench: Bench = {
  async run(size = 10_000): Promise<readonly Figure[]> {
    const { server, events } = await serverWith(size);
    const open = await signedIn(server, await Client.of(server, auditor, association));
    // The first page of any kind loads the console.
    await open(`/${association}/tasks`);
    const figures: Figure[] = [];
    const add = (name: string, seconds: number, more: Partial<Figure>) =>
      figures.push({
        name: `${name}, ${events} events`,
        unit: 'events',
        ours: [events / seconds],
        bare: [events / goalSeconds],
        ...more,
      });
    for (const page of pages) {
      const { seconds } = await measured(server, open, `/${association}/audit${page}`);
      add(`first visit to /audit${page}`, seconds, {
        goal: 1,
        note: `${seconds.toFixed(2)} s of processor time, beside ${goalSeconds} s`,
      });
    }
    const { seconds, megabytes, memory } = await measured(server, open, `/${association}/audit/export/log`);
    const quarters = [0, 1, 2, 3, 4].map((quarter) =>
      memory[Math.floor((quarter * (memory.length - 1)) / 4)]!.toFixed(0),
    );
    add('export', seconds, {
      note: `${megabytes.toFixed(0)} MB in ${seconds.toFixed(1)} s; server’s memory meanwhile ${quarters.join(', ')} MB`,
    });
    await server.stop();
    rmSync(server.directory, { recursive: true });
    return figures;
  },
};
