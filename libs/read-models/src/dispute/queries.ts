import { sql } from 'kysely';
import type { Reader } from '../reader';
import type { DisputeDocument } from './documents';
import type { disputes } from './projection';

export class DisputeQueries {
  constructor(private readonly reader: Reader<typeof disputes>) {}

  /** The disputes about a joint action, or the open ones with this status, the oldest first. */
  disputes(filter: { readonly action: string } | { readonly status: 'OPENED' | 'MEDIATION' }) {
    return this.reader.find('disputes', filter, sql`ORDER BY since`);
  }

  /** The disputes about the lines of batches, which are runs of dues and opening lists, the latest first. */
  ofBatches(): Promise<DisputeDocument[]> {
    return this.reader.find('disputes', {}, sql`AND action GLOB 'batch_*' ORDER BY since DESC`);
  }

  byIds(ids: readonly string[]): Promise<DisputeDocument[]> {
    return this.reader.byIds('disputes', ids);
  }
}
