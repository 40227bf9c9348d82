import { sql } from 'kysely';
import type { Instant } from '@jointly/kernel';
import type { Reader } from '../reader';
import type { FundingDocument } from './documents';
import type { fundings } from './projection';

export class FundingQueries {
  constructor(private readonly reader: Reader<typeof fundings>) {}

  /** The attempts to fund a joint action, the latest last. */
  ofAction(action: string): Promise<FundingDocument[]> {
    return this.reader.cached(['ofAction', action], () =>
      this.reader.find('fundings', { action }, sql`ORDER BY since`),
    );
  }

  /** The fundings that still take pledges, the latest first. */
  open(): Promise<FundingDocument[]> {
    return this.reader.find('fundings', {}, sql`AND document ->> 'outcome' ISNULL ORDER BY since DESC`);
  }

  /** The fundings that reached their target, and whose joint action is not over. */
  reached(): Promise<FundingDocument[]> {
    return this.reader.find('fundings', {}, sql`AND document ->> 'outcome' = 'REACHED'`);
  }

  /** The fundings that were reached, failed or were cancelled after this time, unless their money is spent. */
  endedSince(at: Instant): Promise<FundingDocument[]> {
    return this.reader.find(
      'fundings',
      {},
      sql`AND document ->> 'closedAt' > ${at} AND document ->> 'outcome' != 'SPENT'`,
    );
  }
}
