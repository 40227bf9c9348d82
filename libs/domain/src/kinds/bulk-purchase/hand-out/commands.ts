// A hand-out states what members really took of the delivered goods, where that differs from their planned parts. One
// person records it, and another approves it. Bills and savings then follow.
import {
  accept,
  described,
  inputRefusal,
  defineIdKind,
  optional,
  orThrow,
  quantityFromDecimal,
  recordAs,
} from '@jointly/kernel';
import { isNotClusterAgent, requiresRole, mayKeepBooks } from '../../../authority';
import { findFirstRefusal } from '../../../framework/first-refusal';
import { noSuch } from '../../../framework/refusals';
import { idSchema, objectionSchema } from '../../../framework/schemas';
import { withSameFigures } from '../../../framework/replacing';
import { appendCount, maxMembersPerAppend } from '../../../parts/appends';
import { evidenceSchema } from '../../../parts/evidence';
import { quantityRefusal } from '../../../parts/item';
import { purchaseCommand, purchaseApproval } from '../commands/purchase-command';
import type { BulkPurchaseEvent } from '../events';
import { refusal } from '../refusals';
import { sumQuantities } from '../rules/pricing';
import { everyMemberIsRecorded, isNotCalledOff, type PurchaseRule } from '../rules/purchase';
import { totalAccepted, deliveryEvents } from '../rules/sharing';
import { requireRecordedHandOut } from '../state/required-parts';
import { takenSchema } from './events';
import { afterHandOut, membersChangedBy, mostToHandOut } from './rules';
import { byMember, type Taken } from '../state/evolve/hand-out';
import { belowReturnedRefusal } from '../rules/returns';
import type { Purchase } from '../state/purchase';

export const newHandOutId = defineIdKind('handOut');

type HandOutRule = PurchaseRule<{ readonly members: Taken }>;

const deliveryIsComplete: PurchaseRule = ({ accepted }) => (accepted ? undefined : refusal('DELIVERY_INCOMPLETE'));

/** Each listed member must appear once and have a part in the order, since only such members agreed to a price. */
const namesBuyersOnce: HandOutRule = (purchase, { data: { members } }) => {
  const plannedParts = orThrow(purchase.accepted, 'the members’ parts of the delivery');
  const namedMembers = new Set<string>();
  return findFirstRefusal(members, ({ enterpriseId, quantity }, index) => {
    const field = `members.${index}.enterpriseId`;
    if (!plannedParts.has(enterpriseId)) return inputRefusal(field, 'must be a member with a part in the order');
    if (namedMembers.has(enterpriseId)) return inputRefusal(field, 'must name each member only once');
    namedMembers.add(enterpriseId);
    return quantityRefusal(purchase, quantity, `members.${index}.quantity`, { zero: true });
  });
};

const isWithinAcceptedGoods: HandOutRule = (purchase, { data: { members } }) => {
  const maximumQuantity = mostToHandOut(purchase);
  const takenQuantity = sumQuantities(afterHandOut(purchase, byMember(members)).accepted.values());
  return takenQuantity.lte(maximumQuantity)
    ? undefined
    : refusal('ABOVE_ACCEPTED', { most: quantityFromDecimal(maximumQuantity, purchase.item.unit) });
};

const coversReturns: HandOutRule = (purchase, { data }) =>
  belowReturnedRefusal(afterHandOut(purchase, byMember(data.members)));

const isAsPlanned = (purchase: Purchase, members: Taken): boolean =>
  !purchase.handOut && !purchase.recordedHandOut && membersChangedBy(purchase, byMember(members)).length === 0;

const changesSomething: HandOutRule = (purchase, { data: { members } }) =>
  isAsPlanned(purchase, members) || membersChangedBy(purchase, byMember(members)).length > 0
    ? undefined
    : inputRefusal('members', 'must change the quantity of at least one member');

export const RecordHandOut = purchaseCommand({
  type: 'RecordHandOut',
  description:
    'A coordinator or inspector records what members really took, where it differs from their planned part. Once another person approves it, it replaces the earlier hand-out, and bills and savings follow. A hand-out as planned needs no approval, and ends the reminders to collect.',
  fields: {
    members: described(takenSchema, 'All members that took another quantity. An empty list restores the plan.'),
    evidence: optional(evidenceSchema, 'The list on which members signed for their goods.'),
  },
  allowed: [requiresRole('COORDINATOR', 'INSPECTOR'), isNotClusterAgent],
  rules: [
    isNotCalledOff,
    deliveryIsComplete,
    everyMemberIsRecorded,
    namesBuyersOnce,
    isWithinAcceptedGoods,
    coversReturns,
    changesSomething,
  ],
  allowedWhenClosed: true,
  replacesWaiting: withSameFigures,
  decide: ({ id, data }, purchase) =>
    accept<BulkPurchaseEvent>({
      type: isAsPlanned(purchase, data.members) ? 'HandedOutAsPlanned' : 'HandOutRecorded',
      data: { ...data, handOutId: newHandOutId(id) },
    }),
});

/** The approver must not have acted for any member whose quantity the hand-out changes. */
const isNotOwnQuantity: PurchaseRule = (purchase, { actor }) => {
  const changedMembers = membersChangedBy(purchase, requireRecordedHandOut(purchase).taken);
  const hasActedForMember = changedMembers.some((id) => purchase.delegates.get(id)?.has(actor));
  return hasActedForMember ? refusal('OWN_MATTER') : undefined;
};

const stillCoversReturns: PurchaseRule = (purchase) =>
  belowReturnedRefusal(afterHandOut(purchase, requireRecordedHandOut(purchase).taken));

export const [ApproveHandOut, RejectHandOut] = purchaseApproval({
  fields: { handOutId: described(idSchema, 'The hand-out.') },
  allowed: mayKeepBooks,
  allowedWhenClosed: true,
  findProposal: ({ recordedHandOut: handOut, delegates }, { handOutId }) =>
    handOut?.handOutId === handOutId
      ? { by: handOut.by, delegates }
      : noSuch('hand-out that waits for approval', 'handOutId'),
  approve: {
    type: 'ApproveHandOut',
    description:
      'A treasurer or coordinator who did not record a hand-out approves it. Members that were billed already get a credit note or another invoice for the difference. It takes two people.',
    rules: [everyMemberIsRecorded, isNotOwnQuantity, stillCoversReturns],
    decide: ({ data }, purchase) => {
      const purchaseAfter = afterHandOut(purchase, requireRecordedHandOut(purchase).taken);
      const memberEvents = deliveryEvents(purchaseAfter, totalAccepted(purchase));
      const totals = {
        accepted: purchaseAfter.handOut.of,
        surplus: purchaseAfter.surplus,
        members: memberEvents.length,
      };
      // `ContinuePurchase` records the members' events that do not fit in this append.
      return accept<BulkPurchaseEvent>(
        { type: 'HandOutApproved', data: { ...data, ...totals, parts: appendCount(memberEvents) } },
        ...memberEvents.slice(0, maxMembersPerAppend()),
      );
    },
  },
  reject: {
    type: 'RejectHandOut',
    description: 'Another person rejects a hand-out, or the person who recorded it takes it back.',
    fields: { reason: objectionSchema },
    allowed: [requiresRole('TREASURER', 'COORDINATOR', 'INSPECTOR'), isNotClusterAgent],
    decide: recordAs('HandOutRejected'),
  },
});
