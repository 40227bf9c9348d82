// The book's own income and expenses, such as rent, a bank fee or a donation. Each is a transfer between a place of
// money and the account of its category, so no party owes or is owed anything.
import type { Static } from '@sinclair/typebox';
import { omit } from 'es-toolkit';
import {
  accept,
  defineCommand,
  described,
  enumSchema,
  money,
  moneySchema,
  optional,
  type Command,
  type Policy,
} from '@jointly/kernel';
import { mayKeepBooks, type AssociationLookups } from '../../authority';
import { spendingRefusal } from '../../book-owner/spending';
import { bookField, bookOfCommand, withAssociation } from '../../framework/lookups';
import { refusal } from '../../framework/refusals';
import { instantSchema, nameSchema, objectSchema, reasonSchema } from '../../framework/schemas';
import { ownAccountStream } from '../../framework/streams';
import { evidenceSchema } from '../../parts/evidence';
import { expenseAccount, expenseCategorySchema, incomeAccount, incomeCategorySchema } from '../chart';
import type { AccountEvent } from '../events';
import type { AccountState } from '../state/account';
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

type Rule = Policy<Entry & { readonly category: string }, AccountState, AssociationLookups>;

const hasPaper: Rule = ({ data: { category, evidence, reference } }) =>
  evidence || reference !== undefined || category === 'SHORTFALL' || category === 'OVERAGE'
    ? undefined
    : refusal('RECEIPT_MISSING');

const maySpend: Rule = ({ data }, _state, known) => spendingRefusal(known, { total: data.amount });

const onOwnAccount = {
  stream: ({ association, data }: Pick<Command<Entry>, 'association' | 'data'>) =>
    ownAccountStream(association, bookOfCommand(data)),
  lookups: withAssociation,
};

/** As in a payment, the amount is below zero if money came in. */
function acceptEntry({ id, data }: Command<Entry & { readonly category: string }>, to: string, sign: 1 | -1) {
  const { through = 'BANK', amount, ...entry } = omit(data, ['category']);
  const partyId = bookOfCommand(data);
  const item = {
    party: { kind: 'BOOK' as const, id: partyId },
    partyId,
    itemId: newItemId(id),
    kind: 'TRANSFER' as const,
  };
  const moved = { amount: money(sign * amount.minor, amount.currency), against: through.toLowerCase(), to };
  return accept<AccountEvent>({ type: 'ItemEntered', data: { ...entry, ...item, ...moved } });
}

export const EnterIncome = defineCommand<Static<typeof income>, AccountState, AssociationLookups, AccountEvent>({
  type: 'EnterIncome',
  description:
    'A treasurer or coordinator enters money that the association earned or was given outside joint actions, such as a donation. It counts once another person confirms it. `reverseItem` takes it back.',
  ...onOwnAccount,
  input: income,
  policies: [...mayKeepBooks, isValidAmount, isPaidAlready, hasPaper],
  decide: (command) => acceptEntry(command, incomeAccount(command.data.category), -1),
});

export const EnterExpense = defineCommand<Static<typeof expense>, AccountState, AssociationLookups, AccountEvent>({
  type: 'EnterExpense',
  description:
    'A treasurer or coordinator enters money that the association spent outside joint actions, such as rent, or money that is missing. It counts once another person confirms it. `reverseItem` takes it back.',
  ...onOwnAccount,
  input: expense,
  policies: [...mayKeepBooks, isValidAmount, isPaidAlready, hasPaper, maySpend],
  decide: (command) => acceptEntry(command, expenseAccount(command.data.category), 1),
});
