// Compares the lists of two associations on one server. One has ten times as many recorded actions as the other.
import { rmSync } from 'node:fs';
import { range } from 'es-toolkit';
import { signIn } from '../../console/driver';
import type { HttpPage } from '../../console/driver/http-page';
import { caughtUp } from '../../support/harness/caught-up';
import { verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { found, type Village } from '../../support/scenes/village';
import { median, takeTurns } from '../figures';
import { open } from '../long-forms';
import { measure } from '../pages/meter';
import { isMeasurable } from '../processor-time';

const sizes = {
  full: { memberCount: 12, few: 200, many: 2_000, rounds: 15, warmUp: 8, listCount: 5 },
  tiny: { memberCount: 2, few: 2, many: 4, rounds: 1, warmUp: 0, listCount: 1 },
};
type Size = typeof sizes.full;

const lists = [
  { name: 'a member’s list', reader: 'member', path: 'recorded' },
  { name: 'the importing officer’s list', reader: 'importer', path: 'recorded' },
  { name: 'that officer’s list of purchases', reader: 'importer', path: 'purchases' },
  { name: 'the approving officer’s list', reader: 'approver', path: 'recorded' },
  { name: 'that officer’s list of purchases', reader: 'approver', path: 'purchases' },
] as const;

/** Each purchase has one member, and the members take turns. */
async function importPurchases({ by, members }: Village, from: number, until: number): Promise<void> {
  const rows = range(from, until).map((number) => {
    const day = new Date(Date.UTC(2025, 0, 1 + (number % 365))).toISOString().slice(0, 10);
    return `${day};Purchase;Seed ${number};Seed Union;A-${number + 1};8.50;10.00;Presser ${number % members.length};${1 + (number % 97)}`;
  });
  const text = ['Date;Kind;Title;Supplier;Invoice;Price;Shop price;Member;kg', ...rows].join('\n');
  await by.coordinator.does('importPastActions', { text, isEstimate: true });
}

async function approveAll({ by: { treasurer } }: Village): Promise<void> {
  for (;;) {
    const waiting = await treasurer.ask('{ proposals(first: 50, aboutRecords: true) { id } }');
    if (waiting.proposals.length === 0) return;
    await treasurer.does('decide', verdict(waiting));
  }
}

/** Founds an association with a few approved records, and signs its officers and a member in. */
async function begin(server: SpawnedServer, association: string, { memberCount, few }: Size) {
  const village = await found(server, association, memberCount, ['coordinator', 'treasurer']);
  await importPurchases(village, 0, few);
  await approveAll(village);
  const people = [village.by.coordinator, village.by.treasurer, village.members[0]!.by] as const;
  const [importer, approver, member] = (await signIn(server, village, people)) as [HttpPage, HttpPage, HttpPage];
  return { village, home: `${server.url}/${association}`, importer, approver, member };
}
type Association = Awaited<ReturnType<typeof begin>>;

async function printMembersCount({ member, home }: Association, { memberCount, few, many }: Size): Promise<void> {
  const { html } = await open(member, `${home}/recorded`);
  const count = new Set(html.match(/\/recorded\/recorded_\w+/g)).size;
  const expected = Math.ceil(few / memberCount);
  console.log(`A member’s list has ${count} of its ${expected} approved records, while ${many - few} others wait.`);
  if (count !== expected) throw new Error('The member’s list is wrong.');
}

async function printRatios(server: SpawnedServer, both: readonly Association[], size: Size, state: string) {
  if (!isMeasurable) return;
  for (const { name, reader, path } of lists.slice(0, size.listCount)) {
    const visits = both.map((association) => async () => {
      const { time } = await measure(server.pid, async () => {
        const answer = await association[reader].fetch(new URL(`${association.home}/${path}`));
        if (!answer.ok) throw new Error(`${answer.url} answered ${answer.status}.`);
        return answer;
      });
      return time;
    });
    const [few = 0, many = 0] = (await takeTurns(size.rounds, visits, size.warmUp)).map(median);
    const times = `${few.toFixed(0)} ms with ${size.few} records, ${many.toFixed(0)} ms with ${size.many}`;
    console.log(`${name}, ${state}: ${times}; ratio ${(many / few).toFixed(2)} (goal: at most 1.5)`);
  }
}

/** Prints how many records a member sees while an import waits, and the processor time of the lists' first pages. */
export async function measureLists(isTiny: boolean): Promise<void> {
  const size = isTiny ? sizes.tiny : sizes.full;
  const server = await SpawnedServer.start();
  try {
    const small = await begin(server, 'small', size);
    const large = isTiny ? small : await begin(server, 'large', size);
    await importPurchases(large.village, size.few, size.many);
    await caughtUp(server);
    await printMembersCount(large, size);
    await printRatios(server, [small, large], size, 'while the import waits');
    if (isTiny) return;
    await approveAll(large.village);
    await caughtUp(server);
    await printRatios(server, [small, large], size, 'after its approval');
  } finally {
    // `discard` would run all processes over the log again.
    await server.stop();
    rmSync(server.directory, { recursive: true, force: true });
  }
}
