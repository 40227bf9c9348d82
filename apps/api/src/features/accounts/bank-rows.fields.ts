// The API’s query that reads a bank statement and suggests what each payment is for.
import { ArgsType, ID } from '@nestjs/graphql';
import { Type } from '@sinclair/typebox';
import { MaxLength } from 'class-validator';
import { idSchema, paymentDirectionSchema } from '@jointly/domain';
import { currencyDigits, moneySchema, nullable, parseMoney, described, enumSchema, type Money } from '@jointly/kernel';
import { accounts, directory, itemShape, defineDocument } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { limits, UnreadableTable } from '@jointly/tables';
import {
  AmbiguousList,
  bankColumns,
  bankMeanings,
  matchBankRows,
  readList,
  referenceOf,
  type BankList,
  type BankRow,
} from '@jointly/bank-statements';
import { Arg, OptionalArg } from '../../core/fields/arg-decorators';
import { atBook, inBook, itemAt } from './account.fields';
import { knownForRows } from './known-for-rows';
import { checkedChoices, ChoicesArg, listColumnShape } from '../../core/fields/list-choices';
import { Fault } from '../../core/http/fault';
import { defineField } from '../../core/fields/define-field';
import { association } from '../parties/association.fields';
import type { Viewer } from '../../core/rights/viewer';

const dayOrderSchema = enumSchema('DayOrder', 'The order of day and month in a list.', {
  DAY_FIRST: '"02/03/2027" is 2 March.',
  MONTH_FIRST: '"02/03/2027" is 3 February.',
  YEAR_FIRST: '"27-03-02" is 2 March.',
});
const decimalMarkSchema = enumSchema('DecimalMark', 'The decimal mark in a list.', {
  DOT: '"1.250" is one and a quarter.',
  COMMA: '"1,250" is one and a quarter.',
});

type DayOrderName = (typeof dayOrderSchema)['static'];

const unreadRow = defineDocument('UnreadBankRow', 'A row of a bank statement that was not read as a payment.', {
  row: described(
    Type.Integer(),
    'Where it is in the list, from 1: the row of a table, the line of an MT940 text, or else the number of the message or booking.',
  ),
  text: described(Type.String(), 'What the row says.'),
  reason: described(
    enumSchema('UnreadBankRowReason', 'Why a row is not read.', {
      NO_DAY: 'It has no date, or none that is clear.',
      NO_AMOUNT: 'It has no amount, or more than one.',
      NOT_COMPLETED: 'The bank reports that it was not carried out.',
      UNKNOWN_STATUS:
        'Its status is not known to mean that it is booked. If it is, leave that column out in `choices`.',
    }),
    'Why it is not read.',
  ),
});

const bankRow = defineDocument('BankRow', 'A line of a bank statement, and the items that it may pay.', {
  day: described(Type.String(), 'The booking date, such as "2027-01-18".'),
  amount: described(moneySchema, 'The amount, in the currency of the list or, if there is none, of the association.'),
  direction: described(paymentDirectionSchema, 'The direction of the money.'),
  text: described(Type.String(), 'What the statement says about the payer and the purpose.'),
  reference: described(Type.String(), 'The payment’s reference to enter: the text, with the bank’s own number.'),
  isMessage: described(
    Type.Boolean(),
    'Whether it was read from a text message. If that is about mobile money, enter the payment `through` MOBILE.',
  ),
  certainty: described(
    enumSchema('Certainty', 'How certain a match is.', {
      SURE: 'Its payment reference, or name and amount, fit one open item and no other, or several of one party together.',
      CHOOSE: 'Only one of them fits, so somebody has to choose.',
      UNKNOWN: 'Nothing fits.',
      ENTERED: 'It is entered already.',
    }),
    'How certain the match is.',
  ),
  items: described(
    Type.Array(itemShape),
    'The open items that it may pay, 4 at most. If it is sure, all that it pays.',
  ),
  partyId: nullable(idSchema, 'The party that the text names, or whose payment the last one with this text was.'),
  notRead: described(Type.Array(unreadRow), 'The rows that were not read. They are listed in the first entry only.'),
});

const tooLongMessage = 'must have 20 million characters at most';

@ArgsType()
class BankListArgs {
  @Arg(String, 'The bank statement: a copied or saved table, messages about mobile money, CAMT.053, MT940 or OFX.')
  @MaxLength(limits.bytes, { message: tooLongMessage })
  text!: string;

  @OptionalArg(ID, 'The book, by the id of a registered consortium. Absent for the association’s own.')
  book?: string | null;

  @ChoicesArg()
  choices?: object | null;
}

