import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { buildSchema } from 'graphql';
import type { SpawnedServer } from '../support/harness/spawned-server';
import { eventsAfter } from '../support/harness/starting-over';
import { afterTest, step } from '../support/harness/story';
import { findChangedCells, findLostValues } from './contents';
import { failuresIn, people } from './failures';
import { differencesOfPages } from './pages';
import { expectPinnedValues } from './pinned';
import { expectPreparedFilesTaken, prepareUpgrade } from './prepared-upgrade';
import { differencesAt, earlyReleases, questionsOf, releasedData, releasedServer } from './release';
import {
  expectNoFault,
  expectRunningProcesses,
  expectSoundExport,
  expectSoundStatements,
  expectTablesOfNewLog,
} from './stored-data';

const root = join(__dirname, '../..');
const schema = buildSchema(readFileSync(join(root, 'schema.graphql'), 'utf8'));

/** Who sends every query in which association. From 0.2.0 on, one association has what was new in a release. */
const askers: Record<string, Record<string, readonly string[]>> = {
  '0.1.0': {
    reop: ['coordinator'],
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

test.each(earlyReleases)(
  'The data that release %s wrote still opens, verifies and gives the same answers',
  async (release) => {
    // Several specs share the read models of 0.2.0. test/storage/backup asks its questions after a cold start.
    const ownData = release === '0.2.0' ? undefined : await prepareUpgrade(releasedData(release));
    const { server, health } = await releasedServer(release, ownData);
    afterTest(() => rmSync(server.directory, { recursive: true }));
    afterTest(() => server.stop());
    const expectSameAnswers = async (at: SpawnedServer): Promise<void> => {
      const differences: string[] = [];
      for (const question of questionsOf(release)) differences.push(...(await differencesAt(at, question)));
      expect(differences).toEqual([]);
    };

    await step('opens with every process running', () => expectRunningProcesses(health));

    await step('takes over what was prepared', () => expectPreparedFilesTaken(server.directory));

    await step('has the same tables as a new log', () => expectTablesOfNewLog(server.directory));

    await step('gives the same answers to queries as that release did', () => expectSameAnswers(server));

    if (release === '0.4.0')
      await step('has a value wherever that release had one, and the same cells in its downloads', async () => {
        expect([...(await findLostValues(server)), ...(await findChangedCells(server))]).toEqual([]);
      });

    await step('passes "jointly audit verify"', () => expectNoFault(server.directory));

    if (release === '0.3.0' || release === '0.4.0')
      await step('has closed statements that follow from its events', () =>
        expectSoundStatements(server.directory, 'harbour'),
      );

    await step('has no field that answers INTERNAL, whoever asks', async () => {
      const failures: string[] = [];
      for (const [association, who] of Object.entries(askers[release]!))
        failures.push(...(await failuresIn(server, association, who, schema)));
      expect(failures).toEqual([]);
    });

    let restarted = server;
    await step('gets no new event without processes.db, parks no process, and answers the same', async () => {
      const { directory } = server;
      await server.stop();
      for (const file of readdirSync(directory)) if (file.startsWith('processes.db')) rmSync(join(directory, file));
      const { length } = await eventsAfter(directory);
      const again = await releasedServer(release, directory);
      afterTest(() => again.server.stop());
      expectRunningProcesses(again.health);
      expect((await eventsAfter(directory)).slice(length)).toEqual([]);
      await expectSameAnswers(again.server);
      restarted = again.server;
    });

    // These come last, since the looks of an auditor are recorded.
    if (release === '0.1.0')
      await step('has the pinned calendars and figures of an auditor', () => expectPinnedValues(restarted));
    if (release === '0.3.0' || release === '0.4.0')
      await step('has its pages and downloads at their addresses, in the sessions of before', async () => {
        expect(await differencesOfPages(release, restarted)).toEqual([]);
      });
  },
);

describe.each([
  ['0.2.0', 'reop'],
  ['0.3.0', 'harbour'],
  ['0.4.0', 'harbour'],
] as const)('An audit export that release %s wrote', (release, association) => {
  it('still verifies, with the key and the checkpoint that the auditor kept', async () => {
    await expectSoundExport(releasedData(release), association);
  });
});
