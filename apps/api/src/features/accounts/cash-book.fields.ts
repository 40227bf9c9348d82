// The API’s queries for the cash book, and for debts by their age.
import { ArgsType } from '@nestjs/graphql';
import { ifSet, type Instant } from '@jointly/kernel';
import {
  accounts,
  agedDebts,
  agedDebtShape,
  cashBookLineShape,
  moneyAccountSchema,
  type MoneyAccount,
} from '@jointly/read-models';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { connectionType } from '../../core/graphql/types/connection';
import { DateTime } from '../../core/graphql/types/scalars';
import { badInput } from '../../core/http/fault';
import { PageArgs } from '../../core/fields/general.args';
import { defineField } from '../../core/fields/define-field';
import { connectionOf, pageRequest } from '../../core/lists/paging';
import { pageAmong } from '../../core/lists/sorting';
import { BookArg, toStoredBook, inBook } from './book.args';
import { requireBookkeeper } from './book-rights';

@ArgsType()
class BookPageArgs extends PageArgs {
  @BookArg()
  book?: string | null;
}

@ArgsType()
class CashBookArgs extends BookPageArgs {
  @OptionalArg(moneyAccountSchema, 'Only this account. Absent for all three.')
  account?: MoneyAccount | null;

  @OptionalArg(DateTime, 'Only lines with this accounting date or a later one. Balances include earlier ones.')
  periodStartsAt?: Instant | null;

  @OptionalArg(DateTime, 'Only lines with an earlier accounting date.')
  periodEndsAt?: Instant | null;
}

export const cashBook = defineField('Query', 'cashBook', {
  description:
    'Each movement of money in the bank, in cash and on a phone, the earliest first. `trialBalance` with `periodEndsAt` has the opening and closing balances.',
  type: connectionType(cashBookLineShape),
  args: CashBookArgs,
  cost: 200,
  waitsFor: [accounts],
  async answer(viewer, args, models) {
    await requireBookkeeper(viewer, args.book);
    const request = { ...inBook(args), ...ifSet({ account: args.account }) };
    return connectionOf(await models.accounts.cashBook(pageRequest(args), request));
  },
});

const mostAged = 20_000;

export const debtsByAge = defineField('Query', 'debtsByAge', {
  description:
    'Who owes how much now, and for how long it is overdue. The party with the oldest open item comes first.',
  type: connectionType(agedDebtShape),
  args: BookPageArgs,
  cost: 500,
  waitsFor: [accounts],
  async answer(viewer, args, models) {
    await requireBookkeeper(viewer, args.book);
    const only = { book: toStoredBook(args.book), open: true, inFavourOf: 'ASSOCIATION' } as const;
    const { entries, hasNextPage } = await models.accounts.items({ first: mostAged }, only);
    if (hasNextPage) throw badInput(`More than ${mostAged} bills are open. Use accountItems.`);
    const all = agedDebts(entries, models.clock.now());
    return connectionOf({ ...pageAmong(all, args), total: all.length });
  },
});
