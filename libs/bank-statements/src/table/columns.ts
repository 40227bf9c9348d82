// Finds out what each column of a bank's list contains. A heading proposes a meaning, and the cells below confirm it or
// rule it out. Columns are given by their indexes. `sample.headed(meaning)` lists the columns whose headings propose a
// meaning, and `sample.whole(meaning)` those of them whose whole heading is known. The meaning `side` is a column that
// says in words whether money came in or went out.
import { difference, intersection, maxBy, uniq } from 'es-toolkit';
import { withDayForNumber, type Columns } from '@jointly/tables';
import type { Books } from '../list';
import { isStatus } from './beside-bookings';
import { findCurrency } from './currency';
import { findDayColumns } from './day-columns';
import type { BankTable, Meaning } from './meanings';
import { findMoneyColumns, isAmount } from './money-columns';
import { dayMeanings, isDay, Sample } from './sample';
import { directionInCell, directionInSide, findPair } from './sides';
import { findTextColumns } from './text-columns';

/**
 * Returns the columns for each meaning. If the column of the days or of the amounts is unclear, that meaning gets no
 * column or several, and the person is asked.
 */
export function decideColumns(table: BankTable, books: Books): Columns<Meaning> {
  const sample = new Sample(table);
  const headedDays = sample.headed(...dayMeanings);
  const dayColumns = uniq([
    ...sample.columnsWith((cell) => isDay(withDayForNumber(cell)), headedDays),
    ...sample.columnsWith(isDay),
  ]);
  const amountColumns = sample.columnsWith(
    (cell) => isAmount(cell, books.currency),
    difference(sample.columns, dayColumns),
  );
  const moneyColumns = findMoneyColumns(sample, amountColumns, books);
  const remainingColumns = difference(sample.columns, [...dayColumns, ...Object.values(moneyColumns).flat()]);
  const hasInAndOutColumns = moneyColumns.in !== undefined;
  const columns = {
    ...moneyColumns,
    day: findDayColumns(sample, dayColumns),
    side: hasInAndOutColumns ? [] : findSide(sample, remainingColumns),
    currency: findCurrencyColumn(sample),
    status: findStatus(sample),
  };
  // A bank's own number can look like a day.
  const otherDays = difference(dayColumns, sample.whole('reference'));
  const usedColumns = [...otherDays, ...Object.values(columns).flat(), ...sample.headed('side', 'currency', 'status')];
  return { ...columns, ...findTextColumns(sample, amountColumns, difference(sample.columns, usedColumns)) };
}

/** A column counts as one of statuses or of directions if this share of its filled cells are such. */
const requiredShare = 0.6;

/**
 * Finds the columns with the status of a payment. Columns whose cells are known statuses are preferred, since a column
 * "State" can also hold a part of an address.
 */
function findStatus(sample: Sample): number[] {
  const withStatuses = (columns: readonly number[]) =>
    sample.columnsWith((cell) => isStatus(`${cell}`), columns, requiredShare);
  const headed = sample.headed('status');
  const headedWithStatuses = withStatuses(headed);
  if (headedWithStatuses.length > 0) return headedWithStatuses;
  return headed.length > 0 ? headed : withStatuses(sample.unknown);
}

/**
 * Finds the column that gives the direction of most rows. Its heading is not enough, since a column "Type" often stands
 * beside the one with DR and CR. If no word is known, two short values such as I and O may still be the directions.
 */
function findSide(sample: Sample, freeColumns: readonly number[]): number[] {
  const headed = sample.headed('side');
  const columns = difference(freeColumns, sample.headed('other', 'status'));
  const markedColumns = sample.columnsWith((cell) => directionInCell(`${cell}`) !== undefined, columns, requiredShare);
  const candidates = uniq([...intersection(headed, columns), ...markedColumns]);
  const readDirections = (column: number) => sample.lines.flatMap((line) => directionInSide(line.text(column)) ?? []);
  // A column with both directions says more than one with the same word in each row.
  const score = (column: number) => new Set(readDirections(column)).size * 1_000 + readDirections(column).length;
  const best = maxBy(candidates, score);
  if (best !== undefined && score(best) > 0) return [best];
  const possibleColumns = intersection([...headed, ...sample.unknown], columns);
  const columnWithUnknownMarks = possibleColumns.find((column) => hasTwoShortMarks(sample, column));
  return columnWithUnknownMarks === undefined ? [] : [columnWithUnknownMarks];
}

/** Whether most cells of a column have one of two marks of one or two characters, such as "I" and "O". */
function hasTwoShortMarks(sample: Sample, column: number): boolean {
  const twoUsualTexts = findPair(sample.lines.map((line) => line.text(column)));
  return /^\S\S? \S\S?$/.test(twoUsualTexts.join(' '));
}

/**
 * Finds the column with the currency of each payment. A column with an unknown heading counts only if every row has a
 * currency code in it. A column with gaps names the original currency of foreign payments.
 */
function findCurrencyColumn(sample: Sample): number[] {
  const isCode = (text: string) => findCurrency(text) === text;
  const withCodes = [...sample.headed('valueDay'), ...sample.unknown].filter(
    (column) => sample.lines.length > 0 && sample.lines.every((line) => isCode(line.text(column))),
  );
  return sample.headed('currency').length > 0 ? sample.headed('currency') : withCodes;
}
