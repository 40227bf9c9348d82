// The API’s queries for the cash book, and for debts by their age.
import { ArgsType, Field } from '@nestjs/graphql';
import type { Instant } from '@jointly/kernel';
import {
  accounts,
  agedDebts,
  agedDebtShape,
  cashBookLineShape,
  moneyAccountSchema,
  type MoneyAccount,
} from '@jointly/read-models';
import { connectionType } from '../../core/graphql/connection.graphql';
import { DateTimeField, enumOf, IdField } from '../../core/graphql/fields';
import { objectType } from '../../core/graphql/output';
import { Fault } from '../../core/http/fault';
import { PageArgs } from '../../core/queries/arguments.graphql';
import { queryField } from '../../core/queries/fields';
import { connectionOf, pageAmong, pageRequest } from '../../core/queries/paging';
import { defineQuery } from '../../core/queries/queries';
import { atBook, forbiddenBooks, inBook } from './account.queries';

@ArgsType()
class BookPageArgs extends PageArgs {
  @IdField('The book, by the id of a registered consortium. Absent for the association’s own.', { optional: true })
  book?: string | null;
}

@ArgsType()
class CashBookArgs extends BookPageArgs {
  @Field(() => enumOf(moneyAccountSchema), { nullable: true, description: 'Only this account. Absent for all three.' })
  account?: MoneyAccount | null;

  @DateTimeField('Only lines with this accounting date or a later one. Balances include earlier ones.', {
    optional: true,
  })
  periodStartsAt?: Instant | null;

  @DateTimeField('Only lines with an earlier accounting date.', { optional: true })
  periodEndsAt?: Instant | null;
}

const cashBook = defineQuery({
  waitsFor: [accounts.name],
  answer: async (viewer, args: CashBookArgs, models) => {
    if (!(await atBook(viewer, args.book)).seesMembers) throw forbiddenBooks();
    const request = { ...inBook(args), ...(args.account && { account: args.account }) };
    return connectionOf(await models.accounts.cashBook(pageRequest(args), request));
  },
});

const mostAged = 20_000;

const debtsByAge = defineQuery({
  waitsFor: [accounts.name],
  answer: async (viewer, args: BookPageArgs, models) => {
    if (!(await atBook(viewer, args.book)).seesMembers) throw forbiddenBooks();
    const only = { book: inBook(args).book ?? null, open: true, inFavourOf: 'ASSOCIATION' } as const;
    const { entries, hasNextPage } = await models.accounts.items({ first: mostAged }, only);
    if (hasNextPage) throw new Fault('BAD_USER_INPUT', `More than ${mostAged} bills are open. Use accountItems.`);
    const all = agedDebts(entries, models.clock.now());
    return connectionOf({ ...pageAmong(all, args), total: all.length });
  },
});

export const cashBookResolvers = [
  queryField('cashBook', cashBook, {
    type: connectionType(objectType(cashBookLineShape), 'CashBookLine'),
    args: CashBookArgs,
    cost: 200,
    description:
      'Each movement of money in the bank, in cash and on a phone, the earliest first. `trialBalance` with `periodEndsAt` has the opening and closing balances.',
  }),
  queryField('debtsByAge', debtsByAge, {
    type: connectionType(objectType(agedDebtShape), 'AgedDebt'),
    args: BookPageArgs,
    cost: 500,
    description:
      'Who owes how much now, and for how long it is overdue. The party with the oldest open item comes first.',
  }),
];
