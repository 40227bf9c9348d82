import type { Static } from '@sinclair/typebox';
import { MaxLength } from 'class-validator';
import { enumSchema } from '@jointly/kernel';
import { moneyAccountSchema, type MoneyAccount } from '@jointly/read-models';
import { limits } from '@jointly/tables';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { ChoicesArg } from '../../core/fields/list-choices';
import { DecimalText } from '../../core/graphql/types/scalars';
import { BookArg } from './book.args';

const dayOrderSchema = enumSchema('DayOrder', 'The order of day and month in a list.', {
  DAY_FIRST: '"02/03/2027" is 2 March.',
  MONTH_FIRST: '"02/03/2027" is 3 February.',
  YEAR_FIRST: '"27-03-02" is 2 March.',
});
const decimalMarkSchema = enumSchema('DecimalMark', 'The decimal mark in a list.', {
  DOT: '"1.250" is one and a quarter.',
  COMMA: '"1,250" is one and a quarter.',
});

const tooLongMessage = 'must have 20 million characters at most';

/** Base64 makes a file about a third longer. */
const maxBase64Length = limits.bytes * 1.4;

export class BankListArgs {
  @OptionalArg(
    String,
    'The bank statement: a copied or saved table, messages about mobile money, CAMT.053, MT940 or OFX.',
  )
  @MaxLength(limits.bytes, { message: tooLongMessage })
  text?: string | null;

  @OptionalArg(String, 'In place of `text`: the bank’s file, which may be a workbook, as Base64.')
  @MaxLength(maxBase64Length, { message: 'must be a file of 20 MB at most' })
  file?: string | null;

  @BookArg()
  book?: string | null;

  @ChoicesArg()
  choices?: object | null;
}

export class BankRowsArgs extends BankListArgs {
  @OptionalArg(dayOrderSchema, 'Required only if the list does not show it.')
  dayOrder?: Static<typeof dayOrderSchema> | null;

  @OptionalArg(decimalMarkSchema, 'Required only if the list does not show it.')
  decimalMark?: 'DOT' | 'COMMA' | null;

  @OptionalArg(
    moneyAccountSchema,
    'The account that the statement is of. Absent for the bank or, for text messages, mobile money.',
  )
  account?: MoneyAccount | null;

  @OptionalArg(String, 'The one of `bankAccounts` that the statement is of. Absent for the main one.')
  bankAccount?: string | null;

  @OptionalArg(
    DecimalText,
    'The balance after the last row, in the book’s currency. Absent for the one in the statement.',
  )
  closingBalance?: string | null;
}
