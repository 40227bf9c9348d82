import type { AssociationId } from '@jointly/kernel';
import type { SchemaOf } from '@jointly/projections';
import type { Kysely } from 'kysely';
import type { Page, PageRequest } from '../paging';
import { findByIds, newestFirst } from '../select';
import {
  detailsOf,
  type BilledParty,
  type BillingDetails,
  type MemberInvoiceDocument,
  type UnissuedInvoice,
} from './documents';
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
  constructor(private readonly database: Kysely<SchemaOf<typeof memberInvoices>>) {}

  /** Returns the newest first. */
  list(
    association: AssociationId,
    page: PageRequest,
    { book, actionId: action, enterpriseId: enterprise }: InvoiceFilter = {},
  ): Promise<Page<MemberInvoiceDocument>> {
    return newestFirst(this.database, 'invoices', { association, status: 'ISSUED', book, action, enterprise }, page);
  }

  async byIds(association: AssociationId, ids: readonly string[]): Promise<MemberInvoiceDocument[]> {
    const found: (MemberInvoiceDocument | UnissuedInvoice)[] = await findByIds(
      this.database,
      'invoices',
      association,
      ids,
    );
    return found.filter((invoice) => invoice.number !== undefined);
  }

  /** What the next invoice would state about an enterprise, or about the owner of a book. Undefined if it is unknown. */
  async details(association: AssociationId, partyId: string): Promise<BillingDetails | undefined> {
    const find = async (id: string) => {
      const found: BilledParty[] = await findByIds(this.database, 'parties', association, [id]);
      return found[0];
    };
    const party = await find(partyId);
    return party && detailsOf(party, party.registeredAs === undefined ? party : await find(party.registeredAs));
  }
}
