import type { Page, PageRequest } from '../paging';
import type { Reader } from '../reader';
import type { JointSaleDocument, SaleDetails, SalePartDocument, SaleSheet } from './documents';
import type { jointSales } from './projection';

export class JointSaleQueries {
  constructor(private readonly reader: Reader<typeof jointSales>) {}

  /** Returns the newest first. */
  sales(page: PageRequest): Promise<Page<JointSaleDocument>> {
    return this.reader.newestFirst('sales', page);
  }

  salesById(ids: readonly string[]): Promise<JointSaleDocument[]> {
    return this.reader.byIds('sales', ids);
  }

  /** What lists of sales do not show: gate prices, offers, lots and costs. */
  details(id: string): Promise<SaleDetails | undefined> {
    return this.reader.get('details', id);
  }

  latestSheet(sale: string): Promise<SaleSheet | undefined> {
    return this.reader.get('sheets', sale);
  }

  /** The parts of these members, without members who have none. */
  memberParts(sale: string, enterprises: readonly string[]): Promise<SalePartDocument[]> {
    const keys = enterprises.map((enterprise) => [sale, enterprise]);
    return this.reader.byIds('parts', keys);
  }

  /** All members' parts, in the order in which they appeared. */
  parts(sale: string, page: PageRequest): Promise<Page<SalePartDocument>> {
    return this.reader.oldestFirst('parts', page, { sale });
  }
}
