// Reads stored facts in the order of their recording. Other requests are answered between two pages.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { chunk } from 'es-toolkit';
import { sql } from 'kysely';
import type { Fact, Instant } from '@jointly/kernel';
import { jsonList, unindexed, type Reader, type Select } from '../reader';
import type { RecordedFact } from './past';
import type { facts } from './projection';

type Facts = Reader<typeof facts>;
type Query = Select<typeof facts, 'facts'>;
type Pages = AsyncGenerator<readonly RecordedFact[]>;

interface Subject {
  readonly enterprise?: string;
  readonly action?: string | readonly string[];
}

const pageSize = 500;

/** One event can have many facts, so its sequence number alone does not identify a place in the list. */
const place = sql<number>`rowid`;

const toFact = ({ sequence, asOf, body }: { sequence: number; asOf: Instant; body: string }): RecordedFact =>
  Object.assign(JSON.parse(body) as Fact, { since: sequence, recordedAt: asOf });

/** Reads the facts of the events with the numbers from `first` to `last`. */
export function readFactPages(reader: Facts, { enterprise, action }: Subject, first: number, last: number): Pages {
  const query = reader.from('facts', { enterprise, actionId: action });
  if (enterprise || !Array.isArray(action)) return readAlongIndex(query, first, last);
  return readByPlaces(reader, query.where(unindexed(sql`sequence BETWEEN ${first} AND ${last}`)));
}

async function* readAlongIndex(query: Query, first: number, last: number): Pages {
  let lastRead = { sequence: first, place: 0 };
  for (;;) {
    const rows = await query
      .select(['sequence', 'asOf', 'body', place.as('place')])
      .where(sql<boolean>`sequence BETWEEN ${lastRead.sequence} AND ${last}`)
      .where(sql<boolean>`(sequence > ${lastRead.sequence} OR rowid > ${lastRead.place})`)
      .orderBy('sequence')
      .orderBy(place)
      .limit(pageSize)
      .execute();
    yield rows.map(toFact);
    const lastOfFullPage = rows[pageSize - 1];
    if (!lastOfFullPage) return;
    lastRead = lastOfFullPage;
    await nextTurn();
  }
}

/** No index has the facts of several joint actions in order. To sort them, SQLite would go through all facts. */
async function* readByPlaces(reader: Facts, query: Query): Pages {
  const { places } = await query
    .select(sql<string>`json_group_array(rowid ORDER BY rowid)`.as('places'))
    .executeTakeFirstOrThrow();
  for (const page of chunk(JSON.parse(places) as number[], pageSize)) {
    // The file may have been made again since the places were read, so the association is still checked.
    const rows = await reader
      .from('facts')
      .clearWhere()
      .select(['sequence', 'asOf', 'body'])
      .where(unindexed(sql`association = ${reader.association}`))
      .where(place, 'in', jsonList(page))
      .orderBy(place)
      .execute();
    yield rows.map(toFact);
    await nextTurn();
  }
}
