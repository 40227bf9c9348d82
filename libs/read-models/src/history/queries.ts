// Finds the events about a thing or a person.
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

  /** The types of all events about a thing or a person, each once. Those in the stream of `exceptOwner` are left out. */
  async typesAbout(id: string, exceptOwner = ''): Promise<string[]> {
    const found = await this.reader
      .from('events')
      .select('type')
      .distinct()
      .where('sequence', 'in', this.sequencesAbout(id))
      .where('owner', '!=', exceptOwner)
      .execute();
    return found.map(({ type }) => String(type));
  }

  /** The number of the last event about a thing or a person. */
  async lastAbout(id: string): Promise<number | null> {
    const last = await this.sequencesAbout(id).orderBy('sequence', 'desc').limit(1).executeTakeFirst();
    return last?.sequence ?? null;
  }

  /** The numbers of the first 200 events about both a thing and a person. */
  async eventsAboutBoth(thing: string, person: string): Promise<number[]> {
    const found = await this.sequencesAbout(person).intersect(this.sequencesAbout(thing)).limit(200).execute();
    return found.map(({ sequence }) => sequence);
  }

  /** Whether there is an event about both of these things or people, and not about the third one, if given. */
  async hasEventAbout([one, other]: readonly [string, string], notAbout = '') {
    const isAlsoAbout = (id: string) =>
      sql<boolean>`EXISTS (SELECT 1 FROM ${this.sequencesAbout(id)} AS also WHERE also.sequence = mentions.sequence)`;
    const found = await this.sequencesAbout(other)
      .where(sql<boolean>`${isAlsoAbout(one)} AND NOT ${isAlsoAbout(notAbout)}`)
      .limit(1)
      .execute();
    return found.length > 0;
  }

  /**
   * The numbers of the events that contain one of these ids: as their own id, as their cause, or as their subject; at
   * most 1,000.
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
