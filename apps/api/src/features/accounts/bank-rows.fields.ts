// The API’s query that reads a bank statement and suggests what each payment is for.
import { Type } from '@sinclair/typebox';
import { idSchema, paymentDirectionSchema } from '@jointly/domain';
import { described, enumSchema, moneySchema, nullable, orThrow, parseMoney } from '@jointly/kernel';
import { accounts, directory, itemShape, defineDocument } from '@jointly/read-models';
import { textIn, type Reading } from '@jointly/tables';
import { bank } from '@jointly/bank-statements';
import { compareList } from './compare-list';
import { listColumnShape } from '../../core/fields/list-choices';
import { badInput, Fault } from '../../core/http/fault';
import { defineField } from '../../core/fields/define-field';
import { readBankList } from './read-bank-list';
import { BankListArgs, BankRowsArgs } from './bank-list.args';
import { inBook } from './book.args';
import { categoryFinder } from './known-for-rows';
import { itemAt } from './item.queries';
import { findReturnedRows } from './returned-rows';
import { matchRowsOnOwnDays } from './match-rows';
import { paymentEffectShape } from './payment-effects';
import { rowPartShape } from './row-parts';
import { findInOtherBank } from './wrong-account';

const unreadRowShape = defineDocument('UnreadBankRow', 'A row of a bank statement that was not read as a payment.', {
  row: described(
    Type.Integer(),
    'Where it is in the list, from 1: the row of a table, the line of an MT940 text, or else the number of the message or booking.',
  ),
  text: described(Type.String(), 'What the row says.'),
  reason: described(
    enumSchema('UnreadBankRowReason', 'Why a row is not read.', {
      NO_DAY: 'It has no date, or none that is clear.',
      NO_AMOUNT: 'It has no amount, or more than one, or its direction or currency is not clear.',
      NOT_COMPLETED: 'The bank reports that it was not carried out.',
      UNKNOWN_STATUS:
        'Its status is not known to mean that it is booked. If it is, leave that column out in `choices`.',
    }),
    'Why it is not read.',
  ),
});

const bankRowShape = defineDocument('BankRow', 'A line of a bank statement, and the items that it may pay.', {
  day: described(Type.String(), 'The booking date, such as "2027-01-18".'),
  amount: described(moneySchema, 'The amount, in the currency of the list or, if there is none, of the association.'),
  direction: described(paymentDirectionSchema, 'The direction of the money.'),
  text: described(Type.String(), 'What the statement says about the payer and the purpose.'),
  reference: described(Type.String(), 'The payment’s reference to enter: the text, with the bank’s own number.'),
  isMessage: described(
    Type.Boolean(),
    'Whether it was read from a text message. If that is about mobile money, enter the payment `through` MOBILE.',
  ),
  isFee: described(
    Type.Boolean(),
    'Whether it is the provider’s fee for the row before it, which has the gross amount. Enter it with the category BANK_FEES.',
  ),
  doubts: described(
    Type.Array(Type.String()),
    'The codes of what a person should check in the row or its list, such as BALANCE if the balance does not follow.',
  ),
  certainty: described(
    enumSchema('Certainty', 'How certain a match is.', {
      SURE: 'Its payment reference, or name and amount, fit one open item and no other, or several of one party together.',
      CHOOSE: 'Only one of them fits, so somebody has to choose.',
      UNKNOWN: 'Nothing fits.',
      ENTERED: 'It is recorded already, by hand or from a list, or the opening balance contains it.',
    }),
    'How certain the match is.',
  ),
  items: described(
    Type.Array(itemShape),
    'The open items that it may pay, 4 at most. If it is sure, all that it pays. A reference also finds a bill that was written off. For a member, they are the bills of the row’s own day, even if they were settled since.',
  ),
  rest: described(
    moneySchema,
    'What is left to enter: `amount` less the parts that are recorded. A row with such parts has the doubt PARTLY_ENTERED, and is never SURE.',
  ),
  parts: described(
    Type.Array(rowPartShape),
    'If it names several parties and is not SURE: those that have no part yet. To split any row, enter a payment with its `reference`, its `day` and `isPartOfRow` for each part.',
  ),
  recordedPartIds: described(Type.Array(idSchema), 'The entries that record it in parts. Empty if it was not split.'),
  paysAccount: described(
    Type.Boolean(),
    'Whether it has the reference of `party`, but fits no bills. It is UNKNOWN, and can be entered without an item.',
  ),
  effect: nullable(
    paymentEffectShape,
    'What it will do, if it is SURE or `paysAccount`, and a member with an account paid it.',
  ),
  partyId: nullable(idSchema, 'The party that the text names, or whose payment the last one with this text was.'),
  categoryAccount: nullable(Type.String(), 'The category in which a row with the same words was entered last.'),
  repeatsId: nullable(
    idSchema,
    'For ENTERED: the entry or the opening balance that records it. Otherwise an entry with the same party, amount and day, a similar imported entry that the list lacks, or its entry in another bank account that has most of the rows.',
  ),
  mayBeReturn: described(
    Type.Boolean(),
    'Whether the bank may have returned a payment with it. If so, send `reverseItem` with `isReturned`, and enter no payment.',
  ),
  returnsId: nullable(idSchema, 'The payment that it may return. Null if that is not entered yet.'),
  notRead: described(
    Type.Array(unreadRowShape),
    'The rows that were not read. They are listed in the first entry only.',
  ),
});

/**
 * The parser of lists notes its problems as remarks. These remarks have a reason of the same name in the API. All other
 * remarks are reported as NO_AMOUNT.
 */
const distinctReasons = ['NO_DAY', 'NOT_COMPLETED', 'UNKNOWN_STATUS'];

