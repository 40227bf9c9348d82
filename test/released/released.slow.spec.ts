// The releases 0.1 to 0.4. CI opens and verifies the data of each, and compares its answers. It makes the further checks on
// the oldest, and the long run makes them on the others.
import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { buildSchema } from 'graphql';
import { isLongRun } from '../support/harness/long-run';
import type { SpawnedServer } from '../support/harness/spawned-server';
import { eventsAfter } from '../support/harness/starting-over';
import { afterTest, step } from '../support/harness/story';
import { findChangedCells, findLostValues } from './contents';
import { failuresIn, people } from './failures';
import { differencesOfPages, listOwnAddresses } from './pages';
import { expectPinnedValues } from './pinned';
import { expectPreparedFilesTaken, prepareUpgrade } from './prepared-upgrade';
import {
  differencesAt,
  earlyReleases,
  factsOf,
  questionsOf,
  releasedData,
  releasedServer,
  type Release,
} from './release';
import {
  expectNoFault,
  expectRunningProcesses,
  expectSoundExport,
  expectSoundStatements,
  expectTablesOfNewLog,
} from './stored-data';
import { expectSoundTotals } from './totals';

const schema = buildSchema(readFileSync(join(__dirname, '../../schema.graphql'), 'utf8'));

/** Who sends every query in which association. */
type Askers = Readonly<Record<string, readonly string[]>>;

/** CI asks in one association of 0.1. From 0.2 on, one association has what was new in a release. */
const askersOfLongRun: Readonly<Record<Release, Askers>> = {
  '0.1.0': {
    atuntaqui: ['member-1'],
    adiyaman: ['treasurer'],
    bosawas: ['coordinator'],
    pressers: ['member-1'],
    samara: ['coordinator'],
    medina: ['treasurer'],
  },
  '0.2.0': { reop: people },
  '0.3.0': { harbour: ['member-1'] },
  '0.4.0': { harbour: ['treasurer'] },
};

const hasPages = (release: Release): boolean => release === '0.3.0' || release === '0.4.0';

function unpack(release: Release): string {
  const directory = releasedData(release);
  afterTest(() => rmSync(directory, { recursive: true, force: true }));
  return directory;
}

async function upgrade(release: Release): Promise<SpawnedServer> {
  // Several specs share the read models of 0.2.0. test/storage/backup asks its questions after a cold start.
  const ownData = release === '0.2.0' ? undefined : await prepareUpgrade(unpack(release));
  const { server, health } = await releasedServer(release, ownData);
  afterTest(() => server.stop());
  await step('opens with every process running', () => expectRunningProcesses(health));
  await step('takes over what was prepared', () => expectPreparedFilesTaken(server.directory));
  await step('has the same tables as a new log', () => expectTablesOfNewLog(server.directory));
  return server;
}

async function expectSameAnswers(release: Release, server: SpawnedServer): Promise<void> {
  const differences: string[] = [];
  for (const question of questionsOf(release)) differences.push(...(await differencesAt(server, question)));
  expect(differences).toEqual([]);
}

const expectNoFailure = (server: SpawnedServer, askers: Askers): Promise<void> =>
  step('has no field that answers INTERNAL, whoever asks', async () => {
    const failures: string[] = [];
    for (const [association, who] of Object.entries(askers))
      failures.push(...(await failuresIn(server, association, who, schema)));
    expect(failures).toEqual([]);
  });

/** Without processes.db, all processes read the log again. They must add no event, and leave the answers as they are. */
async function restartWithoutProcesses(release: Release, server: SpawnedServer): Promise<SpawnedServer> {
  const { directory } = server;
  await server.stop();
  for (const file of readdirSync(directory)) if (file.startsWith('processes.db')) rmSync(join(directory, file));
  const { length } = await eventsAfter(directory);
  const again = await releasedServer(release, directory);
  afterTest(() => again.server.stop());
  await step('gets no new event without processes.db, parks no process, and answers the same', async () => {
    expectRunningProcesses(again.health);
    expect((await eventsAfter(directory)).slice(length)).toEqual([]);
    await expectSameAnswers(release, again.server);
  });
  return again.server;
}

if (!isLongRun) {
  test.each(earlyReleases)(
    'The data of release %s still opens, verifies and gives the same answers',
    async (release) => {
      const server = await upgrade(release);
      await step('gives the same answers to queries as that release did', () => expectSameAnswers(release, server));
      await step('passes "jointly audit verify"', () => expectNoFault(server.directory));
      if (release === '0.4.0') {
        await step('has the same cells in its downloads', async () =>
          expect(await findChangedCells(server)).toEqual([]),
        );
        await step('has closed statements that follow from its events', () =>
          expectSoundStatements(server.directory, 'harbour'),
        );
      }
      if (hasPages(release))
        await step('serves the kinds of page that no later release has recorded', async () => {
          expect(await differencesOfPages(release, server, listOwnAddresses(release))).toEqual([]);
        });
      if (release !== '0.1.0') return;
      await expectNoFailure(server, { reop: ['coordinator'] });
      const restarted = await restartWithoutProcesses(release, server);
      // This comes last, since the looks of an auditor are recorded.
      await step('has the pinned calendars and figures of an auditor', () => expectPinnedValues(restarted));
    },
  );

  test.each(earlyReleases.slice(1))(
    'An audit export of release %s still verifies, with the key and the checkpoint that the auditor kept',
    (release) => expectSoundExport(unpack(release), factsOf(release).association),
  );
} else {
  test.each(earlyReleases)('The data of release %s passes the further checks', async (release) => {
    const server = await upgrade(release);
    if (release === '0.4.0')
      await step('has a value wherever that release had one', async () => {
        expect(await findLostValues(server)).toEqual([]);
      });
    if (release === '0.3.0')
      await step('has closed statements that follow from its events', () =>
        expectSoundStatements(server.directory, 'harbour'),
      );
    await expectNoFailure(server, askersOfLongRun[release]!);
    if (release === '0.1.0') return;
    const restarted = await restartWithoutProcesses(release, server);
    // This comes last, since the looks of an auditor are recorded.
    if (hasPages(release))
      await step('has its pages and downloads at their addresses, in the sessions of before', async () => {
        expect(await differencesOfPages(release, restarted)).toEqual([]);
      });
  });
}

test.each(isLongRun ? earlyReleases.slice(1) : earlyReleases.slice(0, 1))(
  'The running totals of the data of release %s equal the figures that are computed from all facts',
  (release) => expectSoundTotals(unpack(release)),
);
