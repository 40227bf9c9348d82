import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { escapeRegExp, memoize } from 'es-toolkit';
import { buildSchema, type GraphQLSchema } from 'graphql';
import { caughtUp, type Health } from '../support/harness/caught-up';
import { Client } from '../support/harness/client';
import { copyOfOncePerRun } from '../support/harness/once-per-run';
import { freshDirectory, SpawnedServer } from '../support/harness/spawned-server';
import { prepareUpgrade } from './prepared-upgrade';
import type { Recording } from './program/recording';

/** A version, such as 0.6.0. The first four releases all called themselves 0.1.0, and have the manual's numbers here. */
export type Release = `${number}.${number}.${number}`;

/** Each release has a folder here that is named by its version. The oldest comes first. */
export const releases = readdirSync(__dirname)
  .filter((name): name is Release => /^\d+\.\d+\.\d+$/.test(name))
  .sort((left, right) => left.localeCompare(right, 'en', { numeric: true }));

/** Of 0.1 to 0.4, only queries were recorded. */
export const earlyReleases = releases.slice(0, 4);

/** From 0.5 on, a recorded program also sends mutations. */
export const laterReleases = releases.slice(4);

export const fileOf = (release: Release, name: string): Buffer => readFileSync(join(__dirname, release, name));

/** What `release.json` says about a release. */
export interface ReleaseFacts {
  /** The first eight digits of its commit, by which accepted.json names it. */
  readonly commit: string;
  /** A time just after the last event of its data. */
  readonly clock: string;
  /** The association that has what was new in it. */
  readonly association: string;
  /** The version of the results in `quarters.json`, which exists from 0.5 on. */
  readonly resultsVersion?: number;
  /** Opens `archive.tar.gz.age`, which exists from 0.7 on. */
  readonly archivePassphrase?: string;
}

export const factsOf = memoize(
  (release: Release) => JSON.parse(fileOf(release, 'release.json').toString()) as ReleaseFacts,
);

/** The API of a release, without its descriptions. */
export const releasedSchema = (release: Release): GraphQLSchema =>
  buildSchema(brotliDecompressSync(fileOf(release, 'schema.graphql.br')).toString());

export const readRecording = (release: Release): Recording =>
  JSON.parse(brotliDecompressSync(fileOf(release, 'program.json.br')).toString()) as Recording;

/** A copy of a data directory that a release wrote. It has papers from 0.5 on, and read models from 0.6 on. */
export function releasedData(release: Release, directory = freshDirectory()): string {
  const input = brotliDecompressSync(fileOf(release, 'data.tar.br'));
  execFileSync('tar', ['-x', '-C', directory, '--strip-components=1'], { input });
  return directory;
}

/** Opens the recorded backups, whose data is invented. It has 32 bytes of zero and their checksum. */
export const backupSecret = `AGE-SECRET-KEY-1${'Q'.repeat(52)}8H00W3`;

export const serverSettings = (clock: string) => ({ JOINTLY_CLOCK_START: clock, JOINTLY_WORK_PER_PERSON: '1000000' });

/**
 * Starts a server on that data, and waits until it has read its whole log.
 * @param directory by default, a copy of the data whose read models are already built
 */
export async function releasedServer(
  release: Release,
  directory?: string,
  furtherSettings: Record<string, string> = {},
): Promise<{ server: SpawnedServer; health: Health }> {
  const settings = {
    ...serverSettings(factsOf(release).clock),
    ...furtherSettings,
  };
  const server = await SpawnedServer.here(directory ?? (await foldedData(release)), settings);
  return { server, health: await caughtUp(server) };
}

/** A copy of the data after a prepared upgrade, which happens once in a run. */
async function foldedData(release: Release): Promise<string> {
  const copy = await copyOfOncePerRun(release, async (folder) => {
    const { server } = await releasedServer(release, await prepareUpgrade(releasedData(release, folder)));
    await server.stop();
  });
  return copy.folder;
}

interface Question {
  readonly release: Release;
  readonly name: string;
  readonly as: string;
  readonly association: string;
  readonly query: string;
  readonly answer: object;
}

