// Lists with one entry for each member, in the order of the members' names.
import type { ReadModels } from '@jointly/installation';
import type { EnterpriseDocument, Page } from '@jointly/read-models';
import type { PageArgs } from '../fields/general.args';
import { readCursor } from './paging';
import { orderByName, pageAmong, type Order } from './sorting';

/** The order by name. It also knows the name of the cursor's member, who may have left the list since the last page. */
export async function orderMembersByName(
  members: readonly EnterpriseDocument[],
  { after }: PageArgs,
  models: ReadModels,
): Promise<Order<EnterpriseDocument>> {
  if (!after) return orderByName(members, models);
  const [since] = readCursor(after);
  const memberAtCursor = await models.directory.enterpriseRegisteredAt(since);
  return orderByName(memberAtCursor ? [...members, memberAtCursor] : members, models);
}

export async function pageByName(
  members: readonly string[],
  args: PageArgs,
  models: ReadModels,
): Promise<Page<EnterpriseDocument>> {
  const enterprises = await models.directory.enterprisesById(members);
  return {
    ...pageAmong(enterprises, args, await orderMembersByName(enterprises, args, models)),
    total: enterprises.length,
  };
}
