// A member says that it has paid a bill. Such a notice books nothing.
import { defineEvent, described, enumSchema, optional, personal } from '@jointly/kernel';
import { amountSchema, idSchema, instantSchema, nameSchema, optionalFlag, reasonSchema } from '../../framework/schemas';
import { evidenceAbout } from '../../parts/evidence';
import { ofAccount } from '../events/schemas';

export const paymentMethodSchema = enumSchema('PaymentMethod', 'How a member paid.', {
  BANK: 'By a transfer or a deposit at a bank.',
  CASH: 'In cash, to an officer.',
  MOBILE: 'With mobile money.',
});

const ofBill = { ...ofAccount, itemId: described(idSchema, 'The bill that the notice is about.') };

export const PaymentReported = defineEvent(
  'PaymentReported',
  'A member gave notice that it has paid a bill. Nothing is booked until an officer enters the payment and another confirms it.',
  {
    ...ofBill,
    partyId: idSchema,
    amount: amountSchema,
    paidAt: instantSchema,
    through: paymentMethodSchema,
    reference: optional(personal(nameSchema, 'partyId')),
    evidence: optional(evidenceAbout('partyId')),
    isCorrection: optionalFlag('It takes the place of the notice that waits, and keeps its pause.'),
    pauseEndsAt: optional(instantSchema, 'When reminders start again. Only the first notice of a bill pauses them.'),
  },
);

export const PaymentNoticeWithdrawn = defineEvent(
  'PaymentNoticeWithdrawn',
  'A member took back its notice that it has paid a bill.',
  ofBill,
);

export const PaymentNoticeDismissed = defineEvent(
  'PaymentNoticeDismissed',
  'An officer did not find the payment that a member had reported. The bill stays open.',
  { ...ofBill, partyId: idSchema, reason: personal(reasonSchema, 'partyId') },
);
