// What a record for a lender states. It names no goods, no prices and no other members.
import { Type, type Static } from '@sinclair/typebox';
import { described, named, optional } from '@jointly/kernel';
import { currencySchema, instantSchema, listSchema, objectSchema } from '../../framework/schemas';

export const maxBills = 1000;

const amount = (text: string) => described(Type.String(), `${text} In the record’s currency, such as "1200.50".`);
const flag = (text: string) => described(Type.Boolean(), text);

const paymentSchema = named(
  'RecordedPayment',
  'The part of a payment that settled a bill.',
  objectSchema({
    amount: amount('What it settled of the bill.'),
    paidAt: described(instantSchema, 'When it was paid, as the association entered it.'),
    recordedAt: described(instantSchema, 'When a second person confirmed the entry.'),
    hasEvidence: flag('Whether a receipt or a bank list was attached.'),
  }),
);

const billSchema = named(
  'RecordedBill',
  'One bill of the member, and how it was paid.',
  objectSchema({
    billedAt: described(instantSchema, 'The date of the bill.'),
    dueAt: described(instantSchema, 'The deadline for paying the bill, before any days of grace.'),
    amount: amount('What was billed, less corrections.'),
    unpaid: amount('What is open or was written off.'),
    payments: described(Type.Array(paymentSchema), 'The payments for it, without what was set off.'),
    daysPastDue: described(
      Type.Integer(),
      'Days from the due date to the last payment, or to the record if it is unpaid. 0 if on time. A payment without evidence counts as it does for reliability.',
    ),
    isPrepaid: flag('Whether it was paid ahead of the goods or of the bill.'),
    isWrittenOff: flag('Whether a part was written off. Small differences don’t count.'),
    isPaidByOthers: flag('Whether somebody else paid a part, such as a guarantor.'),
    isDisputed: flag('Whether the member disputes it, or did so.'),
    isExcused: flag('Whether a mediator excused it.'),
    isUnconfirmed: optional(Type.Boolean(), 'True if the member has not confirmed the recorded action that it bills.'),
  }),
);
export type RecordedBill = Static<typeof billSchema>;

export const paymentFiguresSchema = named(
  'PaymentFigures',
  'All bills of a member in 24 months, and all that is still unpaid, in the association’s own book. Of unbilled prepayments and recorded actions, only what is unpaid or was paid late is listed. Recorded actions are left out of `billed` and `highestBalance`, and can only raise `daysLate`.',
  objectSchema({
    currency: described(currencySchema, 'The currency of all amounts, ISO 4217.'),
    startsAt: described(instantSchema, 'The beginning of the 24 months.'),
    issuedAt: described(
      instantSchema,
      'When the record was made or, if the association was closed then, the time of its closing. The period ends then.',
    ),
    bills: described(listSchema(billSchema, maxBills), 'The bills, the earliest due first.'),
    billed: amount('The sum of the bills.'),
    highestBalance: amount('The most that was unpaid of these bills at one time.'),
    owed: amount('What is open now, due or not. Write-offs are not in it.'),
    unconfirmed: optional(
      Type.String(),
      'The part of `owed` that the member has not confirmed. Null before formula 6.',
    ),
    balance: optional(Type.String(), 'All that the member owes, less its credit. Null before formula 6.'),
    arrearsTo30: amount('What is open 1 to 30 days after its due date.'),
    arrearsTo60: amount('What is open 31 to 60 days after its due date.'),
    arrearsTo90: amount('What is open 61 to 90 days after its due date.'),
    arrearsOver90: amount('What is open over 90 days after its due date.'),
    writtenOff: optional(Type.String(), 'What was written off of these bills. Null in records of formula 3.'),
    paidByOthers: optional(
      Type.String(),
      'What others paid of them, such as a guarantor. Null in records of formula 3.',
    ),
    daysLate: described(
      Type.String(),
      'The average days late, weighted by amount, with one decimal. Amounts that are not due yet are left out.',
    ),
    reliability: optional(
      Type.String(),
      'The reliability by these payments alone, from 0 to 1. Null with too few months.',
    ),
    formulaVersion: described(Type.Integer(), 'The version of the formula of reliability.'),
  }),
);
export type PaymentFigures = Static<typeof paymentFiguresSchema>;
