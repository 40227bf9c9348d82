// The events of an account. An amount is above zero if the party owes it to the book, and below zero if it is in
// the party's favour.
import { Type } from '@sinclair/typebox';
import {
  defineEvent,
  moneySchema,
  optional,
  personal,
  described,
  type EventOf,
  type RecordedEventOfType,
} from '@jointly/kernel';
import { evidenceAbout } from '../../parts/evidence';
import {
  countSchema,
  idSchema,
  instantSchema,
  listSchema,
  nameSchema,
  optionalFlag,
  positiveIntegerSchema,
  reasonSchema,
  objectSchema,
} from '../../framework/schemas';
import {
  actionSchema,
  entryLineSchema,
  itemKindSchema,
  ledgerAccountSchema,
  matchChangeSchema,
  mostFormerDocuments,
  ofAccount,
  partySchema,
  standingSchema,
  takingSchema,
} from './schemas';
import { bankAccountSchema } from '../chart';
import { earnedField, revisedItemsField } from './redating';

export * from '../notices/events';
export * from './record';
export * from './redating';
export * from './schemas';

/** The fields that every item has from the moment when somebody enters it. */
const item = {
  ...ofAccount,
  itemId: idSchema,
  kind: itemKindSchema,
  undoes: optional(idSchema, 'The item that this one reverses.'),
  isReturned: optional(
    Type.Boolean(),
    'For the reversal of a payment: whether the bank returned it. Otherwise it counts as a mistake of the officers.',
  ),
  amount: described(
    moneySchema,
    'Above zero if the party owes or received it, below zero if it is in the party’s favour.',
  ),
  against: optional(
    ledgerAccountSchema,
    'The opposite account. Absent for payments through the bank, and for what a joint action costs its members.',
  ),
  to: optional(
    ledgerAccountSchema,
    'For a transfer within the book: the account that receives the amount, in place of a party.',
  ),
  action: optional(actionSchema),
  guaranteed: optionalFlag('A guarantor settled it for the party. The party’s commitment counts as broken.'),
  purpose: optional(nameSchema, 'What it is for, if that is no joint action: the title of a run of dues.'),
  document: optional(nameSchema, 'The invoice’s number, which a supplier uses only once.'),
  bound: optionalFlag(
    'The item is a deposit or an advance. Until the party’s part of the joint action is settled, it is matched only with items of that joint action.',
  ),
  payer: optional(partySchema, 'Who paid for the party, such as a guarantor. The payer keeps what is not needed.'),
  counterpart: optional(objectSchema(ofAccount), 'For a payment between two books: its account in the other book.'),
  movedFrom: optional(
    objectSchema({
      party: partySchema,
      itemId: idSchema,
      amount: moneySchema,
      paidAt: optional(instantSchema),
      against: optional(ledgerAccountSchema),
    }),
    'The payment on another party’s account that this one corrects. It is reversed once this one is posted.',
  ),
  foreignAmount: optional(moneySchema, 'For a bill or a payment in another currency: its amount in that currency.'),
  aboveLimit: optional(
    moneySchema,
    'For an expense that the bank has taken from a consortium: the part that its officers were not allowed to spend.',
  ),
  paidAt: optional(instantSchema, 'When the payment was made.'),
  countsFrom: optional(
    instantSchema,
    'When a member’s payment counts as made for its reliability, if that is later than `paidAt`: it was entered late, without evidence. A member’s bill or credit that is dated back counts from its entry.',
  ),
  datedAt: optional(instantSchema, 'The accounting date. If absent, it is `paidAt`, or else the time of the event.'),
  dueAt: optional(instantSchema, 'When a debt is due. For a reversal: the new due date of what is open again.'),
};

/** Changes on the account beside the item itself. */
const effects = {
  matches: described(
    listSchema(matchChangeSchema, 1000),
    'How much of each debit a credit now settles; negative if less than before. An item and its reversal settle each other and are not listed.',
  ),
  standing: described(listSchema(standingSchema, 1000), 'The items whose open amounts may have changed.'),
  takings: optional(listSchema(takingSchema, 1000), 'The joint actions whose money changed.'),
};

export const ItemEntered = defineEvent(
  'ItemEntered',
  'Somebody entered a payment, a write-off, a transfer or a reversal. It has no effect until another person confirms it.',
  {
    ...item,
    partyId: described(idSchema, 'The party’s id again, as the subject of the encrypted fields below.'),
    categoryName: optional(nameSchema, 'What the book called the category then, if it had given it a name.'),
    bankNames: optional(
      listSchema(objectSchema({ account: bankAccountSchema, name: nameSchema }), 4),
      'What the book then called the bank accounts of this entry, and of the one that it replaces.',
    ),
    meantFor: optional(idSchema, 'The item that it pays first.'),
    alsoFor: optional(listSchema(idSchema, 50), 'The items that it pays next.'),
    replaces: optional(
      idSchema,
      'A wrong entry that this one corrects. On approval, that one is reversed with its own date. Only a payment can be of another party.',
    ),
    needsTwoApprovals: optional(
      Type.Literal(true),
      'An officer entered it for their own enterprise, so two other people approve it.',
    ),
    takesUp: optional(listSchema(idSchema, 51), 'The bills whose notices of payment it answers.'),
    settledAmount: optional(moneySchema, 'What `foreignAmount` settles of the bill, at the rate of the bill.'),
    instalments: optional(positiveIntegerSchema, 'The number of monthly parts in which a loan is paid back.'),
    reference: optional(
      personal(nameSchema, 'partyId'),
      'The reference on the bank statement, which often names the payer.',
    ),
    isPartOfRow: optional(
      Type.Literal(true),
      'It is a part of a split row of the bank statement, so `reference` may name other members.',
    ),
    reason: optional(personal(reasonSchema, 'partyId')),
    evidence: optional(evidenceAbout('partyId')),
    correctedFrom: optional(
      personal(reasonSchema, 'partyId'),
      'What its row of the bank statement says, if somebody corrected it.',
    ),
    leftOutRows: optional(
      personal(reasonSchema, 'partyId'),
      'The numbers of the rows of the bank statement that somebody left out.',
    ),
  },
);

