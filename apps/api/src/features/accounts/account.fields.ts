import { ArgsType, ID } from '@nestjs/graphql';
import { isPrepayment, associationBook, paymentReferenceOf } from '@jointly/domain';
import type { CommandId, Instant } from '@jointly/kernel';
import {
  accounts,
  balanceSheetOf,
  balanceSheetShape,
  directory,
  foreignOpenOf,
  itemShape,
  ledgerShape,
  resultShape,
  resultsOf,
  standingOf,
  statementLineShape,
  type BalanceSheet,
  type InBook,
  type ItemDocument,
  type ItemStanding,
  type LedgerDocument,
  type StatementLine,
} from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { Arg, OptionalArg } from '../../core/fields/arg-decorators';
import { filterAsync } from '../../core/queries/filter-async';
import { connectionType, type Connection } from '../../core/graphql/types/connection';
import { DateTime } from '../../core/graphql/types/scalars';
import { Fault, notFound } from '../../core/http/fault';
import { PageArgs } from '../../core/fields/general.args';
import { defineField } from '../../core/fields/define-field';
import { connectionOf, pageRequest } from '../../core/lists/paging';
import { defineQuery } from '../../core/queries/query';
import type { Viewer } from '../../core/rights/viewer';

export interface Item extends ItemDocument {
  /** Whether its amount is due, overdue or settled. Its `status` says whether the item counts yet. */
  readonly standing: ItemStanding;
  readonly paymentReference: string | null;
  readonly isPrepayment: boolean;
}

/** Each query waits until these read models include what the client wrote before. */
const waitsFor = [accounts];

/** The book and the period. Arguments that are null or left out are not applied. */
export interface BookPeriod {
  readonly book?: string | null;
  readonly start?: Instant | null;
  readonly end?: Instant | null;
  /** The end of the period for queries that show a state, such as the balance sheet. They have no `start` and `end`. */
  readonly asOf?: Instant | null;
  /** The period of accounting dates. The fields above are about the time of recording. */
  readonly periodStartsAt?: Instant | null;
  readonly periodEndsAt?: Instant | null;
}

/** The viewer with the rights that they have in this book. */
export const atBook = (viewer: Viewer, book: string | null = null): Promise<Viewer> =>
  viewer.withRightsIn(book ?? associationBook);

export const forbiddenBooks = (): Fault => new Fault('FORBIDDEN', 'Only people who keep the books can see this.');

/** The arguments as the read model takes them. It finds the association's own book if none is named. */
export const inBook = ({
  book,
  start: from,
  end,
  asOf: until = end,
  periodStartsAt,
  periodEndsAt,
}: BookPeriod): InBook => ({
  ...(book && book !== associationBook && { book }),
  ...(from && { from }),
  ...(until && { until }),
  ...(periodStartsAt && { datedFrom: periodStartsAt }),
  ...(periodEndsAt && { datedUntil: periodEndsAt }),
});

const periodEndsAt = 'Only entries with an earlier accounting date, whenever they were recorded.';

const periodStartsAt = 'Only entries with this accounting date or a later one, whenever they were recorded.';

const theBook = 'The book, by the id of a registered consortium. Absent for the association’s own.';

@ArgsType()
class StatementArgs extends PageArgs {
  @Arg(ID, 'The member enterprise or the supplier.')
  partyId!: string;

  @OptionalArg(ID, theBook)
  book?: string | null;

  @OptionalArg(DateTime, 'Only lines recorded from then on. The balance includes earlier ones.')
  start?: Instant | null;

  @OptionalArg(DateTime, 'Only lines recorded before then.')
  end?: Instant | null;

  @OptionalArg(DateTime, `${periodStartsAt} The balance includes earlier ones.`)
  periodStartsAt?: Instant | null;

  @OptionalArg(DateTime, periodEndsAt)
  periodEndsAt?: Instant | null;

  @OptionalArg(
    Boolean,
    'True for lines and balances in the order of accounting dates, which `periodStartsAt` and `periodEndsAt` imply. Otherwise they are in the order of recording.',
  )
  byDate?: boolean | null;

  @OptionalArg(Boolean, 'True to begin with the latest line. Otherwise the earliest line comes first.')
  latestFirst?: boolean | null;
}

/** An account line by line, for the member itself and for people who keep the accounts. @throws Fault NOT_FOUND */
export const memberStatement = defineField('Query', 'memberStatement', {
  description: 'An account line by line, each with the balance after it.',
  type: connectionType(statementLineShape),
  args: StatementArgs,
  waitsFor,
  answer: async (viewer, args, models): Promise<Connection<StatementLine>> => {
    if (!(await (await atBook(viewer, args.book)).sees(args.partyId))) throw notFound('account');
    const request = { ...inBook(args), latestFirst: args.latestFirst === true, byDate: args.byDate === true };
    return connectionOf(await models.accounts.statement(args.partyId, pageRequest(args), request));
  },
});

/** An item as it is shown at a point in time. */
export const itemAt =
  (now: Instant) =>
  (item: ItemDocument): Item => ({
    ...item,
    ...foreignOpenOf(item),
    standing: standingOf(item, now),
    paymentReference: item.inFavourOf === 'ASSOCIATION' ? paymentReferenceOf(item.id) : null,
    isPrepayment: isPrepayment(item.id),
  });

