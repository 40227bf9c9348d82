// The subjects of an event are the things and people that it is about. The table `subjects` lists the events of each.
import { sql } from 'kysely';
import { eventsPerBlock } from '@jointly/projections';
import { firstPage, type PageRequest } from '../paging';
import type { Reader } from '../reader';
import type { history } from './projection';

const eventNumber = sql<number>`subjects.sequence + offsets.value`;

/** Selects the numbers of the events about a thing or a person, as `since`. */
export const selectEventsAbout = (reader: Reader<typeof history>, id: string | readonly string[]) =>
  reader
    .fromResult(reader.from('subjects', { id }).select(['id', 'sequence', 'offsets']).as('subjects'))
    .innerJoin(sql<{ value: number }>`json_each('[' || subjects.offsets || ']')`.as('offsets'), (join) => join.onTrue())
    .select(eventNumber.as('since'));

/** Like `selectEventsAbout`, but it reads only the blocks of the log that also have an event about `nearId`. */
export const selectEventsNear = (reader: Reader<typeof history>, id: string | readonly string[], nearId: string) =>
  selectEventsAbout(reader, id).where(
    'subjects.sequence',
    'in',
    reader.from('subjects', { id: nearId }).select('sequence'),
  );

/** Reads only the blocks of the log that the page needs. */
export async function readEventsAbout(reader: Reader<typeof history>, id: string, page: PageRequest) {
  const { first, backward, after = backward ? Number.MAX_SAFE_INTEGER : 0 } = page;
  const direction = backward ? 'desc' : 'asc';
  const beyond = backward ? '<' : '>';
  const rows = await selectEventsAbout(reader, id)
    .where('subjects.sequence', beyond, backward ? after : after - eventsPerBlock)
    .where(eventNumber, beyond, after)
    .orderBy('subjects.sequence', direction)
    .orderBy('offsets.value', direction)
    .limit(first + 1)
    .execute();
  return firstPage(rows, first);
}
