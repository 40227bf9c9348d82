// The API’s query that reads a bank statement and suggests what each payment is for.
import { Type } from '@sinclair/typebox';
import { idSchema, paymentDirectionSchema } from '@jointly/domain';
import { currencyDigits, moneySchema, nullable, parseMoney, described, enumSchema } from '@jointly/kernel';
import { accounts, directory, itemShape, defineDocument } from '@jointly/read-models';
import { UnreadableTable } from '@jointly/tables';
import { bankColumns, bankMeanings, matchBankRows, referenceOf } from '@jointly/bank-statements';
import { readKnownForRows } from './known-for-rows';
import { checkedChoices, listColumnShape } from '../../core/fields/list-choices';
import { badInput } from '../../core/http/fault';
import { defineField } from '../../core/fields/define-field';
import { requireBookCurrency, readBankList } from './read-bank-list';
import { BankListArgs, BankRowsArgs } from './bank-list.args';
import { inBook } from './book.args';
import { itemAt } from './item.queries';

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

export const readBankRows = defineField('Query', 'bankRows', {
  description: 'Suggests what each payment on a bank statement is for. This query enters nothing.',
  type: [bankRow],
  args: BankRowsArgs,
  cost: 1_000,
  waitsFor: [accounts, directory],
  async answer(viewer, args, models): Promise<object[]> {
    const currency = await requireBookCurrency(viewer, args.book, models);
    const { rows, unread, isOfMessages: isMessage = false } = await readBankList(args, currency);
    if (rows.length === 0 && unread.length > 0)
      throw badInput(
        `No row of the list can be read. The first one says: ${unread[0]!.text.slice(0, 200)}`,
        unread[0]!.reason === 'UNKNOWN_STATUS' ? { reason: 'UNKNOWN_STATUS' } : {},
      );

    const { known, items } = await readKnownForRows(models, rows, inBook(args).book);
    const itemAsOfNow = itemAt(models.clock.now());
    return matchBankRows(rows, known).map(({ certainty, itemIds, partyId = null }, index) => {
      const row = rows[index]!;
      const { day, direction, text } = row;
      return {
        day,
        direction,
        text,
        isMessage,
        certainty,
        partyId,
        amount: parseMoney(row.amount, row.currency ?? currency),
        reference: referenceOf(row),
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
  async answer(viewer, { text, choices, book }, models) {
    const currency = await requireBookCurrency(viewer, book, models);
    const books = { currency, decimals: currencyDigits(currency) };
    // `bankRows` says why a list can't be read.
    return bankColumns(text, books, checkedChoices(choices, bankMeanings)).catch((error: unknown) => {
      if (error instanceof UnreadableTable) return [];
      throw error;
    });
  },
});
