import { sql } from 'kysely';
import { endOfTime, later, type Instant } from '@jointly/kernel';
import type { Page, PageRequest } from '../paging';
import { jsonList, type Reader } from '../reader';
import type { SuggestionAnswerDocument, SuggestionDocument } from './documents';
import type { suggestions } from './projection';

export class SuggestionQueries {
  constructor(private readonly reader: Reader<typeof suggestions>) {}

  /** The suggestions that take answers, the newest first. */
  async open(page: PageRequest, now: Instant): Promise<Page<SuggestionDocument>> {
    const filter = { status: 'OPEN', expiresAt: { from: later(now, 1), until: endOfTime } };
    const total = await this.reader.count('suggestions', filter);
    return { ...(await this.reader.newestFirst('suggestions', page, filter)), total };
  }

  /** The newest 100 suggestions that led to a joint action, and whose time for answers did not end before `from`. */
  opened(from: Instant): Promise<SuggestionDocument[]> {
    const filter = { status: ['OPENED', 'CLOSED'], expiresAt: { from, until: endOfTime } };
    return this.reader.find(
      'suggestions',
      filter,
      sql`AND document ->> 'actionId' NOTNULL ORDER BY since DESC LIMIT 100`,
    );
  }

  /** Counts those of the joint actions that a member without a role suggested. */
  async countStartedByMembers(actionIds: readonly string[]): Promise<number> {
    const suggestions = await this.reader.find(
      'suggestions',
      {},
      sql`AND document ->> 'actionId' IN ${jsonList(actionIds)}`,
    );
    return suggestions.filter(({ authorHeldRole }) => !authorHeldRole).length;
  }

  byIds(ids: readonly string[]): Promise<SuggestionDocument[]> {
    return this.reader.byIds('suggestions', ids);
  }

  /** The answers of these enterprises, or of all, the oldest first. */
  answers(
    suggestion: string,
    page: PageRequest,
    enterprise?: readonly string[],
  ): Promise<Page<SuggestionAnswerDocument>> {
    return this.reader.oldestFirst('answers', page, { suggestion, enterprise, status: 'GIVEN' });
  }
}