/** These notes are about the layout of a list or about unread rows, and cast no doubt on its payments. */
const harmlessNotes = /^(TITLE|ROWS_ABOVE|UNUSED_(COLUMNS|NAMES|UNITS)|WORDING)\b/;
const maxNotes = 20;

/** Lists the rows and tables that could not be read. Balances and totals are no payments, so they are not listed. */
function listUnread({ rows, notes }: Pick<Reading<unknown>, 'rows' | 'notes'>) {
  const unreadRows = rows.flatMap(({ place, value, cells, remarks: [remark] }) => {
    if (value || !remark || remark.code === 'NO_PAYMENT') return [];
    // In a workbook, the name of the sheet and a "!" come before the number of the row.
    const row = Number(place.split('!').at(-1));
    const reason = distinctReasons.includes(remark.code) ? remark.code : 'NO_AMOUNT';
    return { row, text: textIn(cells.join(' ')), reason };
  });
  const unreadTables = notes
    .filter(({ code }) => code === 'OTHER_TABLE')
    .map(({ values }) => ({ row: values['row'], text: 'A table with other columns', reason: 'NO_AMOUNT' }));
  return [...unreadRows, ...unreadTables];
}

/** A row of the statement, or a line of the book. */
interface Movement {
  readonly partyIds: readonly string[];
  readonly day: string;
  readonly minor: number;
}

/** A row and a line look alike if they have the same party, day and amount. */
const toLookalikeKey = ({ partyIds, day, minor }: Movement): string => `${partyIds[0]} ${day} ${minor}`;

export const readBankRows = defineField('Query', 'bankRows', {
  description: 'Suggests what each payment on a bank statement is for. This query enters nothing.',
  type: [bankRowShape],
  args: BankRowsArgs,
  cost: 1_000,
  waitsFor: [accounts, directory],
  async answer(viewer, args, models): Promise<object[]> {
    // `rows` are the statement's payments, and `lines` are the book's entries. `recorded` maps a row to the line that
    // already records it.
    const comparison = await compareList(viewer, args, models);
    const { account, list, rows, lines, entries, parts, recorded, perhapsRecorded } = comparison;
    const unread = listUnread(list);
    const notes = list.notes.filter(({ code }) => !harmlessNotes.test(code)).slice(0, maxNotes);
    const [firstUnread] = unread;
    if (rows.length === 0 && firstUnread)
      throw badInput(
        `No row of the list can be read. The first one says: ${firstUnread.text.slice(0, 200)}`,
        firstUnread.reason === 'UNKNOWN_STATUS' ? { reason: 'UNKNOWN_STATUS' } : {},
      );

    const linesWithParty = lines.filter(({ partyIds }) => partyIds[0]);
    const lookalikes = new Map(linesWithParty.map((line) => [toLookalikeKey(line), line]));
    const idsInOtherBank = findInOtherBank(rows, entries, account);
    const returnedIds = findReturnedRows(comparison);
    const findCategory = categoryFinder(entries, models);
    const itemAsOfNow = await itemAt(models.clock.now(), models);
    const { matches, items } = await matchRowsOnOwnDays(comparison, inBook(args).book ?? null, models);
    const requireItem = (id: string) => itemAsOfNow(orThrow(items.get(id), 'the open item that a row matches'));
    return matches.map((match, index) => {
      const { row, rest, openParts, certainty, itemIds, partyId = null, isOnlyRemembered, effect = null } = match;
      const repeatedLine = recorded.get(row) ?? perhapsRecorded.get(row) ?? lookalikes.get(toLookalikeKey(row));
      const { day, direction, text, reference } = row;
      // Programs know an unused column of figures as UNUSED_AMOUNTS.
      const doubts = [...row.remarks, ...notes].map(({ code }) => code.replace(/^UNUSED_FIGURES:.*/, 'UNUSED_AMOUNTS'));
      if (isOnlyRemembered && certainty === 'SURE') doubts.push('REMEMBERED_PAYER');
      if (parts.has(row) && certainty !== 'ENTERED') doubts.push('PARTLY_ENTERED');
      // Programs rely on a sure match having an item.
      const paysAccount = certainty === 'SURE' && itemIds.length === 0;
      return {
        day,
        direction,
        text,
        isMessage: list.summary?.isOfMessages ?? false,
        isFee: row.isFee ?? false,
        doubts,
        certainty: paysAccount ? 'UNKNOWN' : certainty,
        paysAccount,
        effect,
        partyId,
        categoryAccount: findCategory(row),
        amount: parseMoney(row.amount, row.currency ?? list.currency),
        reference,
        repeatsId: repeatedLine?.itemId ?? idsInOtherBank.get(row) ?? null,
        items: itemIds.map(requireItem),
        mayBeReturn: certainty !== 'SURE' && returnedIds.has(row),
        returnsId: (certainty !== 'SURE' && returnedIds.get(row)) || null,
        rest,
        parts: openParts.map((part) => ({ ...part, items: part.itemIds.map(requireItem) })),
        recordedPartIds: (parts.get(row) ?? []).map(({ itemId }) => itemId),
        notRead: index === 0 ? unread : [],
      };
    });
  },
});

export const readBankColumns = defineField('Query', 'bankColumns', {
  description: `What each column of a bank statement is taken for: ${bank.meanings.join(', ')}. Empty if it is no table.`,
  type: [listColumnShape],
  args: BankListArgs,
  cost: 1_000,
  waitsFor: [directory],
  answer: (viewer, args, models) =>
    readBankList(viewer, args, models).then(
      ({ columns }) => [...columns],
      (error: unknown) => {
        // `bankRows` says why a list can't be read.
        if (error instanceof Fault && error.extensions['reason']) return [];
        throw error;
      },
    ),
});
