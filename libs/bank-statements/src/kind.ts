// Tells the general reader of lists (libs/tables) how to read a bank's list. The list can be a table, messages of
// mobile money, or a file in CAMT, OFX or MT940. A "meaning" is what a column contains, such as the day or the fee.
import { join } from 'node:path';
import { omit, uniqBy } from 'es-toolkit';
import type { ListKind, ListRow } from '@jointly/tables';
import { readOwnFormat } from './formats/any-format';
import { pickClosingBalance, type BankRow, type BankSummary, type Booking, type Books } from './list';
import { directions, lacksDirections } from './table/choices';
import { decideColumns } from './table/columns';
import { bankMeanings, type Meaning } from './table/meanings';
import { pickColumns } from './table/pick-columns';
import { joinSplitTexts } from './table/split-texts';
import { sums } from './table/sums';
import { bookingReader } from './table/table';
import { couldMean } from './table/unused-columns';

export const bank: ListKind<Meaning, Booking, Books, BankSummary> = {
  name: 'bank',
  // The worker that reads lists loads this declaration from the built file.
  file: join(__dirname, 'kind.js'),
  meanings: bankMeanings,
  // Several columns can have each of these meanings.
  several: ['text', 'fee', 'refund'],
  // A column is taken even if only one word of its heading is known, since `decide` checks its cells.
  takesProposed: bankMeanings,
  // A table needs a column for one meaning of each group.
  needs: [['day'], ['amount', 'net', 'in', 'out']],
  constants: ['day'],
  // In these columns, a cell that is merged over several rows counts only once.
  countsOnce: ['amount', 'in', 'out', 'net', 'fee', 'refund', 'balance'],
  groups: { options: directions, isUnclear: lacksDirections },
  readsAllSheets: true,
  ownFormat: readOwnFormat,
  reshape: joinSplitTexts,
  decide: decideColumns,
  isUnattended: ({ isUnattended = false }) => isUnattended,
  pickColumns,
  couldMean,
  rowReader: bookingReader,
  sums,
  // The list has a closing balance only if each of its tables has one.
  check(lines) {
    const closings = uniqBy(lines, ({ table }) => table).map(({ value }) => value.closing);
    return closings.every((closing) => closing !== undefined) ? pickClosingBalance(closings) : {};
  },
};

/**
 * Turns each fee into a row of its own below its payment. Only the first of these rows keeps `used`, the cells that a
 * person can correct.
 */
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
  const isFeeGivenBack = amount.startsWith('-');
  const payment = omit(booking, ['fee', 'closing']);
  const direction = isFeeGivenBack ? 'IN' : 'OUT';
  const fee = { amount: amount.replace('-', ''), direction, text: `${name}: ${payment.text}`, isFee: true } as const;
  return [payment, { ...payment, ...fee }].filter((row) => Number(row.amount) > 0);
}
