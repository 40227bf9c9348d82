// The list of account items, with its orders and filters, and what a member owes.
import { associationBook } from '@jointly/domain';
import { money, type Instant } from '@jointly/kernel';
import { accounts, directory, type ItemDocument, type ItemFilter } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import type { Connection } from '../../core/graphql/connection.graphql';
import { Fault, notFound } from '../../core/http/fault';
import type { SortedPageArgs } from '../../core/queries/arguments.graphql';
import { connectionOf, pageRequest } from '../../core/queries/paging';
import { defineQuery } from '../../core/queries/queries';
import { languageOf, maxSorted, sortedPage, tooLongToSort, type Order } from '../../core/queries/sorting';
import type { Viewer } from '../../core/queries/viewer';
import { atBook, itemAt, type Item } from './account.queries';

export const itemOrders = {
  RECORDED: 'By when they were first recorded.',
  DATE: 'By accounting date.',
  DUE: 'By due date.',
  AMOUNT: 'By amount.',
  OPEN: 'By the amount that is still open.',
  PARTY: 'By the name of the member or the supplier.',
};

export interface ItemsAsked extends SortedPageArgs {
  readonly partyId?: string | null;
  readonly book?: string | null;
  readonly open?: boolean | null;
  readonly overdue?: boolean | null;
  readonly status?: ItemDocument['status'] | null;
  readonly inFavourOf?: ItemDocument['inFavourOf'] | null;
  readonly kinds?: readonly ItemDocument['kind'][] | null;
  readonly actionId?: string | null;
  readonly periodStartsAt?: Instant | null;
  readonly periodEndsAt?: Instant | null;
  readonly orderBy?: keyof typeof itemOrders | null;
}

/** Items that are owed, paid or waiting for a second person. @throws Fault FORBIDDEN, NOT_FOUND */
export const accountItems = defineQuery({
  waitsFor: [accounts.name],
  answer: async (viewer, args: ItemsAsked, models): Promise<Connection<Item>> => {
    await checkRight(viewer, args);
    const now = models.clock.now();
    const read = (page: Parameters<typeof pageRequest>[0]) =>
      models.accounts.items(pageRequest(page), filterOf(args, now));
    const { orderBy, descending, backward, partyId } = args;
    if (!orderBy) return connectionOf(await read(args), itemAt(now));
    if (orderBy === 'RECORDED' || (orderBy === 'PARTY' && partyId))
      return connectionOf(await read({ ...args, backward: !backward !== !descending }), itemAt(now));
    const { entries, hasNextPage } = await read({ first: maxSorted });
    if (hasNextPage) throw tooLongToSort();
    const order = orderBy === 'PARTY' ? await byParty(models) : { keyOf: keys[orderBy] };
    return sortedPage<Item>(entries.map(itemAt(now)), order, args);
  },
});

async function checkRight(viewer: Viewer, { partyId, book }: ItemsAsked): Promise<void> {
  const viewerInBook = await atBook(viewer, book);
  if (!partyId && !viewerInBook.seesMembers)
    throw new Fault(
      'FORBIDDEN',
      'Only people who keep the books can see all accounts. Name an enterprise that you act for.',
    );
  if (partyId && !(await viewerInBook.sees(partyId))) throw notFound('account');
}

const filterOf = (args: ItemsAsked, now: Instant): ItemFilter => ({
  ...(args.partyId && { party: args.partyId }),
  // In this read model, null is the association's own book.
  ...(args.book && { book: args.book === associationBook ? null : args.book }),
  ...(typeof args.open === 'boolean' && { open: args.open }),
  ...(args.overdue && { overdueAt: now }),
  ...(args.status && { status: args.status }),
  ...(args.inFavourOf && { inFavourOf: args.inFavourOf }),
  ...(args.kinds?.length && { kinds: [...new Set(args.kinds)] }),
  ...(args.actionId && { actionId: args.actionId }),
  ...(args.periodStartsAt && { datedFrom: args.periodStartsAt }),
  ...(args.periodEndsAt && { datedUntil: args.periodEndsAt }),
});

const keys = {
  DATE: ({ datedAt }: ItemDocument) => datedAt,
  DUE: ({ dueAt }: ItemDocument) => dueAt,
  AMOUNT: ({ amount }: ItemDocument) => amount.minor,
  OPEN: ({ open }: ItemDocument) => open.minor,
};

async function byParty(models: ReadModels): Promise<Order<ItemDocument>> {
  const all = { first: 100_000 };
  const lists = [await models.directory.enterprises(all), await models.directory.suppliers(all)];
  const names = new Map<unknown, string | null>();
  for (const { entries } of lists) for (const { id, name } of entries) names.set(id, models.name(name));
  const language = await languageOf(models);
  return { keyOf: ({ partyId }) => partyId, nameOf: (id) => names.get(id), language };
}

/** What an enterprise owes to the association's own book. Null for viewers who may not see its account. */
export const owedBy = defineQuery({
  waitsFor: [accounts.name, directory.name],
  answer: async (viewer, { id }: { readonly id: string }, models) => {
    if (!(await viewer.sees(id))) return null;
    const [{ open = 0, overdue = 0 } = {}] = await models.accounts.owed(models.clock.now(), id);
    const { currency } = (await models.directory.association())!;
    return { open: money(open, currency), overdue: money(overdue, currency) };
  },
});