export const ItemPartlyApproved = defineEvent(
  'ItemPartlyApproved',
  'The first of two people approved a payment that an officer had entered for their own enterprise. It has no effect yet.',
  { ...ofAccount, itemId: idSchema },
);

export const ItemPosted = defineEvent(
  'ItemPosted',
  'A debt, a payment, a write-off, a transfer or a reversal was posted to an account, with everything that it changed there.',
  {
    ...item,
    /**
     * For an amount that a member owes: the values with which it counts for the member's reliability, fixed at this
     * time.
     */
    observed: optional(
      objectSchema({
        graceDays: countSchema,
        /** Earlier formulas weighed the amount against this one. */
        reference: moneySchema,
        /** So many minor units are for goods that the member did not sign for. They never count against it. */
        unsigned: optional(positiveIntegerSchema),
      }),
    ),
    debtId: optional(
      idSchema,
      'For a bill: the first bill of its debt, which may be this one. Earlier versions left it out.',
    ),
    decision: optional(
      objectSchema({ reduction: positiveIntegerSchema, undisputed: Type.Integer() }),
      'On the first posting of a decision on a dispute: the minor units that it takes off the disputed amount, and those that were added to the debt since the dispute began (below zero if it was lowered).',
    ),
    continues: optional(
      objectSchema({ billId: idSchema, minor: positiveIntegerSchema }),
      'The earlier bill of which so many minor units were taken back and are now billed again. On a reversal, this and `dueAt` hold for the bill that it restores.',
    ),
    formerDocuments: optional(
      listSchema(nameSchema, mostFormerDocuments),
      'The numbers of earlier documents that `document` credits or replaces. Earlier versions left it out.',
    ),
    byDispute: optionalFlag('Set if a decision on a dispute changes a debt. Earlier versions left it out.'),
    ...revisedItemsField,
    ...earnedField,
    lowersIncrease: optionalFlag('That dispute is only about an increase, so the increase’s rates of tax apply.'),
    ...effects,
    /** For example, a write-off has no lines if the debt was paid before the write-off was confirmed. */
    lines: described(
      listSchema(entryLineSchema, 4),
      'A double entry: debits are above zero, and the sum is zero. An account’s balance is the sum of its lines. Empty if nothing of the item is left.',
    ),
  },
);

export const ItemRejected = defineEvent(
  'ItemRejected',
  'An entry was rejected by a second person or by the person who had made it. Credit that it had reserved is free again.',
  {
    ...ofAccount,
    partyId: idSchema,
    itemId: idSchema,
    reason: personal(reasonSchema, 'partyId'),
    ...effects,
  },
);

/** A party then owes the rest of what it received in advance, and can use the rest of what it paid for any debt. */
export const AdvancesFreed = defineEvent(
  'AdvancesFreed',
  'A party’s part of a joint action was settled. What is left of its advances and deposits is now a debt, or free credit.',
  { ...ofAccount, action: actionSchema, ...effects },
);

export const ObligationLapsed = defineEvent(
  'ObligationLapsed',
  'The grace period of a member’s debt ended before it was fully paid. The rest is still owed.',
  { ...ofAccount, itemId: idSchema, action: actionSchema, outstanding: moneySchema },
);

export const ItemDisputed = defineEvent(
  'ItemDisputed',
  'An item on an account was disputed. It is then never overdue, and only a payment that names it settles it. Without `disputeId`, the dispute ended.',
  {
    ...ofAccount,
    itemId: idSchema,
    disputeId: optional(idSchema),
    countsFrom: optional(instantSchema, 'The start of the local day on which the dispute was opened.'),
    isIncreaseOnly: optionalFlag('The dispute is only about this increase, and not about its whole debt.'),
    isDecided: optionalFlag('Mediators decided the dispute. Earlier versions left it out.'),
    excused: optionalFlag('The dispute ended with an excuse. The item is still owed.'),
    ...effects,
  },
);

export const DebtsPostponed = defineEvent(
  'DebtsPostponed',
  'A member’s open and written-off debts got more time, because the association had been closed.',
  {
    ...ofAccount,
    closure: described(
      objectSchema({ from: instantSchema, until: instantSchema }),
      'The last moments of the days of the closing and of the reopening.',
    ),
    ...effects,
  },
);

export const ReductionReplaced = defineEvent(
  'ReductionReplaced',
  'A later decision on a dispute replaced a reduction that was not in force, because its bill was voided or credited. The reduction is not repeated on a later bill.',
  { ...ofAccount, itemId: idSchema },
);

export type AccountEvent = EventOf<typeof import('./index')>;

/** An account's event as the log stores it. */
export type RecordedAccountEvent<Type extends AccountEvent['type']> = RecordedEventOfType<AccountEvent, Type>;

export type Posting = RecordedAccountEvent<'ItemPosted'>['data'];

/** What a posting changed beside the item: matches, the status of items (`standing`), and totals (`takings`). */
export type Effects = Pick<Posting, 'matches' | 'standing' | 'takings'>;

/** An item without the changes that follow from posting it. */
export type NewItem = Omit<Posting, 'party' | 'book' | 'lines' | keyof Effects>;
