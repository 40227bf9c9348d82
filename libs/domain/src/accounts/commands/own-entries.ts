// The book's own income and expenses, such as rent, a bank fee or a donation. Each is a transfer between a place of
// money and the account of its category, or, if it is not paid yet, a bill or a claim.
import { Type, type Static } from '@sinclair/typebox';
import { omit } from 'es-toolkit';
import {
  accept,
  days,
  defineCommand,
  described,
  enumSchema,
  inputRefusal,
  later,
  money,
  moneySchema,
  optional,
  type Command,
  type CommandId,
  type Policy,
  type StreamState,
} from '@jointly/kernel';
import { getRules, mayKeepBooks, type AssociationLookups } from '../../authority';
import { spendingRefusal } from '../../book-owner/spending';
import { bookField, bookOfCommand, withAssociation } from '../../framework/lookups';
import { noSuch, refusal } from '../../framework/refusals';
import { instantSchema, nameSchema, objectSchema, reasonSchema, supplierIdSchema } from '../../framework/schemas';
import { accountStream, ownAccountStream, supplierStream } from '../../framework/streams';
import type { SupplierState } from '../../parties/supplier/state';
import { evidenceSchema } from '../../parts/evidence';
import {
  categoryAccountSchema,
  classOfAccount,
  expenseAccount,
  expenseCategorySchema,
  incomeAccount,
  incomeCategorySchema,
} from '../chart';
import type { AccountEvent } from '../events';
import { ownAccount, supplierParty } from '../settlement/postings';
import type { AccountState } from '../state/account';
import { categoryExists, categoryNameField, withCategories, type CategoryLookups } from '../years/categories';
import { newItemId, isValidAmount, isPaidAlready, statementFields } from './entries';

const moneyPlaceSchema = enumSchema('MoneyPlace', 'Where a book keeps money.', {
  BANK: 'In the bank.',
  CASH: 'In the cash box.',
  MOBILE: 'In a mobile money account.',
});

const entrySchema = objectSchema({
  amount: described(moneySchema, 'The sum of money, with the decimals of its currency.'),
  through: optional(moneyPlaceSchema, 'The account of the money. Absent for the bank.'),
  paidAt: described(instantSchema, 'When the money came in, went out or was found missing. It is the accounting date.'),
  reason: described(reasonSchema, 'What it was for, or why money is missing.'),
  evidence: optional(
    evidenceSchema,
    'The receipt or the invoice. Only a difference in a count needs neither this nor `reference`.',
  ),
  reference: optional(nameSchema, 'The number of the voucher, or the text on the bank statement.'),
  ...bookField,
  ...statementFields,
});
type Entry = Static<typeof entrySchema>;

const income = objectSchema({
  category: described(incomeCategorySchema, 'What it is from.'),
  ...entrySchema.properties,
});
const expense = objectSchema({
  category: described(expenseCategorySchema, 'The line of the annual statement in which it counts.'),
  ...entrySchema.properties,
});

const incomeOrExpense = objectSchema({
  account: described(categoryAccountSchema, 'Its category, as `categories` lists it.'),
  ...entrySchema.properties,
  isRefund: optional(Type.Boolean(), 'True if the money goes the other way, and lowers the category’s total.'),
  isUnpaid: optional(
    Type.Boolean(),
    'True for a bill or a claim that is not paid yet. It counts on the day in `paidAt`, and `enterPayments` settles it.',
  ),
  dueAt: optional(instantSchema, 'When an unpaid one is due. Absent for the end of the usual payment period.'),
  supplierId: optional(supplierIdSchema, 'The supplier or buyer on whose account an unpaid one is. Absent for nobody.'),
});
type IncomeOrExpense = Static<typeof incomeOrExpense>;

type Lookups = CategoryLookups & { readonly supplier?: StreamState<SupplierState> };
type Rule<Data = Entry, Known = AssociationLookups> = Policy<Data, AccountState, Known>;

const hasPaper: Rule<Entry & { readonly category?: string; readonly account?: string }> = ({ data }) =>
  data.evidence || data.reference || /\b(shortfall|overage)$/i.test(data.category ?? data.account!)
    ? undefined
    : refusal('RECEIPT_MISSING');

const maySpend: Rule = ({ data }, _state, known) => spendingRefusal(known, { total: data.amount });

