// Finds the events about a thing or a person. The table `mentions` has a row for each id that an event contains. Its
// column `as` gives the role of that id. An event's number in the log is its `sequence`.
import { sql } from 'kysely';
import type { Listed } from '../documents';
import { EventQueries } from './event-queries';
import { readPage, type Page, type PageRequest } from '../paging';
import type { Reader } from '../reader';
import type { Mention } from './documents';
import type { history } from './projection';
import { TextQueries } from './text-queries';

export class HistoryQueries {
  readonly events: EventQueries;
  readonly texts: TextQueries;

  constructor(private readonly reader: Reader<typeof history>) {
    this.events = new EventQueries(reader);
    this.texts = new TextQueries(reader);
  }

  /** The events about a thing or a person (`THING` means both), in the order in which they were recorded. */
  about(id: string, page: PageRequest): Promise<Page<Listed>> {
    return readPage(this.reader.from('mentions', { as: 'THING', id }).select('sequence as since'), page, {
      by: 'sequence',
    });
  }

  /** The distinct types of the events about a thing or a person. Events in the stream of `exceptOwner` are skipped. */
  async typesAbout(id: string, exceptOwner = ''): Promise<string[]> {
    const rows = await this.reader
      .from('events')
      .select('type')
      .distinct()
      .where('sequence', 'in', this.sequencesAbout(id))
      .where('owner', '!=', exceptOwner)
      .execute();
    return rows.map(({ type }) => String(type));
  }

  /** The number of the last event about a thing or a person. */
  async lastAbout(id: string): Promise<number | null> {
    const last = await this.sequencesAbout(id).orderBy('sequence', 'desc').limit(1).executeTakeFirst();
    return last?.sequence ?? null;
  }

  /** The numbers of the first 200 events about both a thing and a person. */
  async eventsAboutBoth(subjectId: string, personId: string): Promise<number[]> {
    const rows = await this.sequencesAbout(personId).intersect(this.sequencesAbout(subjectId)).limit(200).execute();
    return rows.map(({ sequence }) => sequence);
  }

  /** Whether some event is about both of these ids. Events that are also about the id `notAbout` don't count. */
  async hasEventAbout([firstId, secondId]: readonly [string, string], notAbout = '') {
    const isAlsoAbout = (id: string) =>
      sql<boolean>`EXISTS (SELECT 1 FROM ${this.sequencesAbout(id)} AS also WHERE also.sequence = mentions.sequence)`;
    const rows = await this.sequencesAbout(secondId)
      .where(sql<boolean>`${isAlsoAbout(firstId)} AND NOT ${isAlsoAbout(notAbout)}`)
      .limit(1)
      .execute();
    return rows.length > 0;
  }

  /**
   * Returns the numbers of the events that contain one of these ids, the earliest first.
   * @param as the role of the id, such as the event's own id, its cause or its subject
   */
  async mentions(as: Mention['as'], ids: readonly string[], after = 0, most = 1_000) {
    if (ids.length === 0) return [];
    return this.reader
      .from('mentions', { as, id: ids })
      .select(['id', 'sequence'])
      .where('sequence', '>', after)
      .orderBy('sequence')
      .limit(most)
      .execute();
  }

  private sequencesAbout(id: string) {
    return this.reader.from('mentions', { as: 'THING', id }).select('sequence');
  }
}
