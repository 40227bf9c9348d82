import { sql } from 'kysely';
import type { Reader } from '../reader';
import type { history } from './projection';

/** Queries on the versions of titles and other editable texts. The column `edited` says which text a row is. */
export class TextQueries {
  constructor(private readonly reader: Reader<typeof history>) {}

  /** Returns the latest version of each text of these things. Only events with a number below `before` count. */
  async of(ids: readonly string[], before = Number.MAX_SAFE_INTEGER) {
    if (ids.length === 0) return [];
    // With max(), SQLite takes the other columns from the latest row.
    return this.reader
      .from('texts', { id: ids })
      .select(['id', 'owner', 'edited', 'text', sql<number>`max(sequence)`.as('sequence')])
      .where('sequence', '<', before)
      .groupBy(['id', 'edited'])
      .execute();
  }

  /** The latest edits of a thing's texts, the newest first. */
  edits(id: string, most: number) {
    return this.reader
      .from('texts', { id, isEdit: 1 })
      .select(['edited', 'text', 'formerText', 'at'])
      .orderBy('sequence', 'desc')
      .limit(most)
      .execute();
  }
}
