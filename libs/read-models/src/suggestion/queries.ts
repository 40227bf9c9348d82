import { later, type Instant } from '@jointly/kernel';
import type { Page, PageRequest } from '../paging';
import type { Reader } from '../reader';
import type { SuggestionAnswerDocument, SuggestionDocument } from './documents';
import type { suggestions } from './projection';

const endOfTime = '9999-12-31T23:59:59.999Z' as Instant;

export class SuggestionQueries {
  constructor(private readonly reader: Reader<typeof suggestions>) {}

  /** The suggestions that take answers, the newest first. */
  async open(page: PageRequest, now: Instant): Promise<Page<SuggestionDocument>> {
    const filter = { status: 'OPEN', expiresAt: { from: later(now, 1), until: endOfTime } };
    const total = await this.reader.count('suggestions', filter);
    return { ...(await this.reader.newestFirst('suggestions', page, filter)), total };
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