const onOwnAccount = {
  stream: ({ association, data }: Pick<Command<Entry>, 'association' | 'data'>) =>
    ownAccountStream(association, bookOfCommand(data)),
  lookups: withAssociation,
};

const goesOut = ({ account, isRefund = false }: IncomeOrExpense): boolean =>
  (classOfAccount(account) === 'EXPENSE') !== isRefund;

/** The amount is below zero if it is in the party's favour: money that came in, or a bill that the book has to pay. */
function acceptEntry(id: CommandId, data: IncomeOrExpense & { readonly categoryName?: string }) {
  const { account, through = 'BANK', amount, paidAt, supplierId, isUnpaid, ...entry } = data;
  const party = supplierId ? supplierParty(supplierId) : ownAccount(bookOfCommand(data));
  const sign = goesOut(data) === Boolean(isUnpaid) ? -1 : 1;
  const booked = isUnpaid
    ? { kind: 'OBLIGATION' as const, against: account, datedAt: paidAt }
    : { kind: 'TRANSFER' as const, against: through.toLowerCase(), to: account, paidAt };
  const item = { party, partyId: party.id, itemId: newItemId(id), amount: money(sign * amount.minor, amount.currency) };
  return accept<AccountEvent>({ type: 'ItemEntered', data: { ...omit(entry, ['isRefund']), ...item, ...booked } });
}

export const EnterIncome = defineCommand<Static<typeof income>, AccountState, AssociationLookups, AccountEvent>({
  type: 'EnterIncome',
  description:
    'A treasurer or coordinator enters money that the association earned or was given outside joint actions, such as a donation. It counts once another person confirms it. `reverseItem` takes it back.',
  ...onOwnAccount,
  input: income,
  policies: [...mayKeepBooks, isValidAmount, isPaidAlready, hasPaper],
  decide: ({ id, data: { category, ...entry } }) => acceptEntry(id, { ...entry, account: incomeAccount(category) }),
});

export const EnterExpense = defineCommand<Static<typeof expense>, AccountState, AssociationLookups, AccountEvent>({
  type: 'EnterExpense',
  description:
    'A treasurer or coordinator enters money that the association spent outside joint actions, such as rent, or money that is missing. It counts once another person confirms it. `reverseItem` takes it back.',
  ...onOwnAccount,
  input: expense,
  policies: [...mayKeepBooks, isValidAmount, isPaidAlready, hasPaper, maySpend],
  decide: ({ id, data: { category, ...entry } }) => acceptEntry(id, { ...entry, account: expenseAccount(category) }),
});

const fitsItsParty: Rule<IncomeOrExpense, Lookups> = ({ data }, _state, { supplier }) => {
  if (!data.isUnpaid && (supplier ?? data.dueAt))
    return inputRefusal('isUnpaid', 'must be true with a supplier or a due date');
  if (supplier?.state.status === 'ERASED') return refusal('PARTY_ERASED');
  return supplier?.state.status === 'ABSENT' ? noSuch('supplier', 'supplierId') : undefined;
};

export const EnterIncomeOrExpense = defineCommand<IncomeOrExpense, AccountState, Lookups, AccountEvent>({
  type: 'EnterIncomeOrExpense',
  description:
    'A treasurer or coordinator enters income or an expense outside joint actions, in any category of the book: paid, not paid yet, or refunded. It takes two people. `reverseItem` takes it back.',
  stream: ({ association, data }) =>
    accountStream(association, data.supplierId ?? bookOfCommand(data), bookOfCommand(data)),
  lookups: ({ association, data }) => ({
    ...withCategories({ association, data }),
    ...(data.supplierId && { supplier: supplierStream(association, data.supplierId) }),
  }),
  input: incomeOrExpense,
  policies: [
    ...mayKeepBooks,
    categoryExists,
    fitsItsParty,
    isValidAmount,
    isPaidAlready,
    hasPaper,
    (command, state, known) => (goesOut(command.data) ? maySpend(command, state, known) : undefined),
  ],
  decide: ({ id, data }, _state, known) => {
    const usualDueAt = later(data.paidAt, days(getRules(known.association).paymentDueDays));
    return acceptEntry(id, {
      ...(data.isUnpaid && { dueAt: usualDueAt }),
      ...data,
      ...categoryNameField(data.account, known),
    });
  },
});
