// The list of account items, with its orders and filters.
import { ID } from '@nestjs/graphql';
import { ifSet, type Instant } from '@jointly/kernel';
import {
  accounts,
  itemKindSchema,
  itemShape,
  itemSideSchema,
  itemStatusSchema,
  wholeList,
  reversed,
  type ItemDocument,
  type ItemFilter,
} from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { pick, uniq } from 'es-toolkit';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { connectionType, type Connection } from '../../core/graphql/types/connection';
import { enumType } from '../../core/graphql/types/enums';
import { DateTime } from '../../core/graphql/types/scalars';
import { SortedPageArgs, type PageArgs } from '../../core/fields/general.args';
import { defineField } from '../../core/fields/define-field';
import { pageToConnection, pageRequest, readCursor } from '../../core/lists/paging';
import { loadSortingLanguage, pageAmong, sortedPage, readToSort, type Order } from '../../core/lists/sorting';
import { toStoredBook } from './book.args';
import { withinPermit } from './book-rights';
import { findCutOff } from './audited-items';
import { showItems, type Item } from './item.queries';
import { badInput } from '../../core/http/fault';
import { openItems } from './open-items.fields';
import type { Viewer } from '../../core/rights/viewer';

const itemOrders = {
  RECORDED: 'By when they were first recorded.',
  DATE: 'By accounting date.',
  DUE: 'By due date.',
  AMOUNT: 'By amount.',
  OPEN: 'By the amount that is still open.',
  PARTY: 'By the name of the member or the supplier.',
};

const ItemOrder = enumType('AccountItemOrder', 'An order of account items.', itemOrders);

class ItemsArgs extends SortedPageArgs {
  @OptionalArg(ID, 'Only those of this enterprise or supplier.')
  partyId?: string | null;

  @OptionalArg(ID, 'Only those in these books, by the id of a registered consortium, or "association" for its own.')
  book?: string | null;

  @OptionalArg(Boolean, 'True for items with an open amount only, false for settled items only.')
  open?: boolean | null;

  @OptionalArg(Boolean, 'True for overdue items only.')
  overdue?: boolean | null;

  @OptionalArg(itemStatusSchema, 'Only those with this status, such as what waits for a second person.')
  status?: ItemDocument['status'] | null;

  @OptionalArg(itemSideSchema, 'Only those to which this side is entitled.')
  inFavourOf?: ItemDocument['inFavourOf'] | null;

  @OptionalArg([itemKindSchema], 'Only those of these kinds.')
  kinds?: ItemDocument['kind'][] | null;

  @OptionalArg(ID, 'Only those for this joint action.')
  actionId?: string | null;

  @OptionalArg(DateTime, 'Only those with an accounting date from then on.')
  periodStartsAt?: Instant | null;

  @OptionalArg(DateTime, 'Only those with an accounting date before then.')
  periodEndsAt?: Instant | null;

  @OptionalArg(
    DateTime,
    'The items of one book that were open at that time, as they were then. Give no other filter than `book`.',
  )
  asOf?: Instant | null;

  @OptionalArg(DateTime, 'The same by the entries with an earlier accounting date, whenever they were recorded.')
  openAt?: Instant | null;

  @OptionalArg(ItemOrder, 'The order. Absent for the earliest recorded first.')
  orderBy?: keyof typeof itemOrders | null;
}

/** Items that are owed, paid or waiting for a second person. @throws Fault FORBIDDEN, NOT_FOUND */
export const accountItems = defineField('Query', 'accountItems', {
  description: 'The account items: debts, payments, write-offs and reversals, the earliest first.',
  type: connectionType(itemShape),
  args: ItemsArgs,
  waitsFor: [accounts],
  async answer(viewer, requestedArgs, models): Promise<Connection<Item>> {
    const message = 'Only people who keep the books can see all accounts. Name an enterprise that you act for.';
    const args = await withinPermit(viewer, requestedArgs, message);
    const { orderBy, descending, partyId } = args;
    const asksForPast = args.asOf ?? args.openAt;
    const pastItems = asksForPast
      ? await loadPastItems(viewer, requestedArgs, models)
      : await loadByPastStanding(viewer, args, models);
    const read = async (page: PageArgs) => {
      if (pastItems) return pageAmong(pastItems, page);
      const items = await models.accounts.items(pageRequest(page), await toFilter(args, models));
      return { ...items, entries: await showItems(viewer, items.entries, models) };
    };

    if (!orderBy) return pageToConnection(await read(args));
    // The read model has the items in the order of recording. That order also serves for PARTY if all items belong to
    // one party.
    const sortsOnePartyByName = orderBy === 'PARTY' && Boolean(partyId);
    if (orderBy === 'RECORDED' || sortsOnePartyByName)
      return pageToConnection(await read(descending ? reversed(args) : args));
    if (orderBy === 'DATE' && !pastItems) return pageByDate(viewer, args, models);
    const items = await readToSort(read);
    const order = orderBy === 'PARTY' ? await byPartyName(models) : { keyOf: sortKeys[orderBy] };
    return sortedPage<Item>(items, order, args);
  },
});

