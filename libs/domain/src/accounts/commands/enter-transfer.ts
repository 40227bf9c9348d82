// Officers move money within a book, such as from the bank to the cash box. The event of a transfer names the account
// that the money comes from in `against`. Each rule returns a refusal, or undefined if it is met.
import type { Static } from '@sinclair/typebox';
import {
  accept,
  defineCommand,
  moneySchema,
  described,
  enumSchema,
  money,
  optional,
  type Policy,
} from '@jointly/kernel';
import { sumBy, omit } from 'es-toolkit';
import { mayKeepBooks } from '../../authority';
import { spendingRefusal } from '../../book-owner/spending';
import { bookField } from '../../framework/lookups';
import { refusal } from '../../framework/refusals';
import { reasonSchema, objectSchema } from '../../framework/schemas';
import { ownAccountStream, associationBook } from '../../framework/streams';
import { evidenceSchema } from '../../parts/evidence';
import type { AccountEvent } from '../events';
import { findItem, type AccountState, type OpenAccount } from '../state/account';
import { dateField, dateRefusal } from '../state/dates';
import { allItems } from '../state/items';
import { emptiesRefusal, losingRoundField } from './empties';
import { isValidAmount, newItemId, statementFields } from './entries';
import { canReplace, onceReplaced, replacesField } from './replacing';
import { accountOfPlace, bankAccountFor, bankAccountRefusal, bankNamesField } from '../years/bank-accounts';
import { withCategories, type CategoryLookups } from '../years/categories';

const ownAccountSchema = enumSchema('OwnAccount', 'An account of the book itself.', {
  BANK: 'The money in the bank.',
  CASH: 'The money in the cash box.',
  MOBILE: 'The money in a mobile money account.',
  TAX: 'What is owed to the tax office or refunded by it.',
  RESERVE:
    'The free reserve, which can cover costs. A transfer from RESERVE to BANK enters money that the books do not contain yet, and increases both. A transfer from BANK to RESERVE reduces both.',
  LOSS: 'The book’s own losses. Below zero, its own gains.',
  LOAN: 'What the book has borrowed. A loan comes in from LOAN to BANK, and is paid back from BANK to LOAN.',
  EQUITY: 'Capital that members paid into the book itself. It comes in and is paid back as a loan is.',
  EMPTIES:
    'The deposits that suppliers owe for empties. A transfer to LOSS gives them up. One to BANK, CASH or MOBILE records that they were paid back.',
});

const transfer = objectSchema({
  amount: described(moneySchema, 'The sum of money, with the decimals of its currency.'),
  from: described(
    ownAccountSchema,
    'The account that the money is taken from. RESERVE or LOSS for an opening balance.',
  ),
  to: described(ownAccountSchema, 'The account that the money goes to.'),
  fromBankAccount: bankAccountFor('from'),
  toBankAccount: bankAccountFor('to'),
  reason: described(reasonSchema, 'Why the money is moved. The person who confirms reads it.'),
  ...bookField,
  ...dateField,
  ...statementFields,
  ...replacesField,
  evidence: optional(evidenceSchema, 'The bank statement or the slip.'),
});
type Transfer = Static<typeof transfer>;
type Rule = Policy<Transfer, AccountState, CategoryLookups>;

const isNotInFuture: Rule = ({ data, now }) => dateRefusal(data.datedAt, now);

const sourceOf = ({ from, fromBankAccount }: Transfer) => ({ through: from, bankAccount: fromBankAccount });
const targetOf = ({ to, toBankAccount }: Transfer) => ({ through: to, bankAccount: toBankAccount });

const toItem = (data: Transfer) => ({
  kind: 'TRANSFER' as const,
  amount: data.amount,
  against: accountOfPlace(sourceOf(data)),
  to: accountOfPlace(targetOf(data)),
});

const fitsDeposits: Rule = ({ data }, state) => emptiesRefusal(state, toItem(data));

