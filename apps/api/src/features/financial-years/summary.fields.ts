// Where a book stands: the summary on the home page, and the debts by age. Both agree with the annual statement.
// An open item is a bill, credit or payment that is not settled yet. A party is whoever has an account in the book.
import { Type } from '@sinclair/typebox';
import {
  associationBook,
  groupOfAccount,
  idSchema,
  instantSchema,
  momentBefore,
  type AccountGroup,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { described, earliest, idsOf, money, moneySchema, type Instant } from '@jointly/kernel';
import {
  wholeList,
  agedDebts,
  agedDebtShape,
  defineDocument,
  itemSideSchema,
  type ItemDocument,
} from '@jointly/read-models';
import { mapValues, sum, sumBy } from 'es-toolkit';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { defineField } from '../../core/fields/define-field';
import { PageArgs } from '../../core/fields/general.args';
import { connectionType } from '../../core/graphql/types/connection';
import { DateTime } from '../../core/graphql/types/scalars';
import { badInput } from '../../core/http/fault';
import { pageToConnection } from '../../core/lists/paging';
import { pageAmong } from '../../core/lists/sorting';
import { BookArg, BookArgs, toStoredBook } from '../accounts/book.args';
import { refundable } from '../accounts/refundable';
import { openBook, requireBook, waitsFor, type Book } from './book-years';

const summaryShape = defineDocument(
  'BookSummary',
  'Where a book stands. The annual statement has `receivables` and `settledNextYear` as owed by parties, and `payables`, `paidInAdvance` and `paidForNextYear` together as owed to them.',
  {
    money: described(moneySchema, 'The money in the bank, in cash and in mobile accounts.'),
    toReceive: described(moneySchema, '`receivables`, and the tax that the tax office has to refund.'),
    toPay: described(moneySchema, '`payables`, and the tax that is owed.'),
    receivables: described(moneySchema, 'The open bills of this year and earlier ones. No credit is deducted.'),
    notYetDue: described(moneySchema, 'The open bills that count in a later year, such as next year’s dues.'),
    settledNextYear: described(moneySchema, 'Bills of this year that a credit for a later year has settled.'),
    payables: described(
      moneySchema,
      'What has to be paid: invoices, refunds and members’ shares. Loans and tax are apart.',
    ),
    paidInAdvance: described(moneySchema, 'Deposits, and what members paid for bills that are still to come.'),
    paidForNextYear: described(moneySchema, 'What was paid already for bills that count in a later year.'),
    loans: described(moneySchema, 'What the book has borrowed and not paid back.'),
    taxOwed: described(moneySchema, 'What is owed to the tax office. Below zero if it owes a refund.'),
    reserves: described(moneySchema, 'The money that is set aside in reserves.'),
    advances: described(Type.Array(idSchema), 'The ids of the items that `paidInAdvance` adds up.'),
    yearEndsAt: described(instantSchema, 'The first moment after the present financial year.'),
  },
);

const maxOpenItems = 20_000;

/** The open payments that are kept for a joint action or for a member's next bill, and so are not to be paid back. */
async function findAdvances({ id }: Book, models: ReadModels): Promise<ItemDocument[]> {
  const filter = { book: toStoredBook(id), open: true, kinds: ['PAYMENT_IN', 'DEPOSIT'] } as const;
  const { entries } = await models.accounts.items(wholeList, filter);
  const isConsortiumsBook = id !== associationBook;
  if (isConsortiumsBook) return entries.filter(({ isReserved }) => isReserved);
  // In the association's book, a member's payment is also kept for the next bill, unless it is to be refunded.
  const refunds = new Set(await refundable(entries, models));
  const isKeptForNextBill = (item: ItemDocument) => item.partyId.startsWith('enterprise_') && !refunds.has(item);
  return entries.filter((item) => item.isReserved || isKeptForNextBill(item));
}

const addTax = ({ receivables, payables, taxOwed }: Record<'receivables' | 'payables' | 'taxOwed', number>) => ({
  toReceive: receivables + Math.max(0, -taxOwed),
  toPay: payables + Math.max(0, taxOwed),
});

/** @throws Fault FORBIDDEN */
export const bookSummary = defineField('Query', 'bookSummary', {
  description: 'The money of a book, and what it is owed and owes now. Null while the book is empty.',
  type: summaryShape,
  args: BookArgs,
  cost: 300,
  waitsFor,
  async answer(viewer, args, models) {
    const book = await requireBook(viewer, args, models);
    const yearEndsAt = book.yearAt(book.now).endsAt;
    // The cut selects all entries that are dated before the end of the present year.
    const cut = { until: yearEndsAt, sequence: null };
    const balances = [...(await book.queries.posted(cut))];
    if (balances.length === 0 && !book.firstDate) return null;
    const openSums = await book.queries.sumOpenItems(yearEndsAt);
    const advances = await findAdvances(book, models);
    const sumGroups = (...groups: AccountGroup[]) =>
      sumBy(balances, ([account, minor]) => (groups.includes(groupOfAccount(account)) ? minor : 0));
    // `side` is the side that is owed the money. `isLater` marks the items that count in a later year.
    const findOpenSum = (side: string, { inLaterYear = false } = {}) =>
      openSums.find((row) => row.side === side && row.isLater === (inLaterYear ? 1 : 0))?.minor ?? 0;
    const receivables = findOpenSum('ASSOCIATION');
    const owedToParties = findOpenSum('PARTY');
    // This is what the annual statement shows as owed by parties.
    const debtsByAccount = await book.queries.debtsApart(cut);
    const debtsInStatement = sum([...debtsByAccount.values()]);
    // The parties' net balance is their debts less their credits, so the debts less that balance are all credits.
    const netBalanceOfParties = sumGroups('MEMBERS', 'SUPPLIERS', 'OTHER_PARTIES');
    const creditsInStatement = debtsInStatement - netBalanceOfParties;
    const paidInAdvance = sumBy(advances, ({ open }) => open.minor);
    const figures = {
      money: sumGroups('BANK', 'CASH', 'MOBILE'),
      receivables,
      notYetDue: findOpenSum('ASSOCIATION', { inLaterYear: true }),
      settledNextYear: debtsInStatement - receivables,
      payables: owedToParties - paidInAdvance,
      paidInAdvance,
      // The credits that are not open any more have paid bills of a later year.
      paidForNextYear: creditsInStatement - owedToParties,
      // Loans, tax and reserves are credit balances, which the ledger has below zero.
      loans: -sumGroups('LOANS'),
      taxOwed: -sumGroups('TAX'),
      reserves: -sumGroups('RESERVES'),
    };
    const amounts = mapValues({ ...figures, ...addTax(figures) }, (minor) => money(minor, book.currency));
    return { ...amounts, advances: idsOf(advances), yearEndsAt };
  },
});

class DebtsArgs extends PageArgs {
  @BookArg()
  book?: string | null;

  @OptionalArg(
    DateTime,
    'The debts by the entries with an earlier accounting date, as in the annual statement. A time to come includes all that is charged for its financial year. Absent for all that is open now, also for later years.',
  )
  periodEndsAt?: Instant | null;

  @OptionalArg(itemSideSchema, 'PARTY for what the book owes. Absent for what it is owed.')
  inFavourOf?: ItemDocument['inFavourOf'] | null;
}

async function findOpenItems(
  { now, yearAt, queries }: Book,
  { book, periodEndsAt }: DebtsArgs,
  { accounts }: ReadModels,
) {
  // One item more shows whether there are too many.
  const limit = maxOpenItems + 1;
  if (!periodEndsAt) return (await accounts.items({ first: limit }, { book: toStoredBook(book), open: true })).entries;
  // A time in the future stands for the end of its financial year.
  const until = periodEndsAt > now ? yearAt(momentBefore(periodEndsAt)).endsAt : periodEndsAt;
  return queries.openBefore(until, limit);
}

/** @throws Fault FORBIDDEN, BAD_USER_INPUT */
export const debtsByAge = defineField('Query', 'debtsByAge', {
  description:
    'Who owes how much on any day, and for how long it is overdue. The party with the oldest open item comes first.',
  type: connectionType(agedDebtShape),
  args: DebtsArgs,
  cost: 500,
  waitsFor,
  async answer(viewer, requestedArgs, models) {
    const { permitted: args, book } = await openBook(viewer, requestedArgs, models);
    const openItems = await findOpenItems(book, args, models);
    if (openItems.length > maxOpenItems) throw badInput(`More than ${maxOpenItems} items are open. Use accountItems.`);
    const sideThatIsOwed = args.inFavourOf ?? 'ASSOCIATION';
    const debts = openItems.filter(({ inFavourOf }) => inFavourOf === sideThatIsOwed);
    const agesAsOf = args.periodEndsAt ? earliest(momentBefore(args.periodEndsAt), book.now) : book.now;
    const debtsByParty = agedDebts(debts, await models.accounts.dueClock(agesAsOf));
    return pageToConnection({ ...pageAmong(debtsByParty, args), total: debtsByParty.length });
  },
});