/** Loads the items that were open at an earlier time, as they were then. @throws Fault FORBIDDEN, BAD_USER_INPUT */
async function loadPastItems(
  viewer: Viewer,
  { book = null, asOf = null, openAt = null, ...filters }: ItemsArgs,
  models: ReadModels,
) {
  const hasFilters = Object.keys(await toFilter(filters, models)).length > 0;
  if ((asOf && openAt) || hasFilters) throw badInput('Give either asOf or openAt, and no other filter than book.');
  return openItems.answer(viewer, { book, asOf, periodEndsAt: openAt }, models);
}

/** For an auditor, `open` and `overdue` mean the end of the period. Undefined if the database can apply the filters. */
async function loadByPastStanding(viewer: Viewer, { open = null, overdue, ...args }: ItemsArgs, models: ReadModels) {
  const filtersByStanding = open !== null || overdue;
  if (!filtersByStanding || !(await findCutOff(viewer, args))) return undefined;
  const { entries } = await models.accounts.items(wholeList, await toFilter(args, models));
  return (await showItems(viewer, entries, models))
    .filter((item) => open === null || (open ? item.open.minor > 0 : item.open.minor === 0))
    .filter(({ standing }) => !overdue || standing === 'OVERDUE');
}

/**
 * Returns a page by accounting date. The database sorts it, since a book has too many payments to sort in memory. One
 * more item than the page holds is read, to learn whether another page follows.
 */
async function pageByDate(viewer: Viewer, args: ItemsArgs, models: ReadModels): Promise<Connection<Item>> {
  // A descending list that is read from its end is in ascending order again.
  const readsLatestFirst = Boolean(args.descending) !== Boolean(args.backward);
  const page = { first: args.first + 1, backward: readsLatestFirst };
  // A cursor is `[since, date]`, and the read model takes `[date, since]`.
  const after = args.after ? readCursor(args.after).toReversed() : undefined;
  const { items, total } = await models.accounts.itemsByDate(page, await toFilter(args, models), after);
  const shownItems = await showItems(viewer, items, models);
  return { ...sortedPage(shownItems, { keyOf: sortKeys.DATE }, args), totalCount: total };
}

const toFilter = async (args: ItemsArgs, models: ReadModels): Promise<ItemFilter> => ({
  ...ifSet(pick(args, ['open', 'status', 'inFavourOf', 'actionId'])),
  ...ifSet({ party: args.partyId, datedFrom: args.periodStartsAt, datedUntil: args.periodEndsAt }),
  ...(args.book && { book: toStoredBook(args.book) }),
  ...(args.overdue && { overdueAt: await models.accounts.dueClock(models.clock.now()) }),
  ...(args.kinds?.length && { kinds: uniq(args.kinds) }),
});

const sortKeys = {
  DATE: ({ datedAt }: Item) => datedAt,
  DUE: ({ dueAt }: Item) => dueAt,
  AMOUNT: ({ amount }: Item) => amount.minor,
  OPEN: ({ open }: Item) => open.minor,
};

async function byPartyName(models: ReadModels): Promise<Order<Item>> {
  const lists = [await models.directory.enterprises(wholeList), await models.directory.suppliers(wholeList)];
  const names = new Map<unknown, string | null>();
  for (const { entries } of lists) for (const { id, name } of entries) names.set(id, models.name(name));
  return {
    keyOf: ({ partyId }) => partyId,
    nameOf: (id) => names.get(id),
    language: await loadSortingLanguage(models),
  };
}
