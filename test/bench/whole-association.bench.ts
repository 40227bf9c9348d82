import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openSqliteEventStore, openSqliteFeed } from '@jointly/event-store';
import { allEvents } from '@jointly/domain';
import { EventRegistry } from '@jointly/kernel';
import { openReadModel, rebuildProjections } from '@jointly/projections';
import { facts, IndicatorQueries, Reader } from '@jointly/read-models';
import { interleaved, perBusySecond, type Bench, type Figure } from './figures';
import { association, settledPurchases } from './history';
import { write } from './write';

const [members, few] = [50, 4];
const [rounds, questions] = [7, 100];

/** The read model of an association after so many purchases. */
async function after(purchases: number) {
  const directory = mkdtempSync(join(tmpdir(), 'jointly-bench-whole-'));
  const store = await openSqliteEventStore({ directory, clock: 'controlled' });
  const events = await write(store, settledPurchases(members, purchases));
  await store.close();
  const feed = openSqliteFeed(directory);
  const read = join(directory, 'read');
  await rebuildProjections({ feed, registry: new EventRegistry(allEvents), directory: read, projections: [facts] });
  await feed.close();
  const database = openReadModel(read, facts);
  const ask = () =>
    perBusySecond(async () => {
      for (let n = 0; n < questions; n++) {
        // No answer is kept from one question to the next.
        const indicators = new IndicatorQueries(new Reader(facts, database, association));
        await indicators.participation();
        await indicators.savings();
      }
      return questions;
    });
  const close = async (): Promise<void> => {
    await database.destroy();
    rmSync(directory, { recursive: true });
  };
  return { events, ask, close };
}

export const bench: Bench = {
  /** 1,935 purchases are a million events. */
  async run(many = 80): Promise<readonly Figure[]> {
    const [young, old] = [await after(few), await after(many)];
    const name = `participation and savings of all members after ${old.events} events, beside after ${young.events}`;
    const rates = await interleaved(rounds, old.ask, young.ask);
    await Promise.all([young.close(), old.close()]);
    return [{ name, unit: 'questions', goal: 0.67, ...rates }];
  },
};
