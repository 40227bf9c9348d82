// The book's own income and expenses, such as rent, a bank fee or a donation. Each is a transfer between a place of
// money and the account of its category, or, if it is not paid yet, a bill or a claim.
import { Type } from '@sinclair/typebox';
import { omit } from 'es-toolkit';
import {
  accept,
  daysAfter,
  described,
  ifSet,
  inputRefusal,
  money,
  moneySchema,
  optional,
  refuse,
  subtractMoney,
  type Command,
  type Money,
  type Policy,
  type Refusal,
  type StreamState,
} from '@jointly/kernel';
import { getRules, mayKeepBooks } from '../../authority';
import { mostToSpend, spendingRefusal } from '../../book-owner/spending';
import { commandsIn } from '../../framework/commands-in';
import { requireExisting } from '../../framework/existing';
import { bookField, bookOfCommand } from '../../framework/lookups';
import { noSuch, refusal } from '../../framework/refusals';
import {
  instantSchema,
  nameSchema,
  objectSchema,
  reasonSchema,
  supplierIdSchema,
  type FieldValues,
} from '../../framework/schemas';
import { accountStream, supplierStream } from '../../framework/streams';
import type { SupplierState } from '../../party-states/supplier/state';
import { evidenceSchema } from '../../parts/evidence';
import {
  categoryAccountSchema,
  expenseAccount,
  expenseCategorySchema,
  incomeAccount,
  incomeCategorySchema,
  moneyPlaceSchema,
} from '../chart';
import type { AccountEvent } from '../events';
import { findItem, type AccountState } from '../state/account';
import { categoryExists, categoryNameField, withCategories, type CategoryLookups } from '../years/categories';
import { newItemId, isValidAmount, isPaidAlready, statementFields } from './entries';
import { canReplace, replacesField } from './replacing';
import { accountOfPlace, bankAccountExists, bankAccountFor, bankNamesField } from '../years/bank-accounts';

const entryFields = {
  amount: described(moneySchema, 'The sum of money, with the decimals of its currency.'),
  through: optional(moneyPlaceSchema, 'The account of the money. Absent for the bank.'),
  bankAccount: bankAccountFor('through'),
  paidAt: described(instantSchema, 'When the money came in, went out or was found missing. It is the accounting date.'),
  reason: described(reasonSchema, 'What it was for, or why money is missing.'),
  evidence: optional(
    evidenceSchema,
    'The receipt or the invoice. Only a difference in a count needs neither this nor `reference`.',
  ),
  reference: optional(nameSchema, 'The number of the voucher, or the text on the bank statement.'),
  ...bookField,
  ...statementFields,
};

const anyCategoryFields = {
  account: described(categoryAccountSchema, 'Its category, as `categories` lists it.'),
  ...replacesField,
  isRefund: optional(Type.Boolean(), 'True if the money goes the other way, and lowers the category’s total.'),
  isUnpaid: optional(
    Type.Boolean(),
    'True for a bill or a claim that is not paid yet. It counts on the day in `paidAt`, and `enterPayments` settles it.',
  ),
  dueAt: optional(instantSchema, 'When an unpaid one is due. Absent for the end of the usual payment period.'),
  supplierId: optional(supplierIdSchema, 'The supplier or buyer on whose account an unpaid one is. Absent for nobody.'),
};

/** `EnterIncome` and `EnterExpense` have a standard `category` in place of `account`. */
type Entry = FieldValues<typeof entryFields> &
  Partial<FieldValues<typeof anyCategoryFields>> & { readonly category?: string };
type Lookups = CategoryLookups & { readonly supplier?: StreamState<SupplierState> };
type Rule = Policy<Entry, AccountState, Lookups>;

/** Matches the category, or the account, of a difference in a cash count: "SHORTFALL" or "expense:shortfall". */
const differenceInCount = /\b(shortfall|overage)$/i;

/** An entry needs a receipt or a voucher, unless it corrects another entry or is a difference in a cash count. */
const hasReceiptOrVoucher: Rule = ({ data: { evidence, reference, replaces, account, category = account } }) => {
  if (evidence || reference || replaces) return undefined;
  return category !== undefined && differenceInCount.test(category) ? undefined : refusal('RECEIPT_MISSING');
};

const fitsItsParty: Rule = ({ data }, _state, { supplier }) => {
  const hasFieldsOfUnpaidEntry = supplier !== undefined || data.dueAt !== undefined;
  if (hasFieldsOfUnpaidEntry && !data.isUnpaid)
    return inputRefusal('isUnpaid', 'must be true with a supplier or a due date');
  if (supplier?.state.status === 'ERASED') return refusal('PARTY_ERASED');
  return supplier?.state.status === 'ABSENT' ? noSuch('supplier', 'supplierId') : undefined;
};

