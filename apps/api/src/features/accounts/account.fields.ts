// The accounts of a book: the statement of one party, and the balances of all.
import { ArgsType, ID, PickType } from '@nestjs/graphql';
import type { Instant } from '@jointly/kernel';
import {
  accounts,
  buildBalanceSheet,
  balanceSheetShape,
  ledgerShape,
  resultShape,
  sumResultsByAction,
  statementLineShape,
  type StatementLine,
} from '@jointly/read-models';
import { Arg, OptionalArg } from '../../core/fields/arg-decorators';
import { connectionType, type Connection } from '../../core/graphql/types/connection';
import { enumType } from '../../core/graphql/types/enums';
import { DateTime } from '../../core/graphql/types/scalars';
import { defineField } from '../../core/fields/define-field';
import { pageToConnection, pageRequest } from '../../core/lists/paging';
import { BookPageArgs, BookStateArgs, inBook } from './book.args';
import { requireBookkeeper, withinPermit } from './book-rights';

const StatementOrder = enumType('StatementOrder', 'An order of the lines of an account.', {
  RECORDED: 'By when they were recorded. With `periodStartsAt` or `periodEndsAt` they are by accounting date anyway.',
  DATE: 'By accounting date.',
});

class StatementArgs extends BookPageArgs {
  @Arg(ID, 'The member enterprise or the supplier.')
  partyId!: string;

  @OptionalArg(DateTime, 'Only entries recorded from then on.')
  start?: Instant | null;

  @OptionalArg(DateTime, 'Only entries recorded before then.')
  end?: Instant | null;

  @OptionalArg(
    StatementOrder,
    'The order of lines and balances. Absent for `DATE` within a period, or else `RECORDED`.',
  )
  orderBy?: keyof typeof StatementOrder | null;

  @OptionalArg(Boolean, 'True to begin with the latest line. Otherwise the earliest line comes first.')
  descending?: boolean | null;

  @OptionalArg(Boolean, 'True for the order of accounting dates.')
  byDate?: boolean | null;

  @OptionalArg(Boolean, 'True to begin with the latest line.')
  latestFirst?: boolean | null;

  @OptionalArg(
    Boolean,
    'True to list also payments and corrections that only changed what was written off. Their `amount` is zero.',
  )
  withRecoveries?: boolean | null;
}

/**
 * One party's account, for the party's delegates and for people who keep the accounts. `withinPermit` checks the
 * viewer's rights, and narrows the period to an auditor's permit.
 * @throws Fault NOT_FOUND
 */
export const memberStatement = defineField('Query', 'memberStatement', {
  description: 'An account line by line, each with the balance after it, which includes the lines before a period.',
  type: connectionType(statementLineShape),
  args: StatementArgs,
  waitsFor: [accounts],
  async answer(viewer, requestedArgs, models): Promise<Connection<StatementLine>> {
    const args = await withinPermit(viewer, requestedArgs);
    const byDate = args.orderBy ? args.orderBy === 'DATE' : args.byDate === true;
    const latestFirst = (args.descending ?? args.latestFirst) === true;
    const request = { ...inBook(args), latestFirst, byDate, withRecoveries: args.withRecoveries === true };
    return pageToConnection(await models.accounts.statement(args.partyId, pageRequest(args), request));
  },
});

export const trialBalance = defineField('Query', 'trialBalance', {
  description: 'The balance of every account of a book, at any date. Together they add up to zero.',
  type: [ledgerShape],
  args: BookStateArgs,
  waitsFor: [accounts],
  async answer(viewer, args, models) {
    const permittedArgs = await withinPermit(viewer, args);
    // A balance includes all earlier entries, also those from before the period of a permit.
    return models.accounts.balances(inBook({ ...permittedArgs, periodStartsAt: null }));
  },
});

export const balanceSheet = defineField('Query', 'balanceSheet', {
  description: 'The balance sheet of a book, at any date. Null while the book is empty.',
  type: balanceSheetShape,
  args: BookStateArgs,
  waitsFor: [accounts],
  async answer(viewer, args, models) {
    await requireBookkeeper(viewer, args.book);
    const period = inBook(args);
    const balances = await models.accounts.balances(period);
    const debts = await models.accounts.yearsOfBook(period.book).totalDebts(period);
    return balances[0] ? buildBalanceSheet(balances, balances[0].balance.currency, debts) : null;
  },
});

@ArgsType()
class BookPeriodArgs extends PickType(StatementArgs, ['book', 'start', 'end', 'periodStartsAt', 'periodEndsAt']) {}

export const incomeAndCosts = defineField('Query', 'incomeAndCosts', {
  description: 'What each joint action, and the book itself, earned and cost in a period.',
  type: [resultShape],
  args: BookPeriodArgs,
  waitsFor: [accounts],
  async answer(viewer, args, models) {
    const period = inBook(await withinPermit(viewer, args));
    return sumResultsByAction(await models.accounts.balances(period));
  },
});
