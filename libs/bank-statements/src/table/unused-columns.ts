// A bank statement often has columns that are not read. This file finds those that could change an amount, its
// direction or who paid, so that the person who imports it is asked about them.
// `table.headed` lists the columns by the meanings of their whole headings, and `table.proposed` by guesses from single
// words. `table.chosen` has the person's own choices. The meaning `side` is a direction in words, such as "CR".
import { columnName, type UnusedColumn } from '@jointly/tables';
import type { Books } from '../list';
import type { BankTable, Meaning } from './meanings';
import { hasMoney, isAmount, isRunningBalance, repeats } from './money-columns';
import { findFurtherNames } from './party-columns';
import { Sample } from './sample';
import { directionInCell } from './sides';

/** A table's unused columns share one sample, as long as its columns keep their meanings. */
const samples = new WeakMap<BankTable['columns'], Sample>();

/** Lists the meanings to offer for an unused column. It is empty if the column can be ignored without a question. */
export function couldMean(table: BankTable, { index, content }: UnusedColumn, books: Books): Meaning[] {
  const sample = samples.get(table.columns) ?? new Sample(table);
  samples.set(table.columns, sample);
  if (content === 'NAMES' && mayGiveDirections(table, index)) return ['side'];
  if (content !== 'FIGURES') return findFurtherNames(sample, [index], sample.headed('text')).map(() => 'text');
  // After an answer, a page sends the column as left out. The question must stay, so that the answer can be changed.
  const isAnswered = table.chosen.has(index) && table.report.given(`UNUSED_FIGURES:${columnName(index)}`);
  if (!isAnswered && !mayChangeAmount(sample, index, books)) return [];
  const meanings: Meaning[] = table.has('amount') ? ['net', 'balance'] : ['in', 'out', 'balance'];
  return ['fee', ...meanings.filter((meaning) => !table.has(meaning))];
}

/** If no amount has a sign, the words below a heading such as "Type" may say which money went out. */
function mayGiveDirections(table: BankTable, column: number): boolean {
  const isHeaded = [table.headed, table.proposed].some(({ side }) => side?.includes(column));
  if (!isHeaded && !table.hasMostly(column, directionInCell)) return false;
  // The dashes in "45,-" and "450/-" are no signs.
  const hasSigns = /(?<!\d[.,/]-?)[\p{Pd}−(]|dr/iu.test(table.cells('amount').join(' '));
  const showsDirections = !table.has('amount') || table.has('side') || table.has('balance') || hasSigns;
  return !showsDirections && new Set(table.cells(column)).size > 1;
}

/** Whether a column of figures looks like money that the other columns don't account for, such as a fee. */
function mayChangeAmount(sample: Sample, column: number, { currency, decimals, isUnattended }: Books): boolean {
  const { table } = sample;
  const paymentColumns = sample.headed('amount', 'in', 'out', 'net');
  // Its heading may give it another meaning than a payment's amount.
  const isExplained = [table.headed, table.proposed]
    .flatMap((columns) => Object.entries(columns))
    .some(([meaning, columns]) => columns?.includes(column) && !['amount', 'in', 'out'].includes(meaning));
  const hasAmounts = table.hasMostly(column, (text) => isAmount(text, currency));
  if (isExplained || !hasAmounts || repeats(sample, column, paymentColumns)) return false;
  // A program only gets a remark, so a weak suspicion is enough.
  if (isUnattended) return !table.chosen.has(column) && (decimals === 0 || hasMoney(sample, column));
  // Without decimals, amounts are mostly round. The numbers of accounts and receipts are not.
  const isWhole = decimals === 0 || !paymentColumns.some((index) => hasMoney(sample, index));
  const isRound = isWhole && table.hasMostly(column, (text) => /^-?[\d ]{0,6}[05]$/.test(text));
  // Nothing is missing if the balances follow from the amounts, or if gross, fee and net are all known.
  const isProven = sample.headed('balance').some((balance) => isRunningBalance(sample, paymentColumns, balance));
  const hasGrossAndNet = table.has('amount') && table.has('fee') && table.has('net');
  // A column such as "Cashback credit" has no fees.
  const isCredit = table.proposed.in?.includes(column);
  return (isRound || hasMoney(sample, column)) && !isProven && !hasGrossAndNet && !isCredit;
}
