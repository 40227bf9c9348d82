// The API’s query that compares a bank statement with the cash book.
import { Type } from '@sinclair/typebox';
import { idSchema } from '@jointly/domain';
import { described, money, moneySchema, nullable, sumMinor } from '@jointly/kernel';
import { accounts, defineDocument, directory, moneyAccountSchema } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { compareList } from './compare-list';
import { BankRowsArgs } from './bank-list.args';

const daySchema = (description: string) => described(Type.String(), `${description}, such as "2027-01-18".`);
const amountSchema = described(moneySchema, 'Above zero if money came in, below zero if it went out.');

const rowShape = defineDocument('UnbookedBankRow', 'A row of a bank statement that the cash book lacks.', {
  day: daySchema('The day of booking'),
  amount: described(
    moneySchema,
    'Above zero if money came in, below zero if it went out. Without its parts that the cash book has.',
  ),
  text: described(Type.String(), 'What the statement says about the payer and the purpose.'),
  isWaiting: described(
    Type.Boolean(),
    'Whether it was entered, but waits for a second person, counts on a later day or is in another account.',
  ),
});

const lineShape = defineDocument('UnlistedCashBookLine', 'A line of the cash book that a bank statement lacks.', {
  day: daySchema('The accounting day'),
  amount: amountSchema,
  itemId: described(idSchema, 'The debt, payment or correction that was posted here.'),
});

/** The most rows or lines that are returned. */
const maxListed = 200;

const comparisonShape = defineDocument(
  'BankComparison',
  'A bank statement beside the cash book. `difference` is `onlyInListTotal`, less `onlyInBookTotal`, plus `earlier`.',
  {
    account: described(moneyAccountSchema, 'The account that the statement was compared with.'),
    firstDay: daySchema('The first day of the statement'),
    lastDay: daySchema('Its last day'),
    listBalance: nullable(moneySchema, 'The closing balance. Null if the statement has none, and none was given.'),
    bookBalance: described(moneySchema, 'The balance of the cash book at the end of the last day.'),
    difference: nullable(moneySchema, '`listBalance` less `bookBalance`. Null without `listBalance`.'),
    onlyInList: described(Type.Array(rowShape), `The rows that the cash book lacks, ${maxListed} at most.`),
    onlyInListTotal: described(moneySchema, 'The sum of all such rows.'),
    onlyInBook: described(
      Type.Array(lineShape),
      `The lines of these days that the statement lacks, ${maxListed} at most.`,
    ),
    onlyInBookTotal: described(moneySchema, 'The sum of all such lines.'),
    earlier: nullable(
      moneySchema,
      'What no row explains: it is from before the first day, or from rows that were not read. Null without `listBalance`.',
    ),
  },
);

export const bankComparison = defineField('Query', 'bankComparison', {
  description:
    'Compares a bank statement with the cash book, and names the rows that explain a difference. Null if it has no rows, or some in another currency.',
  type: comparisonShape,
  args: BankRowsArgs,
  cost: 2_000,
  waitsFor: [accounts, directory],
  async answer(viewer, args, models) {
    const comparison = await compareList(viewer, args, models);
    const { list, period, listBalance, bookBalance, difference, onlyInList, onlyInBook, earlier } = comparison;
    if (!comparison.isComparable) return null;
    const toMoney = (minor: number | undefined) => (minor === undefined ? null : money(minor, list.currency));

    return {
      ...period,
      listBalance: toMoney(listBalance),
      bookBalance: toMoney(bookBalance),
      difference: toMoney(difference),
      onlyInList: onlyInList.slice(0, maxListed).map((row) => ({ ...row, amount: toMoney(row.minor) })),
      onlyInListTotal: toMoney(sumMinor(onlyInList)),
      onlyInBook: onlyInBook.slice(0, maxListed).map((line) => ({ ...line, amount: toMoney(line.minor) })),
      onlyInBookTotal: toMoney(sumMinor(onlyInBook)),
      earlier: toMoney(earlier),
    };
  },
});
