// What the read model of accounts stores and the API shows: items and statements.
import { Type, type Static } from '@sinclair/typebox';
import {
  expenseCategorySchema,
  idSchema,
  incomeCategorySchema,
  instantSchema,
  recordedAtSchema,
  type OpenAmount,
} from '@jointly/domain';
import {
  Decimal,
  described,
  enumSchema,
  money,
  moneySchema,
  nullable,
  optional,
  orThrow,
  type CommandId,
  type Instant,
  type SealedAt,
} from '@jointly/kernel';
import { bookId, evidence, sealedText, defineDocument, id, type DocumentOf } from '../document';
import { paymentNoticeShape } from './notice-document';

export const ledgerShape = defineDocument(
  'LedgerAccount',
  'An account of the books: that of a party, the bank, a joint action, or losses. All accounts together add up to zero.',
  {
    account: described(Type.String(), 'Its name, such as bank, loss, party:… or income:…'),
    balance: described(moneySchema, 'Its balance. Above zero, the association has the money or is owed it.'),
  },
);
export type LedgerDocument = DocumentOf<typeof ledgerShape>;

export const itemKindSchema = enumSchema('AccountItemKind', 'The kind of an account item.', {
  CHARGE: 'A member owes its part of a cost, a use or a contribution.',
  INVOICE: 'The association owes a supplier.',
  CREDIT: 'The association owes a member, such as its part of a surplus.',
  ADVANCED: 'An amount is owed to no named party, such as a cost without a supplier.',
  PAYMENT_IN: 'Money was received.',
  PAYMENT_OUT: 'Money was paid out.',
  DEPOSIT: 'Money was received in advance, for one joint action.',
  ADVANCE: 'Money was paid out in advance, for one joint action.',
  WRITE_OFF: 'Money that will not be paid any more was written off.',
  TRANSFER: 'Money moved within the books: between bank and cash box, into a reserve, or as depreciation.',
  CORRECTION: 'A debt was cancelled, or a correction was taken back.',
  SMALL_DIFFERENCE: 'A payment was a little too low or too high, and the difference was let go.',
  EXCHANGE_DIFFERENCE: 'A bill in another currency cost less or more than at the rate at which it was recorded.',
  REVERSAL: 'A payment or a write-off was reversed.',
  DUES: 'A member owes its dues for a period.',
  JOINING_FEE: 'A member owes the fee for joining.',
  OPENING:
    'A line of an opening list: money, capital, a loan, or what was owed in either direction when the books began.',
  INCOME: 'Income of the book itself, such as a donation.',
  EXPENSE: 'An expense of the book itself, such as rent, or a shortfall.',
  INCOME_REFUND: 'Income of the book itself was paid back.',
  EXPENSE_REFUND: 'Money came back for an expense of the book itself.',
});
export type AccountItemKind = Static<typeof itemKindSchema>;

const datedAt = described(
  instantSchema,
  'The accounting date: when it counts in the books, such as the time of a payment or the date of an invoice.',
);
const belongsAt = nullable(
  instantSchema,
  'Its own date, if that year was closed when it was posted. It then counts on the first open day. Otherwise null.',
);
export const correctsDay = described(
  Type.Boolean(),
  'Whether it takes the item off a wrong day, or puts it on the right one.',
);
const kind = described(itemKindSchema, 'Its kind. Each value of the enum says what it means.');
const actionId = nullable(idSchema, 'The joint action it is for.');

export const statementLineShape = defineDocument('StatementLine', 'A line of an account, with the balance after it.', {
  at: recordedAtSchema,
  datedAt,
  belongsAt,
  kind,
  correctsDay,
  itemId: described(idSchema, 'The debt, payment or correction that was posted here.'),
  actionId,
  amount: described(moneySchema, 'The amount. A charge raises what a member owes, a payment lowers it.'),
  recovered: optional(
    moneySchema,
    'For a payment or a correction of written-off bills: that part, which is not in `amount`. It is above zero if less stays written off of what the member owed. Null for other lines.',
  ),
  balance: described(moneySchema, 'What the party owes after it. Negative if it has credit.'),
});
export interface StatementLine extends DocumentOf<typeof statementLineShape> {
  /** The number of the event that posted it. Pages of a statement are ordered by it. */
  readonly since: number;
}

export const itemStatusSchema = enumSchema('AccountItemStatus', 'Whether an item counts.', {
  ENTERED: 'One person entered it. It has no effect yet.',
  POSTED: 'It counts.',
  REJECTED: 'It was rejected.',
});

export const itemSideSchema = enumSchema('AccountSide', 'Who is entitled to an amount.', {
  ASSOCIATION: 'The association. The party owes the amount or has received it.',
  PARTY: 'The party. It is owed the amount or has paid it.',
});

