// Lists with one entry for each member, in the order of the members' names.
import type { ReadModels } from '@jointly/installation';
import type { EnterpriseDocument, Page } from '@jointly/read-models';
import { OptionalArg } from '../fields/arg-decorators';
import { PageArgs } from '../fields/general.args';
import { enumType } from '../graphql/types/enums';
import { orderByName, pageAmong } from './sorting';

const MemberOrder = enumType('MemberOrder', 'An order of a list with one entry for each member.', {
  NAME: 'By the member’s name, in the alphabet of the association’s language.',
});

export class MemberPageArgs extends PageArgs {
  @OptionalArg(MemberOrder, 'The order. Absent for the list’s own.')
  orderBy?: 'NAME' | null;
}

export async function pageByName(
  members: readonly string[],
  args: PageArgs,
  models: ReadModels,
): Promise<Page<EnterpriseDocument>> {
  const found = await models.directory.enterprisesById(members);
  return { ...pageAmong(found, args, await orderByName(found, models)), total: found.length };
}
