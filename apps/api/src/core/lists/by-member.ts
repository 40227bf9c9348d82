// Lists with one entry for each member, in the order of the members' names.
import type { ReadModels } from '@jointly/installation';
import type { EnterpriseDocument, Page } from '@jointly/read-models';
import type { PageArgs } from '../fields/general.args';
import { orderByName, pageAmong } from './sorting';

export async function pageByName(
  members: readonly string[],
  args: PageArgs,
  models: ReadModels,
): Promise<Page<EnterpriseDocument>> {
  const enterprises = await models.directory.enterprisesById(members);
  return { ...pageAmong(enterprises, args, await orderByName(enterprises, models)), total: enterprises.length };
}