export const itemShape = defineDocument(
  'AccountItem',
  'An account item: a debt, a payment, a write-off, or the reversal of one.',
  {
    id,
    kind,
    partyId: described(
      idSchema,
      'The enterprise or supplier whose account it is on. There is none on the book’s own account.',
    ),
    bookId,
    actionId,
    batchId: optional(
      idSchema,
      'The run of dues or the opening list that it is from. Null for other items, and for people who do not keep the book.',
    ),
    purpose: optional(
      Type.String(),
      'For a line of a batch: its title. For a consortium’s decision to spend: what it is for. Null for other items.',
    ),
    aboveLimit: optional(
      moneySchema,
      'The part of a consortium’s expense that its officers were not allowed to spend.',
    ),
    categoryAccount: optional(
      Type.String(),
      'For income, an expense, a bill or a claim of the book itself: its category, as `categories` lists it.',
    ),
    incomeCategory: optional(
      incomeCategorySchema,
      'For income of the book itself and its reversal: what it is from. Null for other items.',
    ),
    expenseCategory: optional(
      expenseCategorySchema,
      'For an expense of the book itself and its reversal: what it is for. Null for other items.',
    ),
    fromAccount: optional(Type.String(), 'For a transfer outside joint actions: the account it is from, such as cash.'),
    toAccount: optional(Type.String(), 'For such a transfer: the account it goes to, such as bank.'),
    bookingId: optional(idSchema, 'The booking that it is for, where it is about the use of an asset.'),
    inFavourOf: described(itemSideSchema, 'Who is entitled to the open amount.'),
    amount: described(moneySchema, 'The amount, less what was taken back of it.'),
    originalAmount: described(moneySchema, 'The amount as it was entered or posted, before any correction.'),
    open: described(moneySchema, 'The amount that is neither settled nor used.'),
    writtenOff: described(moneySchema, 'The part of the amount that was written off. It is neither open nor paid.'),
    foreignAmount: optional(moneySchema, 'For a bill or a payment in another currency: its amount in that currency.'),
    foreignOpen: optional(moneySchema, 'For a bill in another currency: what is open in that currency.'),
    differenceId: optional(
      idSchema,
      'For a payment: the small difference or the exchange difference that came with it.',
    ),
    evidence: optional(evidence, 'The paper that was entered with it, such as a bank slip.'),
    dueAt: nullable(instantSchema, 'When it is due, if it is a debt.'),
    extendedDueAt: nullable(instantSchema, 'After a late correction or a closure: when the member’s time to pay ends.'),
    overduePart: nullable(moneySchema, 'What is overdue, if the member still has time for a reopened rest.'),
    standing: described(
      enumSchema('AccountItemStanding', 'The state of an account item.', {
        DUE: 'An amount is open and not overdue.',
        OVERDUE: 'An amount is open, and the due date has passed.',
        SETTLED: 'It is fully settled.',
      }),
      'Its present state.',
    ),
    settledAt: nullable(instantSchema, 'When it was fully settled.'),
    lapsedAt: nullable(instantSchema, 'When its grace period ended with an open amount. It stays owed.'),
    status: described(itemStatusSchema, 'Whether it counts.'),
    disputeId: nullable(idSchema, 'The open dispute about it. Until the dispute is over, the item is not overdue.'),
    undoesId: nullable(idSchema, 'The item that it takes back.'),
    isReturned: optional(Type.Boolean(), 'For a reversal: true if it says that the bank returned the payment.'),
    wasReturned: optional(Type.Boolean(), 'For a payment: true while it is reversed because the bank returned it.'),
    correctionId: optional(idSchema, 'The latest entry that was made to replace it. Its status says whether it did.'),
    settlesId: nullable(
      idSchema,
      'For a payment or a write-off: the item that it was entered for. Null if none was named.',
    ),
    furtherBillIds: described(
      Type.Array(idSchema),
      'For one payment of several items: those that it names after `settles`.',
    ),
    payerId: optional(idSchema, 'The enterprise or supplier that paid for the party, such as its guarantor.'),
    payingBook: optional(Type.String(), 'The id that was given for a payer of the kind BOOK. Null for other payers.'),
    isOutlay: optional(
      Type.Boolean(),
      'True if it credits what a member paid to a supplier for the others, or corrects that.',
    ),
    paidAt: nullable(instantSchema, 'When the payment was made.'),
    countedAt: optional(
      instantSchema,
      'When a member’s payment counts as made for its reliability, if that is later than `paidAt`: 7 days before it was entered without evidence.',
    ),
    paymentNotice: optional(
      paymentNoticeShape,
      'For a bill: the member’s latest notice that it has paid. Null if it gave none.',
    ),
    addedEvidence: optional(evidence, 'Evidence that was added to a payment, while it waits for a second person.'),
    datedAt,
    belongsAt,
    recordedAt: described(instantSchema, 'When it was posted or, until it is confirmed, entered.'),
    isReserved: described(
      Type.Boolean(),
      'Whether it was paid in advance for its joint action, and the party’s part of that is not settled yet. Until then, it pays nothing else and can’t be paid back.',
    ),
    paymentReference: nullable(
      Type.String(),
      'For an amount that the party owes: 8 digits that the message of the transfer should have, so that it is found on the bank statement. Blanks do not matter.',
    ),
    isPrepayment: described(
      Type.Boolean(),
      'Whether it asks the member for money before a purchase is ordered, or reduces what was asked.',
    ),
    reference: nullable(
      sealedText,
      'For a payment: the reference on the bank statement. Null if it was erased. For a part of a split row, also null unless the viewer keeps the book.',
    ),
    enteredById: nullable(idSchema, 'The person who entered it. Null if it follows from a joint action.'),
    decidedById: nullable(idSchema, 'The person who confirmed or rejected it.'),
    reason: nullable(sealedText, 'Why it was entered, or rejected.'),
  },
);
/** An item as it is stored. The omitted fields are computed for each query, from the time and the stored fields. */
export interface ItemDocument extends Omit<
  DocumentOf<typeof itemShape>,
  'standing' | 'extendedDueAt' | 'overduePart' | 'paymentReference' | 'isPrepayment' | 'foreignOpen'
