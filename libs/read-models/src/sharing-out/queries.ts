import { sql } from 'kysely';
import type { Reader } from '../reader';
import type { DistributionDocument } from './documents';
import type { distributions } from './projection';

export class DistributionQueries {
  constructor(private readonly reader: Reader<typeof distributions>) {}

  /** The distributions of a joint action, the latest last. */
  ofAction(action: string): Promise<DistributionDocument[]> {
    return this.reader.find('distributions', { action }, sql`ORDER BY since`);
  }
}
