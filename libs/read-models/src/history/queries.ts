// Finds the events that contain an id. An event's number in the log is its `sequence`.
import { chunk } from 'es-toolkit';
import { sql } from 'kysely';
import type { Listed } from '../documents';
import { outcomesForMembers } from './bookkeeping';
import { EventQueries } from './event-queries';
import type { Page, PageRequest } from '../paging';
import { jsonList, type Reader } from '../reader';
import type { Mention } from './documents';
import type { history } from './projection';
import { readEventsAbout, selectEventsAbout, selectEventsNear } from './subjects';
import { TextQueries } from './text-queries';

export class HistoryQueries {
  readonly events: EventQueries;
  readonly texts: TextQueries;

  constructor(private readonly reader: Reader<typeof history>) {
    this.events = new EventQueries(reader);
    this.texts = new TextQueries(reader);
  }

  /** The events about a thing or a person, in the order in which they were recorded. */
  about(id: string, page: PageRequest): Promise<Page<Listed>> {
    return readEventsAbout(this.reader, id, page);
  }

  /** The distinct types of the events about a thing or a person. Events in the stream of `exceptOwner` are skipped. */
  async typesAbout(id: string, exceptOwner = ''): Promise<string[]> {
    const rows = await this.reader
      .from('events')
      .select('type')
      .distinct()
      .where('sequence', 'in', selectEventsAbout(this.reader, id))
      .where('owner', '!=', exceptOwner)
      .execute();
    return rows.map(({ type }) => String(type));
  }

  /** The number of the last event about a thing or a person. */
  async lastAbout(id: string): Promise<number | null> {
    const { entries } = await this.about(id, { first: 1, backward: true });
    return entries[0]?.since ?? null;
  }

  /** The numbers of the first 200 events about both a thing and a person. */
  async eventsAboutBoth(subjectId: string, personId: string): Promise<number[]> {
    const rows = await this.aboutBoth(subjectId, personId).orderBy('since').limit(200).execute();
    return rows.map(({ since }) => since);
  }

  /**
   * The numbers of the events in a joint action that concern one member alone, the earliest first.
   * @param account the id in the name of the stream of the member's account
   */
  async eventsOfMember(actionId: string, enterpriseId: string, account: string): Promise<number[]> {
    const rows = await this.reader
      .from('events')
      .select('sequence')
      .where('sequence', 'in', this.aboutBoth(actionId, enterpriseId))
      .where(sql<boolean>`(enterprise = ${enterpriseId} OR +owner = ${account})`)
      .where(sql<boolean>`("isBookkeeping" = 0 OR type IN (${sql.join(outcomesForMembers)}))`)
      .orderBy('sequence')
      .execute();
    return rows.map(({ sequence }) => sequence);
  }

  /** Returns those of the things that share an event with a person. */
  async subjectsWith(subjectIds: readonly string[], personId: string): Promise<string[]> {
    const found: string[] = [];
    for (const ids of chunk(subjectIds, 100)) {
      const rows = await selectEventsNear(this.reader, ids, personId)
        .select('subjects.id')
        .where(sql`since`, 'in', selectEventsAbout(this.reader, personId))
        .groupBy('subjects.id')
        .execute();
      found.push(...rows.map(({ id }) => id));
    }
    return found;
  }

  /** Whether some event is about both of these ids. Events that are also about the id `notAbout` don't count. */
  async hasEventAbout([firstId, secondId]: readonly [string, string], notAbout = '') {
    const rows = await this.aboutBoth(firstId, secondId)
      .except(selectEventsAbout(this.reader, notAbout))
      .limit(1)
      .execute();
    return rows.length > 0;
  }

  /**
   * Returns the numbers of the events that contain one of these ids, the earliest first.
   * @param as the role of the id, such as the event's own id or its cause
   */
  async mentions(as: 'EVENT' | Mention['as'], ids: readonly string[], most = 1_000) {
    if (ids.length === 0) return [];
    if (as === 'EVENT') return this.eventsWithIds(ids).limit(most).execute();
    return this.reader
      .from('mentions', { as, id: ids })
      .select(['id', 'sequence'])
      .orderBy('sequence')
      .limit(most)
      .execute();
  }

  private eventsWithIds(ids: readonly string[]) {
    const events = this.reader.from('events').where('id', 'in', jsonList(ids));
    // The plus sign keeps SQLite from choosing the index of `sequence`.
    return events.select(['id', 'sequence']).orderBy(sql`+sequence`);
  }

  private aboutBoth(firstId: string, secondId: string) {
    return selectEventsNear(this.reader, firstId, secondId).intersect(selectEventsNear(this.reader, secondId, firstId));
  }
}
