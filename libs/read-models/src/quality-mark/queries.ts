import type { Page, PageRequest } from '../paging';
import type { Reader } from '../reader';
import type { MarkHolderDocument, QualityMarkDocument } from './documents';
import type { qualityMarks } from './projection';

export class QualityMarkQueries {
  constructor(private readonly reader: Reader<typeof qualityMarks>) {}

  /** Returns the quality marks in the order in which they were created. */
  marks(page: PageRequest): Promise<Page<QualityMarkDocument>> {
    return this.reader.oldestFirst('marks', page);
  }

  marksById(ids: readonly string[]): Promise<QualityMarkDocument[]> {
    return this.reader.byIds('marks', ids);
  }

  /**
   * Returns the licences and applications of these enterprises. Enterprises that never applied for the mark are left
   * out.
   */
  holdersAmong(mark: string, enterprises: readonly string[]): Promise<MarkHolderDocument[]> {
    const keys = enterprises.map((enterprise) => [mark, enterprise]);
    return this.reader.byIds('holders', keys);
  }

  /** All enterprises that ever applied, in the order of their first application. */
  holders(mark: string, page: PageRequest): Promise<Page<MarkHolderDocument>> {
    return this.reader.oldestFirst('holders', page, { mark });
  }
}
