// Opens a purchase like an earlier one, and invites last time's members.
import {
  bulkPurchaseStream,
  enterpriseStream,
  InviteEnterprises,
  isMember,
  mostInvitedAtOnce,
  OpenBulkPurchaseAgain,
  type BulkPurchaseState,
  type EnterpriseState,
} from '@jointly/domain';
import { parseStreamId } from '@jointly/kernel';
import type { MutationHandler } from '../../core/commands/mutations.service';
import { filterAsync } from '../../core/queries/filter-async';
import { defineQuery } from '../../core/queries/query';

/** The enterprises that were invited to a purchase and are still members. */
const membersOf = defineQuery({
  waitsFor: [],
  answer: async ({ association }, { id }: { readonly id: string }, { load }): Promise<string[]> => {
    const { state } = await load<BulkPurchaseState>(bulkPurchaseStream(association, id));
    const invited = state.status === 'ABSENT' ? [] : [...state.invitations.keys()].sort();
    return filterAsync(invited, async (one) =>
      isMember((await load<EnterpriseState>(enterpriseStream(association, one))).state),
    );
  },
});

/** The members are read only after the purchase was opened, which shows that the sender may know them. */
export const openAndInvite: MutationHandler = async ({ send, ask }, data) => {
  let outcome = await send(OpenBulkPurchaseAgain, data);
  const purchaseId = parseStreamId(outcome.stream).id;
  const members = await ask(membersOf, { id: data['previousPurchaseId'] as string });
  for (let from = 0; from < members.length; from += mostInvitedAtOnce) {
    const enterpriseIds = members.slice(from, from + mostInvitedAtOnce);
    // A request that is repeated later may find other members. Those that are invited already are skipped.
    outcome = await send(InviteEnterprises, { purchaseId, enterpriseIds }, enterpriseIds.join());
  }
  return outcome;
};
