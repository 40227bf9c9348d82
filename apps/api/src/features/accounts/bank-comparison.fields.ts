// The API’s query that compares a bank statement with the cash book.
import { ArgsType } from '@nestjs/graphql';
import { Type } from '@sinclair/typebox';
import { idSchema } from '@jointly/domain';
import { described, InvalidMoney, money, moneySchema, nullable, parseMoney } from '@jointly/kernel';
import { accounts, defineDocument, directory, moneyAccountSchema, type MoneyAccount } from '@jointly/read-models';
import { compare, referenceOf, withoutPairs, type BankRow } from '@jointly/bank-statements';
import { sumBy } from 'es-toolkit';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { DecimalText } from '../../core/graphql/types/scalars';
import { badInput } from '../../core/http/fault';
import { defineField } from '../../core/fields/define-field';
import { readBookedMovements } from './booked-movements';
import { readBankList, requirePayments } from './read-bank-list';
import { BankRowsArgs } from './bank-list.args';
import { inBook } from './book.args';

const day = (says: string) => described(Type.String(), `${says}, such as "2027-01-18".`);
const amount = described(moneySchema, 'Above zero if money came in, below zero if it went out.');

const rowShape = defineDocument('UnbookedBankRow', 'A row of a bank statement that the cash book lacks.', {
  day: day('The day of booking'),
  amount,
  text: described(Type.String(), 'What the statement says about the payer and the purpose.'),
  isWaiting: described(Type.Boolean(), 'Whether a payment of this amount was entered, and waits for a second person.'),
});

const lineShape = defineDocument('UnlistedCashBookLine', 'A line of the cash book that a bank statement lacks.', {
  day: day('The accounting day'),
  amount,
  itemId: described(idSchema, 'The debt, payment or correction that was posted here.'),
});

/** The most rows or lines that are returned. */
const maxListed = 200;

const comparisonShape = defineDocument(
  'BankComparison',
  'A bank statement beside the cash book. `difference` is `onlyInListTotal`, less `onlyInBookTotal`, plus `earlier`.',
  {
    account: described(moneyAccountSchema, 'The account that the statement was compared with.'),
    firstDay: day('The first day of the statement'),
    lastDay: day('Its last day'),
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

@ArgsType()
class ComparisonArgs extends BankRowsArgs {
  @OptionalArg(
    moneyAccountSchema,
    'The account that the statement is of. Absent for the bank or, for text messages, mobile money.',
  )
  account?: MoneyAccount | null;

  @OptionalArg(
    DecimalText,
    'The balance after the last row, in the book’s currency. Absent for the one in the statement.',
  )
  closingBalance?: string | null;
}

/** @throws Fault BAD_USER_INPUT */
function parseBalance(text: string | undefined, currency: string): number | undefined {
  try {
    return text === undefined ? undefined : parseMoney(text, currency).minor;
  } catch (error) {
    if (!(error instanceof InvalidMoney)) throw error;
    throw badInput(error.message, { field: 'closingBalance' });
  }
}

const toMovements = (rows: readonly BankRow[], currency: string) =>
  rows.map((row) => {
    const { minor } = parseMoney(row.amount, currency);
    return {
      day: row.day,
      text: row.text,
      reference: referenceOf(row),
      minor: row.direction === 'IN' ? minor : -minor,
    };
  });

export const bankComparison = defineField('Query', 'bankComparison', {
  description:
    'Compares a bank statement with the cash book, and names the rows that explain a difference. Null if it has no rows, or some in another currency.',
  type: comparisonShape,
  args: ComparisonArgs,
  cost: 2_000,
  waitsFor: [accounts, directory],
  async answer(viewer, args, models) {
    const list = await readBankList(viewer, args, models);
    const [payments, { currency }] = [requirePayments(list), list];
    const { closing, isOfMessages } = list.summary ?? {};
    if (payments.length === 0 || payments.some((row) => row.currency)) return null;
    const rows = toMovements(payments, currency);
    const days = rows.map((row) => row.day).sort();
    const [firstDay, lastRowDay] = [days[0]!, days.at(-1)!];
    // A balance from before the last row is not the closing one.
    const stated = !args.closingBalance && closing && closing.day >= lastRowDay ? closing : undefined;
    const account = args.account ?? (isOfMessages ? 'MOBILE' : 'BANK');
    const period = { account, firstDay, lastDay: stated?.day ?? lastRowDay };
    const booked = await readBookedMovements(models, { ...inBook(args), ...period });
    const listBalance = parseBalance(args.closingBalance ?? stated?.amount, currency);
    const difference = listBalance === undefined ? undefined : listBalance - booked.balance;
    const { onlyInList, onlyInBook, earlier } = compare(rows, booked.lines, firstDay, difference);
    const notEntered = new Set(withoutPairs(onlyInList, booked.waiting).rows);
    const toMoney = (minor: number | undefined) => (minor === undefined ? null : money(minor, currency));

    return {
      ...period,
      listBalance: toMoney(listBalance),
      bookBalance: toMoney(booked.balance),
      difference: toMoney(difference),
      onlyInList: onlyInList
        .slice(0, maxListed)
        .map((row) => ({ ...row, amount: toMoney(row.minor), isWaiting: !notEntered.has(row) })),
      onlyInListTotal: toMoney(sumBy(onlyInList, ({ minor }) => minor)),
      onlyInBook: onlyInBook.slice(0, maxListed).map((line) => ({ ...line, amount: toMoney(line.minor) })),
      onlyInBookTotal: toMoney(sumBy(onlyInBook, ({ minor }) => minor)),
      earlier: toMoney(earlier),
    };
  },
});
