import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import type { AssociationId, StreamId } from '@jointly/kernel';
import { noStream, openSqliteFeed, verifyLog } from '@jointly/event-store';
import { allOf, exampleAppend, kaffa, purchase, sidama } from '../contract/example-events';
import { RemoteStore } from './remote-store';
import { isLongRun, longRounds } from '../../support/harness/long-run';

const rounds = isLongRun ? longRounds : 2;
const writers = 16;

let directory: string;
beforeAll(async () => void (directory = await mkdtemp(join(tmpdir(), 'jointly-crash-'))));
afterAll(() => rm(directory, { recursive: true }));

/** Appends to one stream until the process is killed; `acknowledged` is the number of its acknowledged events. */
function appendUntilKilled(store: RemoteStore, stream: StreamId, from: number) {
  const next = (revision: number) => store.append(exampleAppend(stream, revision, 1 + ((revision + 1) % 3)));
  const first = next(from);
  const goOn = async (): Promise<number> => {
    let revision = from;
    let outcome = await first;
    while (!('fault' in outcome)) {
      revision = outcome.revision;
      outcome = await next(revision);
    }
    expect(outcome.fault).toBe('Killed');
    return revision + 1;
  };
  return { first, acknowledged: goOn() };
}

async function idsOf(association: AssociationId): Promise<Map<StreamId, string[]>> {
  const feed = openSqliteFeed(directory);
  const events = await allOf(feed.readAssociation(association));
  await feed.close();
  const ids = new Map<StreamId, string[]>();
  for (const { stream, eventId } of events) ids.set(stream, [...(ids.get(stream) ?? []), eventId]);
  return ids;
}

const streams = Array.from({ length: writers }, (_, index) => purchase(`p${index}`, index % 2 ? kaffa : sidama));

test(`after ${rounds} kills (kill -9), the log has every acknowledged append, no gaps and the right Merkle tree`, async () => {
  let lengths = streams.map(() => 0);
  for (let round = 0; round < rounds; round++) {
    const store = await RemoteStore.open(directory);
    const writing = streams.map((stream, index) => appendUntilKilled(store, stream, lengths[index]! - 1));
    await Promise.all(writing.map(({ first }) => first));
    await pause(Math.random() * 50);
    await store.kill();
    const acknowledged = await Promise.all(writing.map((writer) => writer.acknowledged));

    verifyLog(directory);
    const kept = new Map([...(await idsOf(kaffa)), ...(await idsOf(sidama))]);
    lengths = streams.map((stream) => kept.get(stream)?.length ?? 0);
    for (const [index, stream] of streams.entries()) {
      expect(lengths[index]).toBeGreaterThanOrEqual(acknowledged[index]!);
      const written = exampleAppend(stream, noStream, lengths[index]).events.map(({ eventId }) => eventId);
      expect(kept.get(stream) ?? []).toEqual(written);
    }
  }
  expect(Math.min(...lengths)).toBeGreaterThan(0);
});
