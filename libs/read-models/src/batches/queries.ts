import { sql } from 'kysely';
import type { Reader } from '../reader';
import type { BatchDocument, BatchLineDocument } from './documents';
import type { batches } from './projection';

export class BatchQueries {
  constructor(private readonly reader: Reader<typeof batches>) {}

  /** Returns the batches of these kinds in a book, the latest first. Null is the association's own book. */
  inBook(book: string | null, ...kind: BatchDocument['kind'][]): Promise<BatchDocument[]> {
    return this.reader.find('batches', { book, kind }, sql`ORDER BY since DESC`);
  }

  byIds(ids: readonly string[]): Promise<BatchDocument[]> {
    return this.reader.byIds('batches', ids);
  }

  async lines(id: string): Promise<readonly BatchLineDocument[]> {
    return (await this.reader.get('lines', id))?.lines ?? [];
  }
}
