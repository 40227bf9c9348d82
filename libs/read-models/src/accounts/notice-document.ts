// A member's notice that it has paid, as it is stored with its bill.
import { idSchema, instantSchema, paymentMethodSchema } from '@jointly/domain';
import { described, enumSchema, moneySchema, nullable, optional } from '@jointly/kernel';
import { defineDocument, evidence, sealedText } from '../document';

const statusSchema = enumSchema('PaymentNoticeStatus', 'What became of a notice of payment.', {
  OPEN: 'No entry has answered it. It waits for an officer as long as the bill is open.',
  ENTERED: 'An officer entered the payment. Another has to confirm it.',
  CONFIRMED: 'The payment is booked.',
  DISMISSED: 'An officer did not find the payment.',
  WITHDRAWN: 'The member took it back.',
  LAPSED: 'It has no receipt, and no entry answered it within 14 days. The member can report again.',
});

export const paymentNoticeShape = defineDocument(
  'PaymentNotice',
  'A member’s word that it has paid a bill. It changes no balance.',
  {
    status: statusSchema,
    amount: described(moneySchema, 'What the member says it paid. It can differ from the open amount.'),
    paidAt: described(instantSchema, 'When the member says it sent or handed over the money.'),
    through: paymentMethodSchema,
    reference: nullable(sealedText, 'The member’s hint, such as a transaction code. Null if it gave none.'),
    evidence: optional(evidence, 'The receipt. Null if the member added none.'),
    reportedAt: described(instantSchema, 'When the notice was recorded.'),
    reportedById: described(idSchema, 'The delegate who gave the notice.'),
    pauseEndsAt: nullable(
      instantSchema,
      'When reminders of the bill start again. Null if it does not pause them: it is not the bill’s first notice, or it has ended.',
    ),
    reason: nullable(sealedText, 'Why an officer dismissed it. Null in any other status.'),
    dismissedAt: optional(instantSchema, 'When its dismissal took effect. Null in any other status.'),
  },
);
