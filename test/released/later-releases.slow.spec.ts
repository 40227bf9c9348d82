// The releases from 0.5 on. CI plays the program of each, and makes the further checks on the newest. The long run makes
// them on the others.
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { omit } from 'es-toolkit';
import { assertEnumType, buildSchema } from 'graphql';
import { Receivers } from '../api/messages/receivers';
import { eventually } from '../support/harness/client';
import { isLongRun } from '../support/harness/long-run';
import { afterTest, step } from '../support/harness/story';
import { failuresIn } from './failures';
import { differencesOfPages, listOwnAddresses } from './pages';
import { expectPreparedFilesTaken, listCheckpoints, listSupersededFiles, prepareUpgrade } from './prepared-upgrade';
import {
  expectAnswersAfterRestore,
  expectPinnedQuarters,
  expectSoundArchive,
  listUnneededEntries,
  mayServeRestore,
  restoreBackup,
} from './program-checks';
import { Program } from './program/program';
import {
  factsOf,
  fileOf,
  laterReleases,
  readRecording,
  releasedData,
  releasedSchema,
  releasedServer,
  usedCorrections,
  type Release,
} from './release';
import { expectNoFault, expectRunningProcesses, expectSoundExport, expectTablesOfNewLog } from './stored-data';
import { expectSoundTotals } from './totals';

const schema = buildSchema(readFileSync('schema.graphql', 'utf8'));
const newest = laterReleases.at(-1)!;

function unpack(release: Release): string {
  const directory = releasedData(release);
  afterTest(() => rmSync(directory, { recursive: true, force: true }));
  return directory;
}

/** Starts a server after a prepared upgrade. The recorded installations sent text messages, but no e-mail. */
async function upgrade(release: Release) {
  const receivers = await Receivers.start();
  afterTest(() => receivers.stop());
  const settings = omit(receivers.settings, ['JOINTLY_SMTP_URL', 'JOINTLY_MAIL_FROM']);
  const directory = await prepareUpgrade(unpack(release));
  const preparedProcesses = listCheckpoints(directory);
  const { server, health } = await releasedServer(release, directory, settings);
  afterTest(() => server.stop());

  await step('every process runs', () => expectRunningProcesses(health));
  await step('the server takes over what was prepared', () => expectPreparedFilesTaken(directory));
  await step('no process has begun at the first event', () =>
    expect(listCheckpoints(directory)).toEqual(preparedProcesses),
  );
  await step('the log has the same tables as a new one', () => expectTablesOfNewLog(directory));
  return server;
}

describe.each(isLongRun ? laterReleases.slice(0, -1) : laterReleases)(
  'After an upgrade from release %s,',
  (release) => {
    const { association, archivePassphrase } = factsOf(release);
    const checksFurther = isLongRun || release === newest;

    test('a program gets the same answers, and goes on with its work', async () => {
      const server = await upgrade(release);
      const recording = readRecording(release);
      const program = new Program(release, server, recording);
      usedCorrections.clear();

      await step('routes and queries answer as they did', async () => {
        expect([...(await program.request(recording.routes)), ...(await program.send(recording.questions))]).toEqual(
          [],
        );
      });

      if (!isLongRun) await step('finished quarters keep their figures', () => expectPinnedQuarters(release, server));

      if (checksFurther)
        await step('pages and downloads answer as they did, and need all their entries in accepted.json', async () => {
          expect(await differencesOfPages(release, server)).toEqual([]);
          expect(listUnneededEntries(release, 'page')).toEqual([]);
        });
      else
        await step('the kinds of page that no later release has recorded answer as they did', async () => {
          expect(await differencesOfPages(release, server, listOwnAddresses(release))).toEqual([]);
        });

      await step('mutations answer as they did', async () => expect(await program.send(recording.work)).toEqual([]));

      if (checksFurther) await step('its restored backup answers as it did', () => expectAnswersAfterRestore(release));
      else await step('its backup is restored', () => restoreBackup(release));

      await step('accepted.json has no entry that these answers do not need', () => {
        const unneeded = listUnneededEntries(release, 'answer');
        expect(unneeded.filter((at) => checksFurther || !mayServeRestore(at, recording))).toEqual([]);
      });

      if (!isLongRun)
        await step('old and new events pass "jointly audit verify"', () => expectNoFault(server.directory));

      await step('the earlier read models are deleted', async () => {
        await eventually(
          async () => listSupersededFiles(server.directory),
          (files) => files.length === 0,
        );
      });

      if (!checksFurther) return;
      await step('no field answers INTERNAL', async () => {
        expect(await failuresIn(server, association, ['treasurer'], schema)).toEqual([]);
      });
      await step('processes that start over add no event', () => server.discard());
    });

    if (checksFurther)
      test('the running totals equal the figures that are computed from all facts', () =>
        expectSoundTotals(unpack(release)));

    if (!isLongRun) test('its audit export still verifies', () => expectSoundExport(unpack(release), association));

    if (!isLongRun && archivePassphrase) test('its archive opens and verifies', () => expectSoundArchive(release));
  },
);

// In CI, the restored backup of the newest release gets new read models.
if (isLongRun)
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

test('The pinned quarters have every kind of joint action', () => {
  const pinnedText = laterReleases.map((release) => fileOf(release, 'quarters.json').toString()).join();
  const kinds = assertEnumType(releasedSchema(newest).getType('JointActionKind')).getValues();
  expect(kinds.map(({ name }) => name).filter((name) => !pinnedText.includes(name))).toEqual([]);
});