const bankAccountsExist: Rule = ({ data }, _state, known) =>
  bankAccountRefusal(sourceOf(data), 'fromBankAccount', known) ??
  bankAccountRefusal(targetOf(data), 'toBankAccount', known);

const isToAnotherAccount: Rule = ({ data }) =>
  accountOfPlace(sourceOf(data)) === accountOfPlace(targetOf(data)) ? refusal('SAME_ACCOUNT') : undefined;

/** Whether it is an account of the book's own funds. These accounts hold no money. */
const isEquity = (account: Transfer['to']): boolean => ['LOSS', 'RESERVE', 'EQUITY'].includes(account);

/**
 * A transfer from any other account to RESERVE, LOSS or EQUITY takes money out of the books. A consortium can't do
 * that: its members decide on spending, so it has to enter a payment. `owner` is the consortium that the book belongs
 * to, if there is one.
 */
const keepsMoneyOfConsortium: Rule = ({ data: { from, to } }, _state, { owner }) => {
  const isConsortiumsBook = owner !== undefined;
  const takesMoneyOut = isEquity(to) && !isEquity(from) && from !== 'EMPTIES';
  return isConsortiumsBook && takesMoneyOut ? refusal('ENTER_PAYMENT') : undefined;
};

/** Paying back a loan is spending, for which the officers of a consortium have a limit. */
const mayRepay: Rule = ({ data }, _state, known) =>
  data.to === 'LOAN' ? spendingRefusal(known, { total: data.amount }) : undefined;

/** Calculates what the book has borrowed and not paid back, in minor units. Repayments that wait count as paid. */
function calculateLoanBalance({ items, entered }: OpenAccount): number {
  const postedBalance = sumBy(allItems(items), ({ against, to, minor }) => {
    if (against === 'loan') return minor;
    return to === 'loan' ? -minor : 0;
  });
  const waitingRepayments = [...entered.values()].filter(({ to }) => to === 'loan');
  return postedBalance - sumBy(waitingRepayments, ({ amount }) => Math.max(0, amount.minor));
}

/** A loan can be paid back only up to what is still owed of it. */
const repaysWhatIsOwed: Rule = ({ data: { to, amount } }, state) => {
  if (to !== 'LOAN') return undefined;
  const owedAmount = state.status === 'OPEN' ? calculateLoanBalance(state) : 0;
  return amount.minor > owedAmount
    ? refusal('ABOVE_OWED', { owed: money(Math.max(0, owedAmount), amount.currency) })
    : undefined;
};

export const EnterTransfer = defineCommand<Transfer, AccountState, CategoryLookups, AccountEvent>({
  type: 'EnterTransfer',
  description:
    'A treasurer or coordinator moves money within the books, for example from the bank to the cash box, or to pay back a loan. It counts once another person confirms it.',
  stream: ({ association, data: { book = associationBook } }) => ownAccountStream(association, book),
  lookups: withCategories,
  input: transfer,
  policies: [
    ...mayKeepBooks,
    isValidAmount,
    isNotInFuture,
    bankAccountsExist,
    isToAnotherAccount,
    keepsMoneyOfConsortium,
    mayRepay,
    canReplace,
    // If the transfer corrects a wrong one, these rules judge the account without that one.
    onceReplaced(repaysWhatIsOwed),
    onceReplaced(fitsDeposits),
  ],
  decide: ({ id, now, data }, state, known) => {
    const entered = omit(data, ['from', 'to', 'fromBankAccount', 'toBankAccount']);
    const { book: partyId = associationBook } = entered;
    const item = toItem(data);
    // Deposits that are given up lower the savings of the last order round that added any.
    const round = losingRoundField(state, item, data.datedAt ?? now);
    const names = bankNamesField(known, item, findItem(state, data.replaces));
    const whose = { party: { kind: 'BOOK' as const, id: partyId }, partyId };
    return accept({
      type: 'ItemEntered',
      data: { ...entered, ...whose, itemId: newItemId(id), ...item, ...round, ...names },
    });
  },
});
