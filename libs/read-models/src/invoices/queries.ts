import { compact, union } from 'es-toolkit';
import { ifSet } from '@jointly/kernel';
import type { Page, PageRequest } from '../paging';
import type { Reader } from '../reader';
import {
  saleBuyerKey,
  toBillingDetails,
  type BilledParty,
  type BillingDetails,
  type MemberInvoiceDocument,
} from './documents';
import type { memberInvoices } from './projection';

/** Absent conditions are not applied. */
export interface InvoiceFilter {
  /** A consortium's id, or "association". */
  readonly book?: string | undefined;
  readonly actionId?: string | undefined;
  readonly actionKinds?: readonly string[] | undefined;
  readonly enterpriseId?: string | readonly string[] | undefined;
}

/** Queries on members' invoices. An invoice is found once it has its number. */
export class InvoiceQueries {
  constructor(private readonly reader: Reader<typeof memberInvoices>) {}

  /** Returns the newest first. */
  list(
    page: PageRequest,
    { book, actionId: action, actionKinds: origin, enterpriseId: enterprise }: InvoiceFilter = {},
  ): Promise<Page<MemberInvoiceDocument>> {
    const columns = { status: 'ISSUED', book, action, origin, enterprise };
    return this.reader.newestFirst('invoices', page, columns) as Promise<Page<MemberInvoiceDocument>>;
  }

  async byIds(ids: readonly string[]): Promise<MemberInvoiceDocument[]> {
    const invoices = await this.reader.byIds('invoices', ids);
    return invoices.filter((invoice) => invoice.number !== undefined);
  }

  async ofItem(itemId: string): Promise<MemberInvoiceDocument | undefined> {
    const invoiceIds = compact(await this.readOfItems('invoiceId', [itemId]));
    const [invoice] = await this.byIds(invoiceIds);
    return invoice;
  }

  /** The number of each item's invoice, without reading its lines. */
  numbersOfItems(itemIds: readonly string[]): Promise<(string | undefined)[]> {
    return this.readOfItems('number', itemIds);
  }

  /**
   * Returns the id or the number of each item's invoice. One bill can be posted as several items, such as "item_ab" and
   * "item_ab_2". The invoice is stored under the first, so an id that is not found is tried again without its ending.
   */
  private async readOfItems(
    field: 'invoiceId' | 'number',
    itemIds: readonly string[],
  ): Promise<(string | undefined)[]> {
    const withoutPartNumber = (id: string) => id.replace(/_\d+$/, '');
    const findText = await this.reader.textByIds('items', field, union(itemIds, itemIds.map(withoutPartNumber)));
    return itemIds.map((id) => findText(id) ?? findText(withoutPartNumber(id)));
  }

  party(id: string): Promise<BilledParty | undefined> {
    return this.reader.get('parties', id);
  }

  async haveAddresses(ids: readonly string[]): Promise<boolean> {
    const findAddress = await this.reader.textByIds('parties', 'address', ids);
    return ids.every((id) => findAddress(id));
  }

  async saleBuyerDetails(supplierId: string, book: string): Promise<BillingDetails> {
    return toBillingDetails(await this.party(saleBuyerKey(supplierId, book)), await this.party(supplierId));
  }

  /** What the next invoice would state about an enterprise or a book's owner. Undefined for an unknown party. */
  async details(partyId: string): Promise<BillingDetails | undefined> {
    const party = await this.party(partyId);
    if (!party) return undefined;
    const registerRecord = party.registeredAs === undefined ? party : await this.party(party.registeredAs);
    return { ...toBillingDetails(party, registerRecord), ...ifSet({ taxNote: party.taxNote }) };
  }
}
