import type { Page, PageRequest } from '../paging';
import type { Reader } from '../reader';
import { toBillingDetails, type BillingDetails, type MemberInvoiceDocument } from './documents';
import type { memberInvoices } from './projection';

/** Absent conditions are not applied. */
export interface InvoiceFilter {
  /** A consortium's id, or "association". */
  readonly book?: string | undefined;
  readonly actionId?: string | undefined;
  readonly enterpriseId?: string | readonly string[] | undefined;
}

/** Queries on members' invoices. An invoice is found once it has its number. */
export class InvoiceQueries {
  constructor(private readonly reader: Reader<typeof memberInvoices>) {}

  /** Returns the newest first. */
  list(
    page: PageRequest,
    { book, actionId: action, enterpriseId: enterprise }: InvoiceFilter = {},
  ): Promise<Page<MemberInvoiceDocument>> {
    const issued = this.reader.newestFirst('invoices', page, { status: 'ISSUED', book, action, enterprise });
    return issued as Promise<Page<MemberInvoiceDocument>>;
  }

  async byIds(ids: readonly string[]): Promise<MemberInvoiceDocument[]> {
    const found = await this.reader.byIds('invoices', ids);
    return found.filter((invoice) => invoice.number !== undefined);
  }

  /** What the next invoice would state about an enterprise, or about the owner of a book. Undefined if it is unknown. */
  async details(partyId: string): Promise<BillingDetails | undefined> {
    const party = await this.reader.get('parties', partyId);
    if (!party) return undefined;
    const registered = party.registeredAs === undefined ? party : await this.reader.get('parties', party.registeredAs);
    return toBillingDetails(party, registered);
  }
}
