import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { buildSchema, type GraphQLSchema } from 'graphql';
import { caughtUp, type Health } from '../journeys/caught-up';
import { Client } from '../journeys/client';
import { freshDirectory, SpawnedServer } from '../journeys/spawned-server';

const unpacked = (file: string): Buffer => brotliDecompressSync(readFileSync(join(__dirname, file)));

/** The API of commit 8a6b21a3, without its descriptions. */
export const releasedSchema = (): GraphQLSchema => buildSchema(unpacked('schema.graphql.br').toString());

/** A copy of a data directory that commit 8a6b21a3 wrote; its read models are left out, since they are made of its log. */
export function releasedData(): string {
  const directory = freshDirectory();
  execFileSync('tar', ['-x', '-C', directory, '--strip-components=1'], { input: unpacked('data.tar.br') });
  return directory;
}

/** Starts a server on that data, and waits until it has read its whole log. */
export async function releasedServer(directory = releasedData()): Promise<{ server: SpawnedServer; health: Health }> {
  const settings = { JOINTLY_CLOCK_START: '2026-01-28T06:00:00.000Z', JOINTLY_WORK_PER_PERSON: '1000000' };
  const server = await SpawnedServer.here(directory, settings);
  return { server, health: await caughtUp(server) };
}

interface Question {
  readonly name: string;
  readonly as: string;
  readonly association: string;
  readonly query: string;
  readonly answer: object;
}

/** Questions about that data, with the answers of commit 8a6b21a3. */
export const questions = JSON.parse(readFileSync(join(__dirname, 'answers.json'), 'utf8')) as Question[];

/** Where a server's answer differs from the released one. */
export async function differencesAt(server: SpawnedServer, question: Question): Promise<string[]> {
  const client = await Client.of(server, question.as, question.association);
  const { body } = await client.inTurn(question.query);
  return differences(`answer ${question.name}`, question.answer, body);
}

interface Corrected {
  /** What an answer or a schema differs in; `*` stands for any text. */
  readonly at: string;
  /** The right value. */
  readonly now?: unknown;
  readonly reason: string;
}

const corrected = JSON.parse(readFileSync(join(__dirname, 'accepted.json'), 'utf8')) as Corrected[];

/** Whether a result differs from the released one on purpose: `accepted.json` says so, with the reason. */
export const isCorrected = (at: string, now: unknown): boolean =>
  corrected.some((one) => {
    const pattern = one.at.split('*').map((part) => part.replace(/[\\^$.|?+()[\]{}]/g, '\\$&'));
    return (
      new RegExp(`^${pattern.join('.*')}$`).test(at) &&
      (!('now' in one) || JSON.stringify(one.now) === JSON.stringify(now))
    );
  });

/** Where an answer lacks what the released one had, or says something else. New fields are no difference. */
function differences(at: string, was: unknown, is: unknown): string[] {
  const [before, now] = [was, is] as Readonly<Record<string, unknown>>[];
  if (was === null || typeof was !== 'object')
    return was === is || isCorrected(at, is) ? [] : [`${at} was ${JSON.stringify(was)} and is ${JSON.stringify(is)}`];
  if (is === null || typeof is !== 'object' || (Array.isArray(was) && was.length !== (is as []).length))
    return isCorrected(at, is) ? [] : [`${at} is ${JSON.stringify(is)}`];
  const step = (key: string): string => (Array.isArray(was) ? `${at}[${key}]` : `${at}.${key}`);
  return Object.keys(before!).flatMap((key) => differences(step(key), before![key], now![key]));
}