/** Questions about that data, with the answers of the release. */
export function questionsOf(release: Release): Question[] {
  const questions = laterReleases.includes(release)
    ? readRecording(release).questions
    : (JSON.parse(fileOf(release, 'answers.json').toString()) as Question[]);
  return questions.map((question) => ({ ...question, release }));
}

/** Where a server's answer differs from the released one. */
export async function differencesAt(server: SpawnedServer, question: Question): Promise<string[]> {
  const client = await Client.of(server, question.as, question.association);
  const { body } = await client.inTurn(question.query);
  return differences(question.release, `answer ${question.name}`, question.answer, body);
}

export interface Corrected {
  /** The commit whose result it corrects; `*` stands for all releases. By default, the first. */
  readonly release?: string;
  /** What an answer or a schema differs in; `*` stands for any text. */
  readonly at: string;
  /** The right value. Of a list with another length, it is the length. */
  readonly now?: unknown;
  /** Why it has no `now`. */
  readonly unpinned?: string;
  readonly reason: string;
}

export const corrected = JSON.parse(readFileSync(join(__dirname, 'accepted.json'), 'utf8')) as Corrected[];

/** The data of 0.2.0 in this folder is not the copy that accepted.json is about, and one figure differs. */
const correctedHere: Corrected[] = [
  {
    release: 'f4bd5063',
    at: 'answer reliability of atuntaqui-member-2.data.reliability.evidence',
    now: '0.631258',
    reason: 'Reliability has formula 3, which counts months.',
  },
];

const toRegExp = memoize((pattern: string) => new RegExp(`^${pattern.split('*').map(escapeRegExp).join('.*')}$`));

/** Whether a place is one of those that an entry's `at` names. */
export const fits = (pattern: string, at: string): boolean => toRegExp(pattern).test(at);

export const isAbout = (release: Release, entry: Corrected): boolean =>
  [factsOf(release).commit, '*'].includes(entry.release ?? factsOf('0.1.0').commit);

/** The entries that have accepted a difference in this spec. */
export const usedCorrections = new Set<Corrected>();

/** Whether a result differs from the released one on purpose: `accepted.json` says so, with the reason. */
export function isCorrected(release: Release, at: string, now: unknown): boolean {
  const value = JSON.stringify(now);
  const entries = [...corrected, ...correctedHere].filter(
    (entry) =>
      isAbout(release, entry) && (!('now' in entry) || JSON.stringify(entry.now) === value) && fits(entry.at, at),
  );
  for (const entry of entries) usedCorrections.add(entry);
  return entries.length > 0;
}

/** A recording has `{ "~": "string" }` where only the type is promised, as of a cursor or a new id. */
export const promisedType = (released: unknown): string | undefined => (released as { '~'?: string } | null)?.['~'];

/**
 * Lists where an answer lacks what the released one had, or says something else. New fields are no difference.
 * @param at the path of the compared values, such as "answer results.data.saved"
 */
export function differences(release: Release, at: string, released: unknown, current: unknown): string[] {
  const unlessCorrected = (now: unknown, message: string): string[] =>
    isCorrected(release, at, now) ? [] : [`${at} ${message}`];
  if (released === null || typeof released !== 'object') {
    if (released === current) return [];
    return unlessCorrected(current, `was ${JSON.stringify(released)} and is ${JSON.stringify(current)}`);
  }
  if (promisedType(released) === typeof current) return [];
  if (current === null || typeof current !== 'object') return unlessCorrected(current, `is ${JSON.stringify(current)}`);
  if (Array.isArray(released) && Array.isArray(current)) {
    const inElements = released
      .slice(0, current.length)
      .flatMap((element, index) => differences(release, `${at}[${index}]`, element, current[index]));
    if (released.length === current.length) return inElements;
    const inLength = unlessCorrected(current.length, `had ${released.length} entries and has ${current.length}`);
    return [...inLength, ...inElements];
  }
  const now = current as Readonly<Record<string, unknown>>;
  return Object.entries(released).flatMap(([key, before]) => differences(release, `${at}.${key}`, before, now[key]));
}
