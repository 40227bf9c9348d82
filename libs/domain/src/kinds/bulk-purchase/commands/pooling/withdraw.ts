// A member leaves a purchase: it withdraws its demand or its commitment, or it has left the association. `thresholdMet`
// is undefined until commitments close, and `confirmation` until the goods are ordered.
import { accept, described, optional } from '@jointly/kernel';
import type { OnBehalf } from '../../../../authority';
import { isWithdrawal } from '../../../../authority/unconfirmed-commands';
import type { ByEnterprise } from '../../../../framework/lookups';
import { reasonSchema } from '../../../../framework/schemas';
import { refusal } from '../../refusals';
import type { BulkPurchaseEvent } from '../../events';
import { prepaymentReturnEvents } from '../../rules/prepayment';
import { commitmentsAreOpen, type PurchaseRule } from '../../rules/purchase';
import type { Purchase } from '../../state/purchase';
import { leaverPurchaseCommand, memberPurchaseCommand } from '../purchase-command';
import { declineReasonSchema } from '../../../../parts/decline-reason';

type Withdrawing = OnBehalf & ByEnterprise;

const hasSomethingToWithdraw: PurchaseRule<Withdrawing> = (purchase, command, known) => {
  const { demandClosed, demands, commitments, confirmation } = purchase;
  const { enterpriseId, confirmed } = command.data;
  if (!demandClosed) return demands.has(enterpriseId) ? undefined : refusal('NO_DEMAND', { field: 'enterpriseId' });
  if (!commitments.has(enterpriseId)) return refusal('NOT_COMMITTED');
  // A member can also withdraw while a corrected or another offer waits for its award.
  if (!confirmation && purchase.thresholdMet === undefined) return undefined;
  // `confirmed` is set when a second person confirms a withdrawal that was recorded in time from a signed paper. That
  // is possible until the goods are ordered.
  return confirmed && !confirmation ? undefined : commitmentsAreOpen(purchase, command, known);
};

/**
 * Withdraws the member's demand while demand is open, and its commitment afterwards. A member can't commit before
 * demand is closed, and its demand has no effect after that.
 */
export const WithdrawFromPurchase = memberPurchaseCommand({
  type: 'WithdrawFromPurchase',
  description:
    'A member withdraws its demand while demand is open, or its commitment before the commitment deadline. It takes two people unless the member’s own delegate does it.',
  fields: {
    reason: described(reasonSchema, 'The member’s reason, as plain text.'),
    declines: optional(declineReasonSchema, 'Set this if the member declines the invitation too, with the reason.'),
  },
  mandate: 'COMMIT',
  // Others rely on a commitment. If its withdrawal is recorded from a signed paper, another person has to confirm it.
  binds: ({ demandClosed }) => demandClosed,
  replacesUnconfirmed: true,
  rules: [hasSomethingToWithdraw],
  decide: ({ id, data: { declines, ...data } }, purchase) => {
    const { purchaseId, enterpriseId, consent } = data;
    // The reason is not kept with a withdrawal that waits for another person, since free text may name a person.
    const way = 'byPhone' in consent ? 'by phone' : 'on a signed paper';
    const withdrawal = { ...data, reason: data.reason ?? `The member withdrew ${way}.` };
    const events: BulkPurchaseEvent[] = [
      { type: purchase.demandClosed ? 'CommitmentWithdrawn' : 'DemandWithdrawn', data: withdrawal },
    ];
    if (declines)
      events.push({ type: 'InvitationDeclined', data: { purchaseId, enterpriseId, consent, reason: declines } });
    return accept(...events, ...prepaymentReturnEvents(purchase, id, [enterpriseId]));
  },
});

/** Whether every member could still withdraw, which is so until commitments close. */
const bindsNobody = ({ status, thresholdMet }: Purchase): boolean =>
  status === 'UNDERWAY' && thresholdMet === undefined;

export const EndPurchasePartOfLeaver = leaverPurchaseCommand({
  type: 'EndPurchasePartOfLeaver',
  description: 'The system ends a former member’s invitation, demand and commitment, unless commitments are closed.',
  ends: (purchase, { enterpriseId, id }) => {
    const { purchaseId, invitations, demands, commitments } = purchase;
    const invitation = invitations.get(enterpriseId);
    const isStillInvited = invitation !== undefined && invitation.response !== 'DECLINED';
    const takesPart = isStillInvited || demands.has(enterpriseId) || commitments.has(enterpriseId);
    if (!bindsNobody(purchase) || !takesPart) return [];
    const lapseEvent: BulkPurchaseEvent = { type: 'PurchasePartLapsed', data: { purchaseId, enterpriseId } };
    return [lapseEvent, ...prepaymentReturnEvents(purchase, id, [enterpriseId])];
  },
  // The leaver's unconfirmed papers are rejected. A withdrawal can still be confirmed once commitments are closed.
  rejects: (paper, purchase) => bindsNobody(purchase) || !isWithdrawal(paper),
});