@ArgsType()
export class BankRowsArgs extends BankListArgs {
  @OptionalArg(dayOrderSchema, 'Required only if the list does not show it.')
  dayOrder?: DayOrderName | null;

  @OptionalArg(decimalMarkSchema, 'Required only if the list does not show it.')
  decimalMark?: 'DOT' | 'COMMA' | null;
}

/** What to answer if a list can be read in several ways. */
const questions = {
  DAY_ORDER: 'The list does not show whether the day or the month comes first. Set `dayOrder`.',
  DECIMAL_MARK: 'The list does not show its decimal mark. Set `decimalMark`.',
  COLUMNS:
    'It is not clear which column has the day of booking, the amounts received or those paid out. Say so in `choices`.',
} as const;

/** Reads the list. @throws Fault BAD_USER_INPUT if it can't be read, or can be read in several ways */
export async function listIn(
  { text, dayOrder, decimalMark, choices }: BankRowsArgs,
  currency: string,
): Promise<BankList> {
  const answers = {
    ...checkedChoices(choices, bankMeanings),
    dayOrder: dayOrder ?? undefined,
    decimalMark: decimalMark ? ({ DOT: '.', COMMA: ',' } as const)[decimalMark] : undefined,
  };
  try {
    return await readList({ text, books: { currency, decimals: currencyDigits(currency) }, answers });
  } catch (error) {
    if (error instanceof UnreadableTable)
      throw new Fault('BAD_USER_INPUT', error.message, 200, { reason: error.reason });
    if (!(error instanceof AmbiguousList)) throw error;
    const { question, example } = error;
    throw new Fault('BAD_USER_INPUT', `${questions[question]} The list says: ${example}`, 200, { question, example });
  }
}

/** Rows without a currency are in that of the association's books. */
const moneyOf = ({ amount, currency }: BankRow, bookCurrency: string): Money =>
  parseMoney(amount, currency ?? bookCurrency);

/** The currency of the books, for those who keep them. @throws Fault FORBIDDEN */
export async function currencyFor(viewer: Viewer, book: BankListArgs['book'], models: ReadModels): Promise<string> {
  if (!(await atBook(viewer, book)).seesMembers)
    throw new Fault('FORBIDDEN', 'Only people who keep the books can use bank statements.');
  return (await association.answer(viewer, {}, models)).currency;
}

export const readBankRows = defineField('Query', 'bankRows', {
  description: 'Suggests what each payment on a bank statement is for. This query enters nothing.',
  type: [bankRow],
  args: BankRowsArgs,
  cost: 1_000,
  waitsFor: [accounts, directory],
  answer: async (viewer, args, models): Promise<object[]> => {
    const currency = await currencyFor(viewer, args.book, models);
    const { rows, unread, isOfMessages: isMessage = false } = await listIn(args, currency);
    if (rows.length === 0 && unread.length > 0)
      throw new Fault(
        'BAD_USER_INPUT',
        `No row of the list can be read. The first one says: ${unread[0]!.text.slice(0, 200)}`,
        200,
        unread[0]!.reason === 'UNKNOWN_STATUS' ? { reason: 'UNKNOWN_STATUS' } : {},
      );
    // What the rows are compared with, and the open items by their ids.
    const { known, items } = await knownForRows(models, rows, inBook(args).book);
    const itemAsOfNow = itemAt(models.clock.now());
    return matchBankRows(rows, known).map(({ certainty, itemIds, partyId = null }, index) => {
      const { day, direction, text } = rows[index]!;
      return {
        day,
        direction,
        text,
        isMessage,
        certainty,
        partyId,
        amount: moneyOf(rows[index]!, currency),
        reference: referenceOf(rows[index]!),
        items: itemIds.map((id) => itemAsOfNow(items.get(id)!)),
        notRead: index === 0 ? unread : [],
      };
    });
  },
});

export const readBankColumns = defineField('Query', 'bankColumns', {
  description: `What each column of a bank statement is taken for: ${bankMeanings.join(', ')}. Empty if it is no table.`,
  type: [listColumnShape],
  args: BankListArgs,
  cost: 1_000,
  waitsFor: [directory],
  answer: async (viewer, { text, choices, book }, models) => {
    const currency = await currencyFor(viewer, book, models);
    const books = { currency, decimals: currencyDigits(currency) };
    // `bankRows` says why a list can't be read.
    return bankColumns(text, books, checkedChoices(choices, bankMeanings)).catch((error: unknown) => {
      if (error instanceof UnreadableTable) return [];
      throw error;
    });
  },
});
