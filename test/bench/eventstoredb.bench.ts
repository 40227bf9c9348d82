import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { EventStoreDBClient, jsonEvent, type EventStoreDBClient as Client } from '@eventstore/db-client';
import { noStream, openEventStoreDb, type Append } from '@jointly/event-store';
import type { StreamId } from '@jointly/kernel';
import { v5 as uuid } from 'uuid';
import { exampleEvent } from '../contract/example-events';
import { interleaved, perSecond, type Bench, type Figure } from './figures';
import { start } from './load';

const writers = 64;
const batch = 32;
const rounds = 5;
const namespace = '6b5f0f1e-4c64-5d0b-9a3e-6f8d2f0c7a11';

let round = 0;
const streamOf = (writer: number): StreamId => `bulkPurchase-kaffa.bench${round}_${writer}` as StreamId;

const append = (stream: StreamId, expected: number, count: number): Append => ({
  stream,
  expected,
  events: Array.from({ length: count }, (_, index) => exampleEvent(stream, expected + 1 + index)),
});

type Send = (stream: StreamId, expected: number) => Promise<unknown>;

/** Each writer sends its next append once the last was answered. */
async function chains(send: Send, count: number, perWriter: number): Promise<number> {
  round++;
  const writer = async (stream: StreamId): Promise<void> => {
    for (let turn = 0; turn < perWriter; turn++) await send(stream, turn * count - 1);
  };
  await Promise.all(Array.from({ length: writers }, (_, index) => writer(streamOf(index))));
  return writers * perWriter * count;
}

/** The same events through nothing but the client, the way its documentation shows. */
function bareAppend(client: Client, count: number) {
  return (stream: StreamId, expected: number): Promise<unknown> => {
    const events = append(stream, expected, count).events.map(({ eventId, type, data, metadata }) =>
      jsonEvent({ id: uuid(eventId, namespace), type, data, metadata: { ...metadata } }),
    );
    const expectedRevision = expected === noStream ? ('no_stream' as const) : BigInt(expected);
    // With a capital letter, the stream is outside the log. The log's copy would stop at an event that it can't read.
    return client.appendToStream(`Bare-${stream}`, events, { expectedRevision });
  };
}

export const bench: Bench = {
  // The stand-in keeps all events in memory: 400,000 fit, and 800,000 do not.
  async run(perWriter = 20): Promise<readonly Figure[]> {
    // In a process of its own, the stand-in shares no thread with what is compared.
    const standIn = await start<string>('eventstoredb-stand-in.js');
    const url = await standIn.told();
    const directory = mkdtempSync(join(tmpdir(), 'jointly-bench-'));
    const log = await openEventStoreDb({ url, directory, clock: 'controlled' });
    const client = EventStoreDBClient.connectionString(url);
    const figure = async (name: string, count: number, note: string): Promise<Figure> => ({
      name,
      unit: 'events',
      note,
      ...(await interleaved(
        rounds,
        () =>
          perSecond(() => chains((stream, expected) => log.append(append(stream, expected, count)), count, perWriter)),
        () => perSecond(() => chains(bareAppend(client, count), count, perWriter)),
      )),
    });
    const figures = [
      await figure(`EventStoreDB stand-in, ${writers} writers`, 1, 'the copy of the log is written meanwhile'),
      await figure(`EventStoreDB stand-in, ${writers} writers, ${batch} events at once`, batch, 'as a hot stream does'),
    ];
    await log.close();
    await client.dispose();
    standIn.child.kill();
    rmSync(directory, { recursive: true });
    return figures;
  },
};
