// Finds out what each column of a bank's list contains. Headings propose, and cells decide.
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

/** If the column of the days or of the amounts is unclear, the result has none or several, and the person is asked. */
export function decideColumns(table: BankTable, books: Books): Columns<Meaning> {
  const sample = new Sample(table);
  const headedDays = sample.headed(...dayMeanings);
  const dayColumns = uniq([
    ...sample.columnsWith((cell) => isDay(withDayForNumber(cell)), headedDays),
    ...sample.columnsWith(isDay),
  ]);
  const amountColumns = difference(
    sample.columnsWith((cell) => isAmount(cell, books.currency)),
    dayColumns,
  );
  const money = findMoneyColumns(sample, amountColumns, books);
  const columns = {
    ...money,
    day: findDayColumns(sample, dayColumns),
    side: money.in ? [] : findSide(sample, difference(sample.columns, [...dayColumns, ...Object.values(money).flat()])),
    currency: findCurrencyColumn(sample),
    status: findStatus(sample),
  };
  // A bank's own number can look like a day.
  const otherDays = difference(dayColumns, sample.whole('reference'));
  const used = [...otherDays, ...Object.values(columns).flat(), ...sample.headed('side', 'currency', 'status')];
  return { ...columns, ...findTextColumns(sample, amountColumns, difference(sample.columns, used)) };
}

/** A column "State" can have a part of an address, so those with known statuses come first. */
function findStatus(sample: Sample): number[] {
  const withStatuses = (columns: readonly number[]) => sample.columnsWith((cell) => isStatus(`${cell}`), columns, 0.6);
  const headed = sample.headed('status');
  return [withStatuses(headed), headed, withStatuses(sample.unknown)].find(({ length }) => length > 0) ?? [];
}

/**
 * The column that gives the direction of most rows, under any heading. A column "Type" often stands beside the one with
 * DR and CR. If no word is known, two short values such as I and O may still be the directions.
 */
function findSide(sample: Sample, free: readonly number[]): number[] {
  const headed = sample.headed('side');
  const columns = difference(free, sample.headed('other', 'status'));
  const marked = sample.columnsWith((cell) => directionInCell(`${cell}`) !== undefined, columns, 0.6);
  const candidates = uniq([...intersection(headed, columns), ...marked]);
  const readDirections = (column: number) => sample.lines.flatMap((line) => directionInSide(line.text(column)) ?? []);
  // A column with both directions says more than one with the same word in each row.
  const score = (column: number) => new Set(readDirections(column)).size * 1_000 + readDirections(column).length;
  const best = maxBy(candidates, score);
  // Matches two marks of one or two characters each, such as "I O".
  const hasTwoShortMarks = (column: number) =>
    /^\S\S? \S\S?$/.test(findPair(sample.lines.map((line) => line.text(column))).join(' '));
  const withUnknownMarks = intersection([...headed, ...sample.unknown], columns).find(hasTwoShortMarks);
  const side = best !== undefined && score(best) > 0 ? best : withUnknownMarks;
  return side === undefined ? [] : [side];
}

/** Below an unknown heading, every row has to name its currency. Else it is that of an original amount. */
function findCurrencyColumn(sample: Sample): number[] {
  const isCode = (text: string) => findCurrency(text) === text;
  const withCodes = [...sample.headed('valueDay'), ...sample.unknown].filter(
    (column) => sample.lines.length > 0 && sample.lines.every((line) => isCode(line.text(column))),
  );
  return sample.headed('currency').length > 0 ? sample.headed('currency') : withCodes;
}
