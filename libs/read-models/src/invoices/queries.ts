import { compact } from 'es-toolkit';
import type { Page, PageRequest } from '../paging';
import type { Reader } from '../reader';
import { toBillingDetails, type BilledParty, type BillingDetails, type MemberInvoiceDocument } from './documents';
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
    const invoices = await this.reader.byIds('invoices', ids);
    return invoices.filter((invoice) => invoice.number !== undefined);
  }

  async ofItem(itemId: string): Promise<MemberInvoiceDocument | undefined> {
    const invoiceIds = compact(await this.idsOfItems([itemId]));
    const [invoice] = await this.byIds(invoiceIds);
    return invoice;
  }

  /** The number of each item's invoice, without reading its lines. */
  async numbersOfItems(itemIds: readonly string[]): Promise<(string | undefined)[]> {
    const ids = await this.idsOfItems(itemIds);
    const findNumber = await this.reader.textByIds('invoices', 'number', compact(ids));
    return ids.map((id) => id && findNumber(id));
  }

  /** An obligation that is posted as several items numbers all but the first, as in "item_ab_2". */
  private async idsOfItems(itemIds: readonly string[]): Promise<(string | undefined)[]> {
    const withoutPartNumber = (id: string) => id.replace(/_\d+$/, '');
    const findInvoiceId = await this.reader.textByIds('items', 'invoiceId', [
      ...itemIds,
      ...itemIds.map(withoutPartNumber),
    ]);
    return itemIds.map((id) => findInvoiceId(id) ?? findInvoiceId(withoutPartNumber(id)));
  }

  party(id: string): Promise<BilledParty | undefined> {
    return this.reader.get('parties', id);
  }

  /** What the next invoice would state about an enterprise, or about the owner of a book. Undefined if it is unknown. */
  async details(partyId: string): Promise<BillingDetails | undefined> {
    const party = await this.party(partyId);
    if (!party) return undefined;
    const registered = party.registeredAs === undefined ? party : await this.party(party.registeredAs);
    return toBillingDetails(party, registered);
  }
}
