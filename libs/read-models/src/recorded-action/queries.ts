import type { Page, PageRequest } from '../paging';
import type { Reader } from '../reader';
import type { RecordedActionDocument } from './documents';
import type { recordedActions } from './projection';

export class RecordedActionQueries {
  constructor(private readonly reader: Reader<typeof recordedActions>) {}

  /** Returns the latest entry first. */
  records(page: PageRequest): Promise<Page<RecordedActionDocument>> {
    return this.reader.newestFirst('records', page);
  }

  recordsById(ids: readonly string[]): Promise<RecordedActionDocument[]> {
    return this.reader.byIds('records', ids);
  }
}