/** A query on the accounts of a book, for people who keep them. @throws Fault FORBIDDEN */
const booksQuery = <Args extends BookPeriod, Answer>(answer: (accounts: LedgerDocument[]) => Answer) =>
  defineQuery({
    waitsFor,
    answer: async (viewer, args: Args, models): Promise<Answer> => {
      if (!(await atBook(viewer, args.book)).seesMembers) throw forbiddenBooks();
      return answer(await models.accounts.balances(inBook(args)));
    },
  });

@ArgsType()
class BookArgs {
  @OptionalArg(ID, theBook)
  book?: string | null;

  @OptionalArg(DateTime, 'The state at that time, regardless of later entries. Absent for now.')
  asOf?: Instant | null;

  @OptionalArg(DateTime, periodEndsAt)
  periodEndsAt?: Instant | null;
}

/** The balances of all accounts, which add up to zero. */
export const trialBalance = defineField('Query', 'trialBalance', {
  description: 'The balance of every account of a book, at any date. Together they add up to zero.',
  type: [ledgerShape],
  args: BookArgs,
  ...booksQuery((accounts) => accounts),
});

/** Null while the books are empty. */
export const balanceSheet = defineField('Query', 'balanceSheet', {
  description: 'The balance sheet of a book, at any date. Null while the book is empty.',
  type: balanceSheetShape,
  args: BookArgs,
  ...booksQuery((accounts): BalanceSheet | null =>
    accounts[0] ? balanceSheetOf(accounts, accounts[0].balance.currency) : null,
  ),
});

@ArgsType()
class BookPeriodArgs {
  @OptionalArg(ID, theBook)
  book?: string | null;

  @OptionalArg(DateTime, 'Only entries recorded from then on.')
  start?: Instant | null;

  @OptionalArg(DateTime, 'Only entries recorded before then.')
  end?: Instant | null;

  @OptionalArg(DateTime, periodStartsAt)
  periodStartsAt?: Instant | null;

  @OptionalArg(DateTime, periodEndsAt)
  periodEndsAt?: Instant | null;
}

export const incomeAndCosts = defineField('Query', 'incomeAndCosts', {
  description: 'What each joint action, and the book itself, earned and cost in a period.',
  type: [resultShape],
  args: BookPeriodArgs,
  ...booksQuery(resultsOf),
});

const maxOpenItems = 500;

@ArgsType()
class OpenItemsArgs {
  @OptionalArg(ID, theBook)
  book?: string | null;

  @OptionalArg(DateTime, 'The state at that time. Absent for now.')
  asOf?: Instant | null;

  @OptionalArg(DateTime, `${periodEndsAt} It can’t be combined with \`asOf\`.`)
  periodEndsAt?: Instant | null;
}

/** The items that were open at a time, for people who keep the accounts. @throws Fault FORBIDDEN */
export const openItems = defineField('Query', 'openItems', {
  description: 'The open items at any date, the earliest due date first, 500 at most.',
  type: [itemShape],
  args: OpenItemsArgs,
  waitsFor,
  answer: async (viewer, { asOf, periodEndsAt, ...args }, models): Promise<Item[]> => {
    if (!(await atBook(viewer, args.book)).seesMembers) throw forbiddenBooks();
    if (asOf && periodEndsAt) throw new Fault('BAD_USER_INPUT', 'Give either asOf or periodEndsAt, not both.');
    const at = periodEndsAt ?? asOf ?? models.clock.now();
    const query = periodEndsAt ? 'openItemsByDate' : 'openItems';
    return (await models.accounts[query](at, maxOpenItems, inBook(args).book)).map(itemAt(at));
  },
});

/** The items with these ids that the viewer may see. */
export async function itemsShownTo(viewer: Viewer, ids: readonly string[], models: ReadModels): Promise<Item[]> {
  const found = await models.accounts.itemsById(ids);
  const visible = await filterAsync(found, async ({ partyId, bookId }) => (await atBook(viewer, bookId)).sees(partyId));
  return visible.map(itemAt(models.clock.now()));
}

/** Everything that a mutation changed on its account. A person who may change an account may see it. */
export const changedItems = defineQuery({
  waitsFor,
  answer: async (_viewer, { changedBy }: { readonly changedBy: CommandId }, models): Promise<Item[]> => {
    const { entries } = await models.accounts.items({ first: maxChangedItems }, { changedBy });
    return entries.map(itemAt(models.clock.now()));
  },
});

const maxChangedItems = 1000;
const maxItemsPerEnterprise = 100;

/** What the viewer's enterprises owe, the earliest due date first. */
export const myObligations = defineField('Query', 'myObligations', {
  description: 'What the viewer’s enterprises owe, the earliest due date first, 100 of each enterprise at most.',
  type: [itemShape],
  waitsFor: [accounts, directory],
  answer: async (viewer, _args, models): Promise<Item[]> => {
    const own = await viewer.ownEnterprises(models.directory);
    const pages = await Promise.all(
      own.map((party) => models.accounts.items({ first: maxItemsPerEnterprise }, { party, open: true })),
    );
    return pages
      .flatMap(({ entries }) => entries.filter(({ inFavourOf }) => inFavourOf === 'ASSOCIATION'))
      .map(itemAt(models.clock.now()))
      .sort(({ dueAt: a }, { dueAt: b }) => ((a ?? '') < (b ?? '') ? -1 : (a ?? '') > (b ?? '') ? 1 : 0));
  },
});
