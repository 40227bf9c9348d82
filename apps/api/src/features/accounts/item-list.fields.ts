// The list of account items, with its orders and filters, and what a member owes.
import { ArgsType, ID } from '@nestjs/graphql';
import { associationBook } from '@jointly/domain';
import { described, money, moneySchema, type Instant } from '@jointly/kernel';
import {
  accounts,
  defineDocument,
  directory,
  enterpriseShape,
  itemKindSchema,
  itemShape,
  itemSideSchema,
  itemStatusSchema,
  type ItemDocument,
  type ItemFilter,
} from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { connectionType, type Connection } from '../../core/graphql/types/connection';
import { enumType } from '../../core/graphql/types/enums';
import { DateTime } from '../../core/graphql/types/scalars';
import { Fault, notFound } from '../../core/http/fault';
import { SortedPageArgs } from '../../core/fields/general.args';
import { defineField } from '../../core/fields/define-field';
import { connectionOf, pageRequest } from '../../core/lists/paging';
import { languageOf, maxSorted, sortedPage, tooLongToSort, type Order } from '../../core/lists/sorting';
import type { Viewer } from '../../core/rights/viewer';
import { atBook, itemAt, type Item } from './account.fields';

const itemOrders = {
  RECORDED: 'By when they were first recorded.',
  DATE: 'By accounting date.',
  DUE: 'By due date.',
  AMOUNT: 'By amount.',
  OPEN: 'By the amount that is still open.',
  PARTY: 'By the name of the member or the supplier.',
};

const ItemOrder = enumType('AccountItemOrder', 'An order of account items.', itemOrders);

@ArgsType()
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

  @OptionalArg(ItemOrder, 'The order. Absent for the earliest recorded first.')
  orderBy?: keyof typeof itemOrders | null;
}

/** Items that are owed, paid or waiting for a second person. @throws Fault FORBIDDEN, NOT_FOUND */
export const accountItems = defineField('Query', 'accountItems', {
  description: 'The account items: debts, payments, write-offs and reversals, the earliest first.',
  type: connectionType(itemShape),
  args: ItemsArgs,
  waitsFor: [accounts],
  answer: async (viewer, args, models): Promise<Connection<Item>> => {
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

async function checkRight(viewer: Viewer, { partyId, book }: ItemsArgs): Promise<void> {
  const viewerInBook = await atBook(viewer, book);
  if (!partyId && !viewerInBook.seesMembers)
    throw new Fault(
      'FORBIDDEN',
      'Only people who keep the books can see all accounts. Name an enterprise that you act for.',
    );
  if (partyId && !(await viewerInBook.sees(partyId))) throw notFound('account');
}

const filterOf = (args: ItemsArgs, now: Instant): ItemFilter => ({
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

const owedShape = defineDocument('Owed', 'What a member owes to the association’s own book.', {
  open: described(moneySchema, 'The open amounts of all its bills. Its credit is not deducted.'),
  overdue: described(moneySchema, 'The part that is overdue and not disputed.'),
});

/** What an enterprise owes to the association's own book. Null for viewers who may not see its account. */
export const owedBy = defineField(enterpriseShape, 'owed', {
  description: 'What it owes now. Only for coordinators, treasurers and its delegates.',
  type: owedShape,
  nullable: true,
  waitsFor: [accounts, directory],
  answer: async (viewer, { id }, models) => {
    if (!(await viewer.sees(id))) return null;
    const [{ open = 0, overdue = 0 } = {}] = await models.accounts.owed(models.clock.now(), id);
    const { currency } = (await models.directory.association())!;
    return { open: money(open, currency), overdue: money(overdue, currency) };
  },
});
