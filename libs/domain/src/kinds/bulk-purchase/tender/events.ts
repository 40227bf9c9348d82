// Events about sealed bids, from the invitation of suppliers to the opening.
import { Type } from '@sinclair/typebox';
import { defineEvent, optional, described } from '@jointly/kernel';
import { foreignCurrencySchema } from '../../../parts/exchange';
import { idSchema, instantSchema, listSchema, nameSchema, reasonSchema, textSchema } from '../../../framework/schemas';

export const mostSuppliers = 20;

/** The fields of an invitation to bid, in the command, the event and the purchase. */
export const invitationFields = {
  supplierIds: described(
    Type.Array(idSchema, { minItems: 1, maxItems: mostSuppliers, uniqueItems: true }),
    `The suppliers that are invited, ${mostSuppliers} at most.`,
  ),
  closesAt: described(instantSchema, 'Suppliers can bid until this time.'),
  specification: optional(textSchema(1000), 'What exactly is wanted, such as quality and packing.'),
  delivery: described(nameSchema, 'Where and when to deliver.'),
  currencies: optional(
    listSchema(foreignCurrencySchema, 5),
    'Other currencies in which suppliers may bid, each at a rate that is fixed now.',
  ),
  tellsPrice: optional(Type.Boolean(), 'Whether all invited suppliers are told the winning price per unit.'),
};

export const answerFields = {
  question: described(textSchema(1000), 'The question, without the name of the supplier.'),
  answer: described(textSchema(1000), 'The reply to the bidder’s question, as plain text.'),
};

const tender = { purchaseId: idSchema, tenderId: idSchema };

export const SuppliersInvited = defineEvent(
  'SuppliersInvited',
  'A coordinator wants to invite suppliers to sealed bids. Another person has to approve the invitation.',
  { ...tender, ...invitationFields },
);

export const InvitationApproved = defineEvent(
  'InvitationApproved',
  'Another person approved the invitation. Each of the two sends every supplier one half of its link, and suppliers can bid.',
  tender,
);

export const InvitationWithdrawn = defineEvent(
  'InvitationWithdrawn',
  'An officer withdrew the invitation before the bids were opened. Nobody ever reads them.',
  { ...tender, reason: reasonSchema },
);

export const BidDeadlineMoved = defineEvent(
  'BidDeadlineMoved',
  'Two people moved the deadline for bids, before it had passed. Links and bids stay.',
  { ...tender, closesAt: invitationFields.closesAt },
);

export const NewBidDeadlineTold = defineEvent(
  'NewBidDeadlineTold',
  'Invited suppliers were told of the moved deadline for bids, by a message or by an officer.',
  { ...tender, supplierIds: invitationFields.supplierIds, closesAt: invitationFields.closesAt },
);

export const BidDeadlineMessageLost = defineEvent(
  'BidDeadlineMessageLost',
  'The message about the moved deadline for bids was reported as undelivered, so an officer has to tell these suppliers.',
  { ...tender, supplierIds: invitationFields.supplierIds, closesAt: invitationFields.closesAt },
);

export const BidderAnswered = defineEvent(
  'BidderAnswered',
  'A supplier’s question was answered for all invited suppliers.',
  { ...tender, ...answerFields },
);

export const SuppliersReminded = defineEvent(
  'SuppliersReminded',
  'On the day before the deadline, invited suppliers were reminded by a message or by an officer.',
  { ...tender, supplierIds: invitationFields.supplierIds },
);

export const BidLinksSent = defineEvent(
  'BidLinksSent',
  'An officer sent every invited supplier their half of its link.',
  tender,
);

export const BidOpeningAgreed = defineEvent(
  'BidOpeningAgreed',
  'After the deadline, an officer agreed to open the bids. The second agreement opens them.',
  tender,
);

export const NoBidReceived = defineEvent(
  'NoBidReceived',
  'When the bids were opened, this supplier had sealed none. An OfferRecorded stands for every sealed bid.',
  {
    ...tender,
    supplierId: idSchema,
    lateAt: optional(instantSchema, 'When it tried to bid after the deadline.'),
  },
);
