// Opens a purchase like an earlier one, and invites last time's members.
import { chunk } from 'es-toolkit';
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
import type { MutationHandler } from '../../core/commands/handler';
import { filterAsync } from '../../core/queries/filter-async';
import { defineQuery } from '../../core/queries/query';

/** The enterprises that were invited to a purchase and are still members. */
const invitedMembers = defineQuery({
  waitsFor: [],
  async answer({ association }, { id }: { readonly id: string }, { load }): Promise<string[]> {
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
  const members = await ask(invitedMembers, { id: data['previousPurchaseId'] as string });
  // A request that is repeated later may find other members. Those that are invited already are skipped.
  for (const enterpriseIds of chunk(members, mostInvitedAtOnce))
    outcome = await send(InviteEnterprises, { purchaseId, enterpriseIds }, enterpriseIds.join());
  return outcome;
};
