import { sql } from 'kysely';
import { laws } from '@jointly/domain';
import { getOrAdd, localDay, type EnterpriseId, type Instant } from '@jointly/kernel';
import type { Page, PageRequest } from '../paging';
import type { Reader } from '../reader';
import type { ConsortiumDocument, HoldingDocument, MeetingDocument, RulePackDocument } from './documents';
import type { consortia } from './projection';

export class ConsortiumQueries {
  constructor(private readonly reader: Reader<typeof consortia>) {}

  /** Returns the consortia in the order in which they were proposed. */
  consortia(page: PageRequest): Promise<Page<ConsortiumDocument>> {
    return this.reader.oldestFirst('consortia', page);
  }

  /** Returns the consortia, the newest first. */
  newest(page: PageRequest): Promise<Page<ConsortiumDocument>> {
    return this.reader.newestFirst('consortia', page);
  }

  consortiaById(ids: readonly string[]): Promise<ConsortiumDocument[]> {
    return this.reader.byIds('consortia', ids);
  }

  /** The consortia that name a person or an enterprise, such as an officer. */
  naming(id: string): Promise<ConsortiumDocument[]> {
    return this.reader.mentioning('consortia', id);
  }

  /** Returns the meetings of a consortium, beginning with the one that was called last. */
  meetings(consortium: string, page: PageRequest): Promise<Page<MeetingDocument>> {
    return this.reader.newestFirst('meetings', page, { consortium });
  }

  meetingsById(ids: readonly string[]): Promise<MeetingDocument[]> {
    return this.reader.byIds('meetings', ids);
  }

  /** The meetings that end after this time, the earliest end first. */
  async meetingsEndingAfter(time: Instant): Promise<MeetingDocument[]> {
    // The SQL names only the day, so that its answer can be cached all day. The exact time is applied afterwards.
    const day = localDay(time, 'UTC');
    const meetings = await this.reader.find('meetings', {}, sql`AND endsAt > ${day} ORDER BY endsAt`);
    return meetings.filter(({ endsAt }) => endsAt > time);
  }

  /** Returns the capitalisation table: the number of shares of each holder, at the given time or else now. */
  async capTable(consortium: string, at?: Instant): Promise<HoldingDocument[]> {
    const changes = await this.reader
      .from('holdings', { consortium })
      .select(['enterprise', 'shares'])
      .where('at', '<=', at ?? '~') // sorts after every date
      .orderBy('sequence')
      .execute();
    // Each change has the holder's new number of shares, so the last one counts.
    const sharesByHolder = new Map(changes.map(({ enterprise, shares }) => [enterprise as EnterpriseId, shares]));
    return [...sharesByHolder].flatMap(([enterpriseId, shares]) => (shares > 0 ? [{ enterpriseId, shares }] : []));
  }

  /** The issue price of the shares that an enterprise bought from other members, less those that it sold. */
  async boughtFromMembers(consortiumId: string, enterpriseId: string): Promise<number> {
    return (await this.reader.get('transfers', `${consortiumId} ${enterpriseId}`))?.minor ?? 0;
  }

  /** The times in which each present or former holder had shares, the earliest first. */
  async memberships(consortium: string) {
    const changes = this.reader.from('holdings', { consortium }).select(['enterprise', 'shares', 'at']);
    const spansByHolder = new Map<string, { start: Instant; end: Instant | null }[]>();
    for (const { enterprise, shares, at } of await changes.orderBy('sequence').execute()) {
      const spans = getOrAdd(spansByHolder, enterprise, () => []);
      const openSpan = spans.find(({ end }) => end === null);
      if (openSpan && shares === 0) openSpan.end = at as Instant;
      if (!openSpan && shares > 0) spans.push({ start: at as Instant, end: null });
    }
    return spansByHolder;
  }

  /** The present holders of shares, each with the time at which it first had any. */
  async holdersSince(consortium: string): Promise<Map<string, string>> {
    const holders = new Set<string>((await this.capTable(consortium)).map(({ enterpriseId }) => enterpriseId));
    const firstHoldings = await this.reader
      .from('holdings', { consortium })
      .select(({ fn }) => ['enterprise', fn.min('at').as('at')])
      .groupBy('enterprise')
      .execute();
    const ofPresentHolders = firstHoldings.filter(({ enterprise }) => holders.has(enterprise));
    return new Map(ofPresentHolders.map(({ enterprise, at }) => [enterprise, at]));
  }

  /** Returns the built-in rule packs and the association's own. A rule pack has the rules of a law for statutes. */
  async rulePacks(): Promise<RulePackDocument[]> {
    return [...laws, ...(await this.reader.find('rulePacks'))];
  }
}
