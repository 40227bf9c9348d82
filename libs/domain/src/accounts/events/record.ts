// Events of an account that move no money, but matter for the member's record: evidence, and paying ahead.
import { Type } from '@sinclair/typebox';
import { defineEvent, described, moneySchema, personal } from '@jointly/kernel';
import { amountSchema, idSchema, instantSchema, listSchema, reasonSchema } from '../../framework/schemas';
import { evidenceAbout } from '../../parts/evidence';
import { ofAccount, takingSchema, wholeActionSchema } from './schemas';

const ofEvidence = {
  ...ofAccount,
  itemId: described(idSchema, 'The payment, as `accountItems` lists it.'),
  evidenceId: idSchema,
};

export const PaymentEvidenceAdded = defineEvent(
  'PaymentEvidenceAdded',
  'Somebody added evidence to a payment that had none. It has no effect until another person confirms it.',
  { ...ofEvidence, partyId: idSchema, amount: moneySchema, paidAt: instantSchema, evidence: evidenceAbout('partyId') },
);

export const PaymentEvidenceConfirmed = defineEvent(
  'PaymentEvidenceConfirmed',
  'Another person confirmed the evidence of a payment. The payment now counts from the day on which it was made.',
  ofEvidence,
);

export const PaymentEvidenceRejected = defineEvent(
  'PaymentEvidenceRejected',
  'The evidence that was added to a payment was rejected.',
  { ...ofEvidence, partyId: idSchema, reason: personal(reasonSchema, 'partyId') },
);

export const WaiverChanged = defineEvent(
  'WaiverChanged',
  'The cost of a joint action that a member need not pay ahead was changed. Until it is billed, it lowers the member’s allowance.',
  {
    ...ofAccount,
    action: wholeActionSchema,
    amount: described(amountSchema, 'The whole waiver from now on. Zero if it has ended.'),
    takings: listSchema(takingSchema, 1),
  },
);

export const PrepaymentBilled = defineEvent(
  'PrepaymentBilled',
  'A member’s prepayment covered its whole bill, so no further debt was posted.',
  { ...ofAccount, action: wholeActionSchema },
);

export const RecordAnswerNoted = defineEvent(
  'RecordAnswerNoted',
  'A member’s confirmation of a recorded action, or its objection, began or ended. This decides when an overdue bill for that action prevents a good record.',
  {
    ...ofAccount,
    action: wholeActionSchema,
    isConfirmed: Type.Boolean(),
    isObjected: Type.Optional(Type.Literal(true)),
  },
);