const { command: entryCommand } = commandsIn<AccountState, AccountEvent, Lookups, Entry>({
  stream: ({ association, data }) =>
    accountStream(association, data.supplierId ?? bookOfCommand(data), bookOfCommand(data)),
  lookups: ({ association, data }) => ({
    ...withCategories({ association, data }),
    ...(data.supplierId && { supplier: supplierStream(association, data.supplierId) }),
  }),
  input: (fields) => objectSchema({ ...fields, ...entryFields }),
  allowed: [...mayKeepBooks, isValidAmount, isPaidAlready, hasReceiptOrVoucher, fitsItsParty, bankAccountExists],
});

/**
 * Compares an expense with what a consortium's officers may spend. Above that limit, `overspent` is the refusal. But
 * the books must agree with the bank, so an expense that the bank has taken is only marked (`aboveLimit`).
 */
function checkLimit({ id, data }: Command<Entry>, { owner }: Lookups): { overspent?: Refusal; aboveLimit?: Money } {
  // The limit applies to one expense. A correction counts as the expense that it replaces.
  const { through = 'BANK', amount, isUnpaid, evidence, replaces: expenseId = newItemId(id) } = data;
  const isAssociationsBook = owner === undefined;
  if (isAssociationsBook) return {};
  const overspent = spendingRefusal({ owner }, { on: expenseId, total: amount });
  if (!overspent) return {};
  const isTakenByBank = through === 'BANK' && !isUnpaid && evidence !== undefined;
  const aboveLimit = subtractMoney(amount, mostToSpend(requireExisting(owner.state), expenseId));
  return isTakenByBank ? { aboveLimit } : { overspent };
}

function decideEntry(command: Command<Entry>, state: AccountState, known: Lookups, account: string) {
  const { id, data } = command;
  const { amount, paidAt, supplierId, isRefund = false, isUnpaid = false, ...entry } = data;
  const isExpense = account.startsWith('expense');
  const goesOut = isRefund ? !isExpense : isExpense;
  const { overspent, aboveLimit } = goesOut ? checkLimit(command, known) : {};
  if (overspent) return refuse(overspent);
  const dueAt = data.dueAt ?? daysAfter(paidAt, getRules(known.association).paymentDueDays);
  const bookingFields = isUnpaid
    ? { kind: 'OBLIGATION' as const, against: account, datedAt: paidAt, dueAt }
    : { kind: 'TRANSFER' as const, against: accountOfPlace(data), to: account, paidAt };
  // An entry without a supplier is on the account that the book keeps under its own name.
  const party = supplierId
    ? { kind: 'SUPPLIER' as const, id: supplierId }
    : { kind: 'BOOK' as const, id: bookOfCommand(data) };
  // An amount is below zero if it is in the party's favour: money that came in, or a bill that the book has to pay.
  const isInFavourOfParty = isUnpaid ? goesOut : !goesOut;
  const signedAmount = money(isInFavourOfParty ? -amount.minor : amount.minor, amount.currency);
  const item = { party, partyId: party.id, itemId: newItemId(id), amount: signedAmount, ...bookingFields };
  const enteredFields = {
    ...omit(entry, ['account', 'category', 'through', 'bankAccount']),
    ...categoryNameField(account, known),
    ...bankNamesField(known, item, findItem(state, data.replaces)),
  };
  return accept<AccountEvent>({ type: 'ItemEntered', data: { ...enteredFields, ...item, ...ifSet({ aboveLimit }) } });
}

export const EnterIncomeOrExpense = entryCommand({
  type: 'EnterIncomeOrExpense',
  description:
    'A treasurer or coordinator enters income or an expense outside joint actions, in any category of the book: paid, not paid yet, or refunded. It takes two people. `reverseItem` takes it back.',
  fields: anyCategoryFields,
  rules: [categoryExists, canReplace],
  decide: (command, state, known) => decideEntry(command, state, known, command.data.account),
});

export const EnterIncome = entryCommand({
  type: 'EnterIncome',
  description:
    'A treasurer or coordinator enters money that the association earned or was given outside joint actions, such as a donation. It counts once another person confirms it. `reverseItem` takes it back.',
  fields: { category: described(incomeCategorySchema, 'What it is from.') },
  decide: (command, state, known) => decideEntry(command, state, known, incomeAccount(command.data.category)),
});

export const EnterExpense = entryCommand({
  type: 'EnterExpense',
  description:
    'A treasurer or coordinator enters money that the association spent outside joint actions, such as rent, or money that is missing. It counts once another person confirms it. `reverseItem` takes it back.',
  fields: { category: described(expenseCategorySchema, 'The line of the annual statement in which it counts.') },
  decide: (command, state, known) => decideEntry(command, state, known, expenseAccount(command.data.category)),
});
