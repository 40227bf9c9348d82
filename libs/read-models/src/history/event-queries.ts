// Finds events by what they are, who recorded them and when.
import { sql } from 'kysely';
import { sortBy } from 'es-toolkit';
import { groupBy, type Instant } from '@jointly/kernel';
import { mapPage, readPage, type Page, type PageRequest } from '../paging';
import { allOf, jsonList, unindexed, type Reader } from '../reader';
import type { DecisionStep, TitledDocument } from './documents';
import type { history } from './projection';
import { selectEventsAbout } from './subjects';
import type { EventTopic } from './topics';

export interface EventFilter {
  /** A thing or a person that the events are about. */
  readonly about?: string | undefined;
  /** The thing in whose stream they are. */
  readonly owner?: string | undefined;
  readonly actor?: string | undefined;
  readonly topic?: readonly EventTopic[] | undefined;
  readonly type?: readonly string[] | undefined;
  /** Leaves out the events about other members. With null, it leaves out every event about a single member. */
  readonly forMember?: string | null | undefined;
  readonly hasPaper?: boolean | undefined;
  /** Hides events that followed automatically. With `actor`, postings stay: they are that person's approvals. */
  readonly withoutBookkeeping?: boolean | null | undefined;
  /** The period in which they were recorded. It includes its start and not its end. */
  readonly start?: Instant | undefined;
  readonly end?: Instant | undefined;
  /** The numbers of events after the period that count too, if they were recorded before this later `end`. */
  readonly late?: { readonly sequences: readonly number[]; readonly end: Instant | undefined } | undefined;
}

export class EventQueries {
  constructor(private readonly reader: Reader<typeof history>) {}

  /** The numbers of the events, in the order of their recording. */
  async find(filter: EventFilter, page: PageRequest): Promise<Page<number>> {
    const rows = await readPage(this.matching(filter).select('sequence'), page, { by: 'sequence' });
    return mapPage(rows, ({ sequence }) => sequence);
  }

  /** The number, type, owner and time of each event, in no particular order. */
  outlines(filter: EventFilter) {
    return this.matching(filter)
      .select(['sequence', 'type', 'owner', 'at'])
      .$castTo<{ sequence: number; type: string; owner: string; at: Instant }>()
      .execute();
  }

  async count(filter: EventFilter): Promise<number> {
    const countQuery = canUseCounts(filter)
      ? this.counts(filter).select(sql<number>`total(count)`.as('count'))
      : this.matching(filter).select(sql<number>`count(*)`.as('count'));
    return (await countQuery.executeTakeFirstOrThrow()).count;
  }

  /** The ids of all who have recorded something. */
  async actors(filter: EventFilter): Promise<string[]> {
    const actors = canUseCounts(filter) ? this.counts(filter).select('actor') : this.matching(filter).select('actor');
    return (await actors.distinct().execute()).map(({ actor }) => String(actor));
  }

  /** The steps of the decisions about each of these things, the earliest first. */
  async decisionSteps(ids: readonly string[]) {
    const steps = await this.reader
      .from('mentions')
      .where('id', 'in', jsonList(ids))
      .where(unindexed(sql`"as" NOT IN ('CAUSE', 'PAPER')`))
      .select(['id', 'as', 'sequence'])
      .$narrowType<{ as: DecisionStep }>()
      .execute();
    return groupBy(sortBy(steps, ['sequence']), ({ id }) => id);
  }

  /** Joint actions, clusters and networks, the newest first. */
  titled(): Promise<TitledDocument[]> {
    return this.reader.find('titled', {}, sql`ORDER BY since DESC`);
  }

  titledById(ids: readonly string[]): Promise<TitledDocument[]> {
    return this.reader.byIds('titled', ids);
  }

  private counts(filter: EventFilter) {
    return this.reader.from('eventCounts').where(buildSharedConditions(filter));
  }

  private matching(filter: EventFilter) {
    const { about, owner, forMember, hasPaper, start, end, late } = filter;
    const conditions = [
      buildSharedConditions(filter),
      about && sql`sequence IN ${selectEventsAbout(this.reader, about)}`,
      forMember !== undefined && sql`(enterprise IS NULL OR enterprise = ${forMember})`,
      hasPaper && sql`"hasPaper" = 1`,
      start && sql`at >= ${start}`,
      end && (late ? sql`(at < ${end} OR sequence IN ${jsonList(late.sequences)})` : sql`at < ${end}`),
      late?.end && sql`at < ${late.end}`,
    ];
    return this.reader.from('events', { owner }).where(allOf(conditions));
  }
}

/** Whether the small table `eventCounts` suffices for this filter. It counts events by actor, type and topic. */
const canUseCounts = ({ about, owner, forMember, hasPaper, start, end }: EventFilter): boolean =>
  [about, owner, forMember, hasPaper, start, end].every((condition) => condition === undefined);

/** The conditions on the columns that events and their counts share. */
function buildSharedConditions({ actor, type, topic, owner, withoutBookkeeping }: EventFilter) {
  // The index of topics helps only for a single topic without an owner. A "+" keeps SQLite from using that index.
  const topicColumn = topic?.length === 1 && owner === undefined ? sql`topic` : sql`+topic`;
  // The postings of an actor are their approvals, so they are kept. No event has the empty type.
  const keptType = actor ? 'ItemPosted' : '';
  return allOf([
    actor !== undefined && sql`actor = ${actor}`,
    type && sql`type IN (${sql.join(type)})`,
    topic && sql`${topicColumn} IN (${sql.join(topic)})`,
    withoutBookkeeping && sql`("isBookkeeping" = 0 OR type = ${keptType})`,
  ]);
}
