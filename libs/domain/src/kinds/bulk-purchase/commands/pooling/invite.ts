// Coordinators invite members to a purchase, and members may decline.
import { Type } from '@sinclair/typebox';
import { accept, described, orThrow, type EnterpriseId, type StreamState } from '@jointly/kernel';
import { requiresRole, type AssociationLookups, type MemberLookups } from '../../../../authority';
import { withAssociation, type ByEnterprise } from '../../../../framework/lookups';
import { enterpriseIdSchema } from '../../../../framework/schemas';
import { enterpriseStream } from '../../../../framework/streams';
import { isMember, type EnterpriseState } from '../../../../party-states/enterprise/state';
import { declineReasonSchema } from '../../../../parts/decline-reason';
import type { BulkPurchaseEvent } from '../../events';
import { refusal } from '../../refusals';
import { mostMembers } from '../../rules/bounds';
import { awardedOffer } from '../../rules/pool';
import { isInvited, type PurchaseRule } from '../../rules/purchase';
import { memberPurchaseCommand, purchaseCommand } from '../purchase-command';
import { hasNoWaitingPrice, invitationEvents } from '../../known-price/rules';

/** Limits the invitations in one command, since each enterprise is looked up before the decision. */
export const mostInvitedAtOnce = 50;

const invitation = {
  enterpriseIds: described(
    Type.Array(enterpriseIdSchema, { minItems: 1, maxItems: mostInvitedAtOnce, uniqueItems: true }),
    `The members, ${mostInvitedAtOnce} at most at once.`,
  ),
};

interface Enterprises {
  readonly enterpriseIds: readonly EnterpriseId[];
}
type EnterprisesLookups = AssociationLookups & Readonly<Record<`enterprise:${string}`, StreamState<EnterpriseState>>>;

const areMembers: PurchaseRule<Enterprises, EnterprisesLookups> = (_purchase, { data }, known) => {
  const nonMemberIndex = data.enterpriseIds.findIndex((id) => {
    const enterprise = orThrow(known[`enterprise:${id}`], 'the invited enterprise');
    return !isMember(enterprise.state);
  });
  return nonMemberIndex < 0 ? undefined : refusal('NOT_A_MEMBER', { field: `enterpriseIds.${nonMemberIndex}` });
};

const areNotTooMany: PurchaseRule<Enterprises> = ({ invitations }, { data }) => {
  const newlyInvited = data.enterpriseIds.filter((id) => !invitations.has(id));
  const total = invitations.size + newlyInvited.length;
  return total <= mostMembers ? undefined : refusal('TOO_MANY_INVITED', { most: mostMembers });
};

/** `thresholdMet` is present once commitments are closed. */
const canStillJoin: PurchaseRule = ({ thresholdMet }) =>
  thresholdMet === undefined ? undefined : refusal('COMMITMENTS_CLOSED');

export const InviteEnterprises = purchaseCommand({
  type: 'InviteEnterprises',
  description:
    'A coordinator or a cluster development agent invites members. Members that are invited already are skipped. One person is enough: it binds no member that does not agree.',
  fields: invitation,
  lookups: ({
    association,
    data,
  }): { readonly [Name in keyof EnterprisesLookups]: ReturnType<typeof enterpriseStream> } => ({
    ...withAssociation({ association, data }),
    ...Object.fromEntries(data.enterpriseIds.map((id) => [`enterprise:${id}`, enterpriseStream(association, id)])),
  }),
  allowed: [requiresRole('COORDINATOR', 'CDA')],
  rules: [hasNoWaitingPrice, canStillJoin, areMembers, areNotTooMany],
  decide: ({ data: { purchaseId, enterpriseIds } }, { invitations }) =>
    accept(
      ...enterpriseIds
        .filter((id) => !invitations.has(id))
        .map((enterpriseId) => ({
          type: 'EnterpriseInvited' as const,
          data: { purchaseId, enterpriseId },
          // The lookups that this event relies on. Without this field, each event would rely on all enterprises.
          reliesOn: ['association', `enterprise:${enterpriseId}`],
        })),
    ),
});

/**
 * A member can't decline while it has a commitment, or a demand before the award. After the award, a member with only a
 * demand may decline the awarded offer.
 */
const takesNoPart: PurchaseRule<ByEnterprise> = (purchase, { data }) => {
  const { demands, commitments } = purchase;
  const hasOpenDemand = demands.has(data.enterpriseId) && !awardedOffer(purchase);
  return hasOpenDemand || commitments.has(data.enterpriseId) ? refusal('DEMAND_STANDS') : undefined;
};

const isInvitedOrMember: PurchaseRule<ByEnterprise, MemberLookups> = ({ invitations }, { data }, { enterprise }) =>
  invitations.has(data.enterpriseId) || isMember(enterprise.state) ? undefined : refusal('NOT_INVITED');

export const DeclineInvitation = memberPurchaseCommand({
  type: 'DeclineInvitation',
  description:
    'An invited member declines, with a reason. After the award, a member that is not committed can decline too, and its demand no longer counts. One person is enough: it is the member’s own affair.',
  fields: { reason: described(declineReasonSchema, 'Why the member does not take part, chosen from a fixed list.') },
  mandate: 'COMMIT',
  // Any earlier answer that was recorded from the member's signed paper and still waits for confirmation is rejected.
  replacesUnconfirmed: true,
  rules: [isInvited, isInvitedOrMember, canStillJoin, takesNoPart],
  decide: ({ data }, purchase) => {
    const { purchaseId, enterpriseId, consent } = data;
    const reason = 'The member declined the offer.';
    const events: BulkPurchaseEvent[] = invitationEvents(purchase, [enterpriseId]);
    if (purchase.demands.has(enterpriseId))
      events.push({ type: 'DemandWithdrawn', data: { purchaseId, enterpriseId, consent, reason } });
    events.push({ type: 'InvitationDeclined', data });
    return accept(...events);
  },
});
