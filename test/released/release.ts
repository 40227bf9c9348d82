import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { escapeRegExp } from 'es-toolkit';
import { buildSchema, type GraphQLSchema } from 'graphql';
import { caughtUp, type Health } from '../support/harness/caught-up';
import { Client } from '../support/harness/client';
import { freshDirectory, SpawnedServer } from '../support/harness/spawned-server';

/** The commits of the releases 0.1 to 0.4, each with a time just after the last event of its data. Each has a folder here. */
const clocks = {
  '8a6b21a3': '2026-01-28T06:00:00.000Z',
  f4bd5063: '2026-01-29T14:00:00.000Z',
  '7afe978b': '2026-10-07T09:30:00.000Z',
  fa96beda: '2026-10-07T09:30:00.000Z',
};

export type Release = keyof typeof clocks;

export const releases = Object.keys(clocks) as Release[];

export const fileOf = (release: Release, name: string): Buffer => readFileSync(join(__dirname, release, name));

/** The API of a release, without its descriptions. */
export const releasedSchema = (release: Release): GraphQLSchema =>
  buildSchema(brotliDecompressSync(fileOf(release, 'schema.graphql.br')).toString());

/** A copy of a data directory that a release wrote, without read models, papers and sealed bids. */
export function releasedData(release: Release): string {
  const directory = freshDirectory();
  const input = brotliDecompressSync(fileOf(release, 'data.tar.br'));
  execFileSync('tar', ['-x', '-C', directory, '--strip-components=1'], { input });
  return directory;
}

/** Starts a server on that data, and waits until it has read its whole log. */
export async function releasedServer(
  release: Release,
  directory = releasedData(release),
): Promise<{ server: SpawnedServer; health: Health }> {
  const settings = { JOINTLY_CLOCK_START: clocks[release], JOINTLY_WORK_PER_PERSON: '1000000' };
  const server = await SpawnedServer.here(directory, settings);
  return { server, health: await caughtUp(server) };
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
export const questionsOf = (release: Release): Question[] =>
  (JSON.parse(fileOf(release, 'answers.json').toString()) as Question[]).map((one) => ({ ...one, release }));

/** Where a server's answer differs from the released one. */
export async function differencesAt(server: SpawnedServer, question: Question): Promise<string[]> {
  const client = await Client.of(server, question.as, question.association);
  const { body } = await client.inTurn(question.query);
  return differences(question.release, `answer ${question.name}`, question.answer, body);
}

export interface Corrected {
  /** Whose result it corrects; `*` stands for all releases. By default, the first. */
  readonly release?: Release | '*';
  /** What an answer or a schema differs in; `*` stands for any text. */
  readonly at: string;
  /** The right value. Of a list with another length, it is the length. */
  readonly now?: unknown;
  /** Why it has no `now`. */
  readonly unpinned?: string;
  readonly reason: string;
}

export const corrected = JSON.parse(readFileSync(join(__dirname, 'accepted.json'), 'utf8')) as Corrected[];

/** The data of f4bd5063 in this folder is not the copy that accepted.json is about, and one figure differs. */
const correctedHere: Corrected[] = [
  {
    release: 'f4bd5063',
    at: 'answer reliability of atuntaqui-member-2.data.reliability.evidence',
    now: '0.631258',
    reason: 'Reliability has formula 3, which counts months.',
  },
];

/** Whether a place is one of those that an entry's `at` names. */
export const fits = (pattern: string, at: string): boolean =>
  new RegExp(`^${pattern.split('*').map(escapeRegExp).join('.*')}$`).test(at);

export const isAbout = (release: Release, entry: Corrected): boolean =>
  [release, '*'].includes(entry.release ?? releases[0] ?? '');

/** Whether a result differs from the released one on purpose: `accepted.json` says so, with the reason. */
export const isCorrected = (release: Release, at: string, now: unknown): boolean =>
  [...corrected, ...correctedHere].some(
    (one) =>
      isAbout(release, one) && (!('now' in one) || JSON.stringify(one.now) === JSON.stringify(now)) && fits(one.at, at),
  );

/** Where an answer lacks what the released one had, or says something else. New fields are no difference. */
export function differences(release: Release, at: string, was: unknown, is: unknown): string[] {
  const unlessCorrected = (now: unknown, says: string): string[] =>
    isCorrected(release, at, now) ? [] : [`${at} ${says}`];
  if (was === null || typeof was !== 'object')
    return was === is ? [] : unlessCorrected(is, `was ${JSON.stringify(was)} and is ${JSON.stringify(is)}`);
  if (is === null || typeof is !== 'object') return unlessCorrected(is, `is ${JSON.stringify(is)}`);
  if (Array.isArray(was) && Array.isArray(is))
    return [
      ...(was.length === is.length ? [] : unlessCorrected(is.length, `had ${was.length} entries and has ${is.length}`)),
      ...was.slice(0, is.length).flatMap((one, place) => differences(release, `${at}[${place}]`, one, is[place])),
    ];
  const now = is as Readonly<Record<string, unknown>>;
  return Object.entries(was).flatMap(([key, before]) => differences(release, `${at}.${key}`, before, now[key]));
}
