// The list of suppliers, and their contacts. Buyers are entered among the suppliers.

import { limitedRoles } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { directory, supplierContactsShape, supplierShape, type SupplierDocument } from '@jointly/read-models';
import { OptionalArg, SearchArg } from '../../core/fields/arg-decorators';
import { defineField } from '../../core/fields/define-field';
import { defineFields } from '../../core/fields/define-fields';
import { SortedPageArgs, type PageArgs } from '../../core/fields/general.args';
import { connectionType, type Connection } from '../../core/graphql/types/connection';
import { enumType } from '../../core/graphql/types/enums';
import { forbidden } from '../../core/http/fault';
import { pageToConnection, pageRequest } from '../../core/lists/paging';
import { matchesSearch, matchingPage } from '../../core/lists/search';
import { orderByName, readToSort, sortedPage } from '../../core/lists/sorting';
import { loadBusinessOffices } from '../../core/rights/offices';
import { enterpriseOrders } from './enterprise-list.fields';

const SupplierOrder = enumType('SupplierOrder', 'An order of suppliers.', { NAME: enterpriseOrders.NAME });

class SuppliersArgs extends SortedPageArgs {
  @OptionalArg(SupplierOrder, 'The order. Absent for the order of registration.')
  orderBy?: 'NAME' | null;

  @SearchArg('Only those with this in their name, whatever the case and the accents.')
  search?: string | null;

  @OptionalArg(Boolean, 'True for buyers only, and false for all others. Absent for both.')
  isBuyer?: boolean | null;
}

function matchesFilter({ search, isBuyer }: SuppliersArgs, supplier: SupplierDocument, models: ReadModels): boolean {
  const filtersByBuyer = typeof isBuyer === 'boolean';
  if (filtersByBuyer && isBuyer !== Boolean(supplier.isBuyer)) return false;
  return search ? matchesSearch(search, models.name(supplier.name)) : true;
}

async function suppliersByName(args: SuppliersArgs, models: ReadModels) {
  const entries = await readToSort((page) => models.directory.suppliers(page));
  const matches = entries.filter((supplier) => matchesFilter(args, supplier, models));
  return sortedPage(matches, await orderByName(entries, models), args);
}

/**
 * Lists the suppliers for people whose role has to do with suppliers, and for a consortium's officers.
 * @throws Fault FORBIDDEN
 */
export const suppliers = defineField('Query', 'suppliers', {
  description: 'The suppliers of an association.',
  type: connectionType(supplierShape),
  args: SuppliersArgs,
  waitsFor: [directory],
  async answer(viewer, args, models): Promise<Connection<SupplierDocument>> {
    const hasRole = viewer.seesTotals || viewer.roles.some((role) => limitedRoles.includes(role));
    if (!hasRole && (await loadBusinessOffices(viewer, models)).length === 0)
      throw forbidden('Only people with a role in the association can see suppliers.');
    if (args.orderBy) return suppliersByName(args, models);
    const list = async (page: PageArgs) => pageToConnection(await models.directory.suppliers(pageRequest(page)));
    const hasFilter = Boolean(args.search) || typeof args.isBuyer === 'boolean';
    return hasFilter ? matchingPage(list, args, (supplier) => matchesFilter(args, supplier, models)) : list(args);
  },
});

/** How to reach a supplier, for people who send orders to it. */
export const supplierContacts = defineFields(supplierShape, supplierContactsShape, {
  waitsFor: [directory],
  async answer(viewer, { id }, models) {
    const sendsOrders =
      viewer.isCoordinatorOrTreasurer ||
      (await loadBusinessOffices(viewer, models)).some((office) => office !== 'BOARD');
    const [supplier] = sendsOrders ? await models.directory.suppliersById([id]) : [];
    const { phone = null, email = null } = supplier ?? {};
    return { phone, email };
  },
});
