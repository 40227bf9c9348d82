// The API’s queries on accounts: items, statements and books.
import { ArgsType, Field } from '@nestjs/graphql';
import type { Instant } from '@jointly/kernel';
import { balanceSheetShape, itemShape, ledgerShape, resultShape, statementLineShape } from '@jointly/read-models';
import { connectionType } from '../../core/graphql/connection.graphql';
import { DateTimeField, IdField } from '../../core/graphql/fields';
import { objectType } from '../../core/graphql/output';
import { PageArgs } from '../../core/queries/arguments.graphql';
import { queryField } from '../../core/queries/fields';
import {
  balanceSheet,
  incomeAndCosts,
  memberStatement,
  myObligations,
  openItems,
  trialBalance,
} from './account.queries';
import { itemListResolvers } from './item-list.resolver';

const Item = objectType(itemShape);

const theBook = 'The book, by the id of a registered consortium. Absent for the association’s own.';

const periodStartsAt = 'Only entries with this accounting date or a later one, whenever they were recorded.';
const periodEndsAt = 'Only entries with an earlier accounting date, whenever they were recorded.';

@ArgsType()
class StatementArgs extends PageArgs {
  @IdField('The member enterprise or the supplier.')
  partyId!: string;

  @IdField(theBook, { optional: true })
  book?: string | null;

  @DateTimeField('Only lines recorded from then on. The balance includes earlier ones.', { optional: true })
  start?: Instant | null;

  @DateTimeField('Only lines recorded before then.', { optional: true })
  end?: Instant | null;

  @DateTimeField(`${periodStartsAt} The balance includes earlier ones.`, { optional: true })
  periodStartsAt?: Instant | null;

  @DateTimeField(periodEndsAt, { optional: true })
  periodEndsAt?: Instant | null;

  @Field(() => Boolean, {
    nullable: true,
    description:
      'True for lines and balances in the order of accounting dates, which `periodStartsAt` and `periodEndsAt` imply. Otherwise they are in the order of recording.',
  })
  byDate?: boolean | null;

  @Field(() => Boolean, {
    nullable: true,
    description: 'True to begin with the latest line. Otherwise the earliest line comes first.',
  })
  latestFirst?: boolean | null;
}

@ArgsType()
class BookArgs {
  @IdField(theBook, { optional: true })
  book?: string | null;

  @DateTimeField('The state at that time, regardless of later entries. Absent for now.', { optional: true })
  asOf?: Instant | null;

  @DateTimeField(periodEndsAt, { optional: true })
  periodEndsAt?: Instant | null;
}

@ArgsType()
class BookPeriodArgs {
  @IdField(theBook, { optional: true })
  book?: string | null;

  @DateTimeField('Only entries recorded from then on.', { optional: true })
  start?: Instant | null;

  @DateTimeField('Only entries recorded before then.', { optional: true })
  end?: Instant | null;

  @DateTimeField(periodStartsAt, { optional: true })
  periodStartsAt?: Instant | null;

  @DateTimeField(periodEndsAt, { optional: true })
  periodEndsAt?: Instant | null;
}

@ArgsType()
class OpenItemsArgs {
  @IdField(theBook, { optional: true })
  book?: string | null;

  @DateTimeField('The state at that time. Absent for now.', { optional: true })
  asOf?: Instant | null;

  @DateTimeField(`${periodEndsAt} It can’t be combined with \`asOf\`.`, { optional: true })
  periodEndsAt?: Instant | null;
}

export const accountResolvers = [
  queryField('memberStatement', memberStatement, {
    type: connectionType(objectType(statementLineShape), 'StatementLine'),
    args: StatementArgs,
    description: 'An account line by line, each with the balance after it.',
  }),
  ...itemListResolvers,
  queryField('trialBalance', trialBalance, {
    type: [objectType(ledgerShape)],
    args: BookArgs,
    description: 'The balance of every account of a book, at any date. Together they add up to zero.',
  }),
  queryField('balanceSheet', balanceSheet, {
    type: objectType(balanceSheetShape),
    args: BookArgs,
    nullable: true,
    description: 'The balance sheet of a book, at any date. Null while the book is empty.',
  }),
  queryField('incomeAndCosts', incomeAndCosts, {
    type: [objectType(resultShape)],
    args: BookPeriodArgs,
    description: 'What each joint action, and the book itself, earned and cost in a period.',
  }),
  queryField('openItems', openItems, {
    type: [Item],
    args: OpenItemsArgs,
    description: 'The open items at any date, the earliest due date first, 500 at most.',
  }),
  queryField('myObligations', myObligations, {
    type: [Item],
    description: 'What the viewer’s enterprises owe, the earliest due date first, 100 of each enterprise at most.',
  }),
];
