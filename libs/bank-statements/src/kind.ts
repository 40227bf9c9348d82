// A bank's list as a kind of list: a table, messages of mobile money, CAMT, OFX or MT940.
import { join } from 'node:path';
import { omit, uniqBy } from 'es-toolkit';
import type { ListKind, ListRow } from '@jointly/tables';
import { readOwnFormat } from './formats/any-format';
import { pickClosingBalance, type BankRow, type BankSummary, type Booking, type Books } from './list';
import { decideColumns } from './table/columns';
import { bankMeanings, type Meaning } from './table/meanings';
import { joinSplitTexts } from './table/split-texts';
import { bookingReader } from './table/table';

export const bank: ListKind<Meaning, Booking, Books, BankSummary> = {
  name: 'bank',
  file: join(__dirname, 'kind.js'),
  meanings: bankMeanings,
  several: ['text', 'fee', 'refund'],
  // The cells of each column are checked in `decide`.
  takesProposed: bankMeanings,
  needs: [['day'], ['amount', 'net', 'in', 'out']],
  countsOnce: ['amount', 'in', 'out', 'net', 'fee', 'refund', 'balance'],
  readsAllSheets: true,
  ownFormat: readOwnFormat,
  reshape: joinSplitTexts,
  decide: decideColumns,
  rowReader: bookingReader,
  check(lines) {
    const closings = uniqBy(lines, ({ table }) => table).map(({ value }) => value.closing);
    return closings.every((closing) => closing !== undefined) ? pickClosingBalance(closings) : {};
  },
};

/** The rows of a list, where a fee is a row of its own below its payment. Only the payment has the cells to correct. */
export const withFeeRows = (rows: readonly ListRow<Booking>[]): ListRow<BankRow>[] =>
  rows.flatMap<ListRow<BankRow>>((row) => {
    if (!row.value) return row;
    return splitOffFee(row.value).map((value, index) =>
      index === 0 ? { ...row, value } : { ...omit(row, ['used']), value },
    );
  });

/** Returns the payment and its fee as rows of their own. A row with an amount of 0 is left out. */
function splitOffFee(booking: Booking): BankRow[] {
  const { amount = '0', name = '' } = booking.fee ?? {};
  const payment = omit(booking, ['fee', 'closing']);
  const direction = amount.startsWith('-') ? 'IN' : 'OUT';
  const fee = { amount: amount.replace('-', ''), direction, text: `${name}: ${payment.text}`, isFee: true } as const;
  return [payment, { ...payment, ...fee }].filter((row) => Number(row.amount) > 0);
}
