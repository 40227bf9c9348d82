// One member's part in a purchase, as the read model stores it and the API shows it.
import { Type } from '@sinclair/typebox';
import {
  allocatedLineSchema,
  commitmentFields,
  declineReasonSchema,
  demandFields,
  dueAtSchema,
  idSchema,
  instantSchema,
} from '@jointly/domain';
import {
  moneySchema,
  optional,
  nullable,
  quantitySchema,
  described,
  enumSchema,
  type EnterpriseId,
  type Instant,
} from '@jointly/kernel';
import { defineDocument, type ListedDocumentOf } from '../document';
import { consentFields } from '../consent';

const demand = defineDocument('Demand', 'What a member intends to buy. It binds nobody.', {
  ...demandFields,
  ...consentFields,
});

export const commitmentShape = defineDocument('Commitment', 'What a member committed to.', {
  ...commitmentFields,
  ...consentFields,
  estimatedCost: described(moneySchema, 'The estimated cost at the time of the commitment.'),
  status: described(
    enumSchema('CommitmentStatus', 'The status of a commitment.', {
      BINDING: 'It binds the member at any price up to its maximum. `counts` says whether the price is that low now.',
      WITHDRAWN: 'The member withdrew it or left the association before the deadline, or it was entered by mistake.',
      RELEASED:
        'The member was released, because the price exceeded its maximum or it had not paid what was asked before the order.',
    }),
    'How far it has come. Each value of the enum says what it means.',
  ),
});

const allocation = defineDocument('Allocation', 'A member’s part of the costs, explained line by line.', {
  allocationId: described(idSchema, 'The id of the allocation, which all members’ parts have in common.'),
  chargeId: described(idSchema, 'The charge on the member’s account that follows from it.'),
  acceptedQuantity: described(quantitySchema, 'What the member got, less what went back.'),
  lines: described(Type.Array(allocatedLineSchema), 'The member’s part of each line of the invoices.'),
  relief: described(moneySchema, 'The part above the member’s maximum price, which the association bears.'),
  amount: described(moneySchema, 'What the member is charged: the sum of the lines, less the relief.'),
  tax: optional(moneySchema, 'The tax that a registered association adds to the amount.'),
  prepaid: optional(moneySchema, 'The part that it was asked for before the order. It is not charged again.'),
  dueAt: described(dueAtSchema, 'When a new cost is due. What is billed again keeps its date: see `charge.dueAt`.'),
  settled: described(Type.Boolean(), 'Whether it is paid in full.'),
});

const prepayment = defineDocument('Prepayment', 'What a member pays before the goods are ordered.', {
  amount: described(moneySchema, 'The whole sum to pay before the order, including what is paid already.'),
  dueAt: optional(instantSchema, 'When the member’s latest bill for it is due. A moved deadline does not change this.'),
  settled: described(Type.Boolean(), 'Whether it is paid in full.'),
});

export const participantShape = defineDocument('Participant', 'One member’s part in a purchase.', {
  enterpriseId: described(Type.Unsafe<EnterpriseId>(idSchema), 'The member enterprise, as the register lists it.'),
  invited: described(Type.Boolean(), 'True if the member got an invitation to this purchase.'),
  response: described(
    enumSchema('InvitationResponse', 'What a member answered to an invitation.', {
      NONE: 'Nothing yet.',
      JOINED: 'It takes part.',
      DECLINED: 'It declined.',
    }),
    'What it answered.',
  ),
  declineReason: nullable(declineReasonSchema, 'The reason that the member chose. Null unless it declined.'),
  demand: nullable(demand, 'The quantity that it intends to buy.'),
  commitment: nullable(commitmentShape, 'What it committed to.'),
  prepayment: nullable(prepayment, 'What it pays before the goods are ordered. Null if nothing is asked for.'),
  confirmedCost: nullable(moneySchema, 'The cost of its part when the purchase was confirmed.'),
  acceptedQuantity: nullable(quantitySchema, 'Its part of the accepted goods, or what it took by a hand-out.'),
  returnedQuantity: nullable(quantitySchema, 'The part of it that went back to the supplier. Null if none did.'),
  isHandedOut: described(Type.Boolean(), 'Whether a hand-out states its quantity. Otherwise it is the planned part.'),
  isTakenOut: described(Type.Boolean(), 'Whether its quantity was corrected to zero after the goods were ordered.'),
  allocations: described(Type.Array(allocation), 'What it is charged, explained.'),
});

/** One member's part in one purchase. Other members don't see it, unless the association's rule allows it. */
export interface ParticipantDocument extends ListedDocumentOf<typeof participantShape> {
  readonly purchaseId: string;
  /** Set once a hand-out has named the member as having taken its planned part. */
  readonly isCollected?: true;
  /** How and when officers last changed the member's order. The member is notified of this change. */
  readonly mended?: { readonly how: 'ADDED' | 'REMOVED' | 'CORRECTED' | 'OF_LEFTOVERS'; readonly at: Instant };
}
