import { rmSync } from 'node:fs';
import { EventStoreDBClient, jsonEvent, type EventStoreDBClient as Client } from '@eventstore/db-client';
import { demandLoad, type Jointly } from './demand';
import { interleaved, perSecond, type Bench, type Figure } from './figures';
import { start } from './load';

const rounds = 3;
const warmUp = 2;

/** Appends events one after the other, the way the client's documentation shows. */
async function appendOneByOne(client: Client, stream: string, events: number): Promise<number> {
  for (let count = 0; count < events; count++) {
    const expectedRevision = count === 0 ? ('no_stream' as const) : BigInt(count - 1);
    await client.appendToStream(stream, jsonEvent({ type: 'Counted', data: { count } }), { expectedRevision });
  }
  return events;
}

export const bench: Bench = {
  tinySize: 64,
  async run(enterprises = 200): Promise<readonly Figure[]> {
    const standIn = await start<string>('eventstoredb-stand-in.js', ...answerDelays.map(String));
    const url = await standIn.told();
    const counts = JSON.stringify({ enterprises, invited: 2 * (warmUp + rounds), listed: 0 });
    const servers = [await start<Jointly>('jointly.js', counts, url), await start<Jointly>('jointly.js', counts)];
    const shared = await servers[0]!.told();
    const embedded = await servers[1]!.told();
    const client = EventStoreDBClient.connectionString(url);
    const figures: Figure[] = [
      {
        name: 'registerDemand on EventStoreDB, one after the other, beside a bare append',
        unit: 'requests',
        goal: 0.33,
        ...(await interleaved(
          rounds,
          () => demandLoad(shared, shared.purchaseIds[round++]!, 1),
          () => perSecond(() => appendOneByOne(client, `bare-${round}`, enterprises)),
          warmUp,
        )),
      },
      {
        name: 'registerDemand on EventStoreDB, 64 connections, beside the embedded log',
        unit: 'requests',
        goal: 0.6,
        ...(await interleaved(
          rounds,
          () => demandLoad(shared, shared.purchaseIds[round++]!),
          () => demandLoad(embedded, embedded.purchaseIds[round]!),
          warmUp,
        )),
      },
    ];
    await client.dispose();
    for (const { child } of [standIn, ...servers]) child.kill();
    for (const { directory } of [shared, embedded]) rmSync(directory, { recursive: true, force: true });
    return figures;
  },
};

/**
 * The milliseconds after which the stand-in answers appends and reads. With its own work, they then take 5 and 3.6 ms. On
 * EventStoreDB 23.10.8 with its data on a disk, an append took 5 ms, and a command with seven requests 33 ms.
 */
const answerDelays = [4, 2.6];
let round = 0;
