import { sql } from 'kysely';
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
}
