import { Type } from '@sinclair/typebox';
import { accountGroupSchema, instantSchema } from '@jointly/domain';
import { described, enumSchema, moneySchema, nullable } from '@jointly/kernel';
import { defineDocument } from '@jointly/read-models';
import { subjectShape } from './log-entry-shapes';

export const closedStatementShape = defineDocument('ClosedStatement', 'An annual statement that two people signed.', {
  consortium: nullable(subjectShape, 'Whose book it is of. Null for the association’s own.'),
  startsAt: described(instantSchema, 'The first moment of its year.'),
  endsAt: described(instantSchema, 'The first moment after its year.'),
  number: described(Type.Integer(), 'Counts the closings of its year, from 1.'),
  isInForce: described(Type.Boolean(), 'False if the year was reopened since.'),
  isReached: described(Type.Boolean(), 'Whether the viewer’s permit covers the year’s entries until the closing.'),
});

const partSchema = enumSchema('RecomputedPart', 'A part of a recomputed annual statement.', {
  INCOME: 'The year’s income.',
  EXPENSES: 'The year’s expenses.',
  ASSETS: 'What the book has or is owed at the year’s end.',
  LIABILITIES: 'What it owes then.',
  FUNDS: 'Its own funds, with the year’s surplus.',
  NOTES: 'Savings and the other figures beside the accounts.',
});

const nameSchema = enumSchema('RecomputedLineName', 'What a line of a recomputed annual statement shows.', {
  ACCOUNTS: 'The accounts of one group.',
  SURPLUS: 'Income less expenses.',
  TOTAL: 'The sum of its part.',
  MEMBERS_SAVED: 'What members saved against independent prices.',
  GAIN_OR_LOSS: 'What the association kept in joint actions, less what it bore.',
  UNCOUNTED: 'What it took in that is no saving, as a negative amount.',
  SAVED: 'The realised saving, which is the sum of these three.',
  SOFT_SAVED: 'What members saved against estimated prices.',
  REDUCED_BY_MEDIATORS: 'The part of the losses that mediators took off bills.',
  CASH_IN_BOOKS: 'The cash in the books on the day of the count.',
});

const lineShape = defineDocument('RecomputedLine', 'A line of a closed statement, and the same from the events.', {
  part: described(partSchema, 'Where it stands in the statement.'),
  name: described(nameSchema, 'What it shows.'),
  group: nullable(accountGroupSchema, 'The accounts that it adds up. Null unless its name is ACCOUNTS.'),
  actionTitle: nullable(Type.String(), 'The joint action that it is of, as it was called at the closing.'),
  categoryAccount: nullable(Type.String(), 'The category of income or expenses, such as "expense:rent".'),
  categoryName: nullable(Type.String(), 'What the book called that category. Null for its standard name.'),
  signed: described(moneySchema, 'The amount in `annualStatement`.'),
  recomputed: described(moneySchema, 'The amount that follows from the events.'),
  previousSigned: described(moneySchema, 'The statement’s amount for the year before.'),
  previousRecomputed: described(moneySchema, 'The amount for the year before that follows from the events.'),
  agrees: described(Type.Boolean(), 'Whether the amounts are equal in both years.'),
});

export const recomputedStatementShape = defineDocument(
  'RecomputedStatement',
  'A closed statement beside its recomputation.',
  {
    number: described(Type.Integer(), 'Counts the closings of its year, from 1.'),
    closedAt: described(instantSchema, 'When it was closed. What was recorded later does not count.'),
    reopenedAt: nullable(instantSchema, 'When its year was reopened. Null while it is in force.'),
    agrees: described(Type.Boolean(), 'Whether every line agrees.'),
    lines: described(Type.Array(lineShape), 'The lines that either side has, part by part.'),
  },
);
