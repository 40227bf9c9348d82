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
  (JSON.parse(fileOf(release, 'answers.json').toString()) as Question[]).map((question) => ({ ...question, release }));

/** Where a server's answer differs from the released one. */
export async function differencesAt(server: SpawnedServer, question: Question): Promise<string[]> {
  const client = await Client.of(server, question.as, question.association);
  const { body } = await client.inTurn(question.query);
  return differences(question.release, `answer ${question.name}`, question.answer, body);
}

export interface Corrected {
  /** Whose result it corrects; `*` stands for all releases. By default, the first. */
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
    (entry) =>
      isAbout(release, entry) &&
      (!('now' in entry) || JSON.stringify(entry.now) === JSON.stringify(now)) &&
      fits(entry.at, at),
  );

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
