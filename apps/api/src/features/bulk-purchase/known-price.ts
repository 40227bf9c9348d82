// What the server adds to a purchase at a known price: the member behind the supplier, and the members to invite.
import { ApproveAward, bookOf, mostInvitedByApproval } from '@jointly/domain';
import { idsOf, ifSet, type JsonObject } from '@jointly/kernel';
import { consortia, directory } from '@jointly/read-models';
import { defineQuery, type Ask } from '../../core/queries/query';
import { loadPurchase } from '../../core/queries/states';
import { findPayers } from '../dues-and-opening-lists/dues-preview.fields';
import { loadPartyNames } from '../recorded-action/repeats/parties';
import { toStoredBook } from '../accounts/book.args';

const membersNamedLike = defineQuery({
  waitsFor: [directory],
  latest: true,
  answer: async (_viewer, supplierId: string, models) =>
    (await loadPartyNames(models)).listNamedLike({ supplierId }, 'members'),
});

/** A member that bears the supplier's name is taken to be the supplier. */
export async function withSupplyingMember(data: JsonObject, ask: Ask): Promise<JsonObject> {
  const namesakes = await ask(membersNamedLike, data['supplierId'] as string);
  const supplierMemberId = namesakes.find((id) => id === data['supplierMemberId']) ?? namesakes[0];
  return { ...data, ...ifSet({ supplierMemberId }) };
}

const membersToInvite = defineQuery({
  waitsFor: [directory, consortia],
  latest: true,
  async answer(_viewer, purchaseId: string, models) {
    const purchase = await loadPurchase(purchaseId, models);
    if (purchase.status === 'ABSENT' || !purchase.knownPrice) return {};
    const members = await findPayers(toStoredBook(bookOf(purchaseId)), models);
    return { invitedIds: idsOf(members).slice(0, mostInvitedByApproval) };
  },
});

/** Adds the present members of the association or the consortium to the approval of a known price. */
export const withInvitedMembers = async (type: string, input: JsonObject, ask: Ask): Promise<JsonObject> =>
  type === ApproveAward.type ? { ...input, ...(await ask(membersToInvite, input['purchaseId'] as string)) } : input;
