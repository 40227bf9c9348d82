// Opens a purchase like an earlier one, and invites last time's members.
import { chunk } from 'es-toolkit';
import { InviteEnterprises, isMember, mostInvitedAtOnce, OpenBulkPurchaseAgain } from '@jointly/domain';
import { parseStreamId } from '@jointly/kernel';
import type { MutationHandler } from '../../core/commands/handler';
import type { Identified } from '../../core/entities/entity-registry';
import { filterAsync } from '../../core/queries/filter-async';
import { defineQuery } from '../../core/queries/query';
import { loadEnterprise, loadPurchase } from '../../core/queries/states';

/** The enterprises that were invited to a purchase and are still members. */
const invitedMembers = defineQuery({
  waitsFor: [],
  async answer(_viewer, { id }: Identified, models): Promise<string[]> {
    const state = await loadPurchase(id, models);
    const invitedIds = state.status === 'ABSENT' ? [] : [...state.invitations.keys()].sort();
    return filterAsync(invitedIds, async (enterpriseId) => isMember(await loadEnterprise(enterpriseId, models)));
  },
});

/**
 * Opens the new purchase, and invites the members that were invited to the previous one. The members are read only
 * after the purchase was opened, because that success shows that the sender is allowed to know them.
 */
export const openAndInvite: MutationHandler = async ({ send, ask }, data) => {
  let outcome = await send(OpenBulkPurchaseAgain, data);
  const purchaseId = parseStreamId(outcome.stream).id;
  const members = await ask(invitedMembers, { id: data['previousPurchaseId'] as string });
  for (const enterpriseIds of chunk(members, mostInvitedAtOnce)) {
    // A request that is repeated later may find other members, so the ids become part of the idempotency key.
    // Members that are invited already are skipped.
    const idempotencyKeyPart = enterpriseIds.join();
    outcome = await send(InviteEnterprises, { purchaseId, enterpriseIds }, idempotencyKeyPart);
  }
  return outcome;
};
