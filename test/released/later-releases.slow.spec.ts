import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { omit } from 'es-toolkit';
import { buildSchema } from 'graphql';
import { Receivers } from '../api/messages/receivers';
import { eventually } from '../support/harness/client';
import { jointly } from '../support/harness/command-line';
import { freshDirectory } from '../support/harness/spawned-server';
import { afterTest, step } from '../support/harness/story';
import { failuresIn } from './failures';
import { differencesOfPages } from './pages';
import { expectPreparedFilesTaken, listCheckpoints, listSupersededFiles, prepareUpgrade } from './prepared-upgrade';
import { Program } from './program/program';
import {
  corrected,
  factsOf,
  laterReleases,
  readRecording,
  releasedData,
  releasedServer,
  usedCorrections,
  type Release,
} from './release';
import { expectNoFault, expectRunningProcesses, expectSoundExport, expectTablesOfNewLog } from './stored-data';
import { figuresOfAll } from './totals';

const schema = buildSchema(readFileSync('schema.graphql', 'utf8'));

/** Opens the recorded backups, whose data is invented. It has 32 bytes of zero and their checksum. */
const backupSecret = `AGE-SECRET-KEY-1${'Q'.repeat(52)}8H00W3`;

/** The recorded installations sent text messages, but no e-mail. */
async function startWithGateway(release: Release) {
  const receivers = await Receivers.start();
  afterTest(() => receivers.stop());
  const settings = omit(receivers.settings, ['JOINTLY_SMTP_URL', 'JOINTLY_MAIL_FROM']);
  const directory = await prepareUpgrade(releasedData(release));
  const preparedProcesses = listCheckpoints(directory);
  const started = await releasedServer(release, directory, settings);
  afterTest(() => started.server.discard());
  return { ...started, preparedProcesses };
}

function unpack(release: Release): string {
  const directory = releasedData(release);
  afterTest(() => rmSync(directory, { recursive: true }));
  return directory;
}

async function expectSoundBackup(release: Release): Promise<void> {
  const recording = readRecording(release);
  const directory = join(freshDirectory(), 'data');
  const backup = join(__dirname, release, 'backup.tar.gz.age');
  const restored = await jointly(directory, ['backup', 'restore', backup], { JOINTLY_BACKUP_SECRET: backupSecret });
  expect(restored).toMatchObject({ code: 0 });
  const { server } = await releasedServer(release, directory);
  afterTest(() => server.discard());
  const program = new Program(release, server, { ...recording, seen: {} });
  expect(await program.send(recording.afterRestore, 'from the whole backup, answer')).toEqual([]);
}

describe.each(laterReleases)('After an upgrade from release %s,', (release) => {
  const recording = readRecording(release);
  const { association } = factsOf(release);

  test('a program gets the same answers, and goes on with its work', async () => {
    const { server, health, preparedProcesses } = await startWithGateway(release);
    const program = new Program(release, server, recording);
    usedCorrections.clear();

    await step('every process runs', () => expectRunningProcesses(health));

    await step('the server takes over what was prepared', () => expectPreparedFilesTaken(server.directory));

    await step('no process has begun at the first event', () =>
      expect(listCheckpoints(server.directory)).toEqual(preparedProcesses),
    );

    await step('the log has the same tables as a new one', () => expectTablesOfNewLog(server.directory));

    await step('routes, queries, pages, downloads and mutations answer as they did', async () => {
      expect([
        ...(await program.request(recording.routes)),
        ...(await program.send(recording.questions)),
        ...(await differencesOfPages(release, server)),
        ...(await program.send(recording.work)),
      ]).toEqual([]);
    });

    await step('its backup is restored, and gives the same answers', () => expectSoundBackup(release));

    await step('accepted.json has no entry that these answers do not need', () => {
      const entries = corrected.filter((entry) => entry.release === release && /^\*?(answer|page) /.test(entry.at));
      expect(entries.filter((entry) => !usedCorrections.has(entry))).toEqual([]);
    });

    await step('no field answers INTERNAL', async () => {
      expect(await failuresIn(server, association, ['treasurer'], schema)).toEqual([]);
    });

    await step('the old and new events pass "jointly audit verify"', () => expectNoFault(server.directory));

    await step('the earlier read models are deleted', async () => {
      await eventually(
        async () => listSupersededFiles(server.directory),
        (files) => files.length === 0,
      );
    });
  });

  test('its audit export still verifies', () => expectSoundExport(unpack(release), association));

  test('the running totals equal the figures that are computed from all facts', async () => {
    const { byTotals, byFacts } = await figuresOfAll(unpack(release));
    expect(byTotals.length).toBeGreaterThan(50);
    expect(byTotals).toEqual(byFacts);
  });
});

test('The data of release 0.6.0 gives the same answers when its read models are built anew', async () => {
  const release = '0.6.0';
  const directory = unpack(release);
  rmSync(join(directory, 'read'), { recursive: true });
  const { server } = await releasedServer(release, directory);
  afterTest(() => server.stop());
  const recording = readRecording(release);
  const questions = recording.questions.filter(({ restored }) => restored);
  expect(questions.length).toBeGreaterThan(40);
  expect(await new Program(release, server, recording).send(questions)).toEqual([]);
});
