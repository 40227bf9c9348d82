// Checks for the releases from 0.5 on, which have a recorded program, a backup and figures of quarters.
import { spawnSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { Client } from '../support/harness/client';
import { jointly } from '../support/harness/command-line';
import { freshDirectory, type SpawnedServer } from '../support/harness/spawned-server';
import { afterTest } from '../support/harness/story';
import { Program } from './program/program';
import type { Recording } from './program/recording';
import { readQuarterFigures } from './quarter-figures';
import {
  backupSecret,
  corrected,
  factsOf,
  fileOf,
  readRecording,
  releasedServer,
  usedCorrections,
  type Release,
} from './release';
import { expectNoFault } from './stored-data';

function temporaryDirectory(): string {
  const directory = freshDirectory();
  afterTest(() => rmSync(directory, { recursive: true, force: true }));
  return directory;
}

/** A restore also checks the log against its signed checkpoints. @returns the restored data directory */
export async function restoreBackup(release: Release): Promise<string> {
  const directory = join(temporaryDirectory(), 'data');
  const backup = join(__dirname, release, 'backup.tar.gz.age');
  const restored = await jointly(directory, ['backup', 'restore', backup], { JOINTLY_BACKUP_SECRET: backupSecret });
  expect(restored).toMatchObject({ code: 0 });
  return directory;
}

export async function expectAnswersAfterRestore(release: Release): Promise<void> {
  const { tokens, afterRestore } = readRecording(release);
  const { server } = await releasedServer(release, await restoreBackup(release));
  afterTest(() => server.discard());
  const program = new Program(release, server, { tokens, seen: {} });
  expect(await program.send(afterRestore, 'from the whole backup, answer')).toEqual([]);
}

export async function expectSoundArchive(release: Release): Promise<void> {
  const folder = join(temporaryDirectory(), 'archive');
  const command = ['association', 'unpack', join(__dirname, release, 'archive.tar.gz.age'), '--to', folder];
  // The command reads the passphrase from its input, so it needs a process of its own.
  const options = { input: `${factsOf(release).archivePassphrase}\n`, encoding: 'utf8' } as const;
  const { status, stdout, stderr } = spawnSync(process.execPath, ['dist/apps/cli/src/main.js', ...command], options);
  expect([status, stderr]).toEqual([0, '']);
  expect(stdout.includes('Do not run the command in README.txt')).toBe(release === '0.7.0');
  const pathOf = (name: string): string => join(folder, name);
  const figures = ['dist/apps/cli/src/main.js', 'audit', 'figures', join(__dirname, release, 'archive.tar.gz.age')];
  const { stdout: tables } = spawnSync(process.execPath, figures, options);
  expect(tables).toMatch(/^The association\n[^]*\nMembers\n/);
  expect(tables).toBe((await jointly(folder, ['audit', 'figures', pathOf('log.ndjson')])).out);
  const withKey = [pathOf('log.ndjson'), '--key', pathOf('log.key')];
  await expectNoFault(folder, withKey);
  // Some events of the recording name papers that nobody uploaded.
  const { code, out } = await jointly(folder, ['audit', 'verify', ...withKey, '--evidence', pathOf('papers')]);
  expect([code, out]).toEqual([0, expect.stringMatching(/has [1-9]\d* of the[^]*The log itself is sound/)]);
}

/**
 * If this fails, leave `quarters.json` as it is, and give the new formula a version. docs/reference/indicators.md says
 * how.
 */
export async function expectPinnedQuarters(release: Release, server: SpawnedServer): Promise<void> {
  const pinnedByReader = JSON.parse(fileOf(release, 'quarters.json').toString()) as Record<string, object>;
  for (const [reader, pinned] of Object.entries(pinnedByReader)) {
    // A login is written as "treasurer@village" or as "growers-treasurer".
    const client = await Client.of(server, reader, reader.split('@')[1] ?? reader.split('-')[0]!);
    const figures = await readQuarterFigures(reader, factsOf(release).resultsVersion!, (query) => client.ask(query));
    expect({ reader, figures }).toEqual({ reader, figures: pinned });
  }
}

/** Whether an entry of accepted.json may be about an answer after the restore. */
export const mayServeRestore = (at: string, { afterRestore }: Recording): boolean =>
  afterRestore.some(({ name }) => at.startsWith(`*answer ${name}.`));

/**
 * Lists the entries of accepted.json for a release that no comparison has used so far. That file also serves recordings
 * outside this repository. From 0.7 on, those have other names than ours, which all begin with the association.
 * @param kind what the test has compared completely
 */
export function listUnneededEntries(release: Release, kind: 'answer' | 'page'): string[] {
  const { commit, association } = factsOf(release);
  const ownNames = release === '0.5.0' || release === '0.6.0' ? '' : `${association}: `;
  const isJudged = (at: string): boolean => at.replace(/^\*/, '').startsWith(`${kind} ${ownNames}`);
  const unused = corrected.filter((entry) => entry.release === commit && !usedCorrections.has(entry));
  return unused.map(({ at }) => at).filter(isJudged);
}