> {
  /** The number of the supplier's invoice that it is from. */
  readonly invoiceNumber: string | null;
  /** For an item in favour of the association: its payment reference. Making one takes a hash. */
  readonly billReference?: string | null;
  /** The last command of a person or a process that changed it; null if there was none. */
  readonly changedBy: CommandId | null;
  /** For an item in another currency: what `foreignAmount` was worth when it was recorded, in minor units. */
  readonly worth?: number;
  /** For a bill that was reopened late: what is open by the ends of its time to pay, the earliest first. */
  readonly openAmounts?: readonly OpenAmount[] | undefined;
  /** What `openAmounts` was until each reopening of the association, the earliest first. */
  readonly beforeReopenings?: readonly (Pick<ItemDocument, 'openAmounts'> & { readonly until: Instant })[];
  /** For a debt that was corrected: the ids of all its bills, in the order of posting. */
  readonly debtBillIds?: readonly string[];
  /** For a payment: the ids of the bills that the member had reported as paid, and that this payment is for. */
  readonly takesUp?: readonly string[];
  /** The original content of its row in an imported bank statement, if somebody corrected that row. */
  readonly correctedFrom?: SealedAt;
  /** Set for a part of a split row of a bank statement. Its `reference` may name other members. */
  readonly isPartOfRow?: boolean;
  /** The latest accounting date on which its open amount rose. Nothing can settle that amount earlier. */
  readonly openedAt: Instant;
  /** When a correction that is dated back last raised its open amount. A refund is owed only from then. */
  readonly freedAt?: Instant;
  /** For the item of a recorded action: the accounting dates of its matches, by their keys. */
  readonly matchDates?: Readonly<Record<string, Instant>>;
  /** The corrected day of its trade. It differs from `datedAt` if one of the two is in a closed year. */
  readonly correctedDate?: Instant;
  /** The number of the first event about it. */
  readonly since: number;
}

export type ItemStatus = ItemDocument['status'];
export type ItemStanding = 'DUE' | 'OVERDUE' | 'SETTLED';

export const isWriteOff = ({ kind }: ItemDocument): boolean => kind === 'WRITE_OFF' || kind === 'SMALL_DIFFERENCE';

/** Whether the member's notice that it has paid holds back the reminders of this bill. */
export const areRemindersPaused = ({ paymentNotice }: ItemDocument, now: Instant): boolean =>
  paymentNotice?.pauseEndsAt ? now < paymentNotice.pauseEndsAt : false;

/** What is open of a bill in another currency, at the rate at which it was recorded. */
export function openInForeignCurrency({ kind, foreignAmount, worth, open }: ItemDocument) {
  if (kind !== 'INVOICE' || !foreignAmount) return {};
  const recordedWorth = orThrow(worth, 'the worth of a bill in another currency');
  const minor = new Decimal(foreignAmount.minor).times(open.minor).div(recordedWorth).round().toNumber();
  return { foreignOpen: money(minor, foreignAmount.currency) };
}
