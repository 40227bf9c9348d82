// Finds events by what they are, who recorded them and when.
import { sql } from 'kysely';
import type { Instant } from '@jointly/kernel';
import { mapPage, readPage, type Page, type PageRequest } from '../paging';
import { allOf, type Reader } from '../reader';
import type { DecisionStep, TitledDocument } from './documents';
import type { history } from './projection';
import type { EventTopic } from './topics';

export interface EventFilter {
  /** A thing or a person that the events are about. */
  readonly about?: string | undefined;
  /** The thing in whose stream they are. */
  readonly owner?: string | undefined;
  readonly actor?: string | undefined;
  readonly topic?: readonly EventTopic[] | undefined;
  readonly type?: readonly string[] | undefined;
  /** Only events about this member, and those about no single member. With null, only the latter. */
  readonly forMember?: string | null | undefined;
  readonly hasPaper?: boolean | undefined;
  /** With `actor`, that person's postings stay, since they are their approvals of entries. */
  readonly withoutBookkeeping?: boolean | null | undefined;
  /** The period in which they were recorded. It includes its start and not its end. */
  readonly start?: Instant | undefined;
  readonly end?: Instant | undefined;
}

const decisionSteps: readonly DecisionStep[] = ['OPENS', 'APPROVES', 'CHECKS', 'REJECTS', 'ENDS'];

/** More than the steps of any decision, which are its proposal and each of its approvals. */
const mostSteps = 21;

export class EventQueries {
  constructor(private readonly reader: Reader<typeof history>) {}

  /** The numbers of the events, in the order of their recording. */
  async find(filter: EventFilter, page: PageRequest): Promise<Page<number>> {
    const found = await readPage(this.matching(filter).select('sequence'), page, { by: 'sequence' });
    return mapPage(found, ({ sequence }) => sequence);
  }

  async count(filter: EventFilter): Promise<number> {
    const counted = this.matching(filter).select(({ fn }) => fn.countAll<number>().as('count'));
    return (await counted.executeTakeFirstOrThrow()).count;
  }

  /** The ids of all who have recorded something. */
  async actors(filter: EventFilter): Promise<string[]> {
    const found = await this.matching(filter).select('actor').distinct().execute();
    return found.map(({ actor }) => actor);
  }

  /** The next steps of a decision after an event or, with `backward`, the previous ones, the nearest first. */
  async decisionSteps(id: string, from: Omit<PageRequest, 'first'>) {
    const steps = this.reader
      .from('mentions', { id, as: decisionSteps })
      .select(['as', 'sequence'])
      .$narrowType<{ as: DecisionStep }>();
    return (await readPage(steps, { ...from, first: mostSteps }, { by: 'sequence' })).entries;
  }

  /** Joint actions, clusters and networks, the newest first. */
  titled(): Promise<TitledDocument[]> {
    return this.reader.find('titled', {}, sql`ORDER BY since DESC`);
  }

  titledById(ids: readonly string[]): Promise<TitledDocument[]> {
    return this.reader.byIds('titled', ids);
  }

  private matching({ about, forMember, hasPaper, withoutBookkeeping, start, end, ...columns }: EventFilter) {
    const mentioned = (id: string) => this.reader.from('mentions', { id, as: 'THING' }).select('sequence');
    const conditions = [
      about && sql`sequence IN ${mentioned(about)}`,
      forMember !== undefined && sql`(enterprise IS NULL OR enterprise = ${forMember})`,
      hasPaper && sql`"hasPaper" = 1`,
      withoutBookkeeping && sql`("isBookkeeping" = 0 OR type = ${columns.actor ? 'ItemPosted' : ''})`,
      start && sql`at >= ${start}`,
      end && sql`at < ${end}`,
    ];
    return this.reader.from('events', columns).where(allOf(conditions));
  }
}
