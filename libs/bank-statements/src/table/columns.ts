// Finds out what each column of a bank's list contains. Headings propose, and cells decide.
import { difference, intersection, maxBy, uniq } from 'es-toolkit';
import { withDayForNumber, writtenDay, type Columns } from '@jointly/tables';
import type { Books } from '../list';
import { isStatus } from './beside-bookings';
import { findCurrency } from './currency';
import type { BankTable, Meaning } from './meanings';
import { findMoneyColumns, isAmount } from './money-columns';
import { isDay, Sample } from './sample';
import { directionInCell, directionInSide, findPair } from './sides';

/** If it is not clear which column has the days or the amounts, none has, and the person is asked. */
export function decideColumns(table: BankTable, books: Books): Columns<Meaning> {
  const sample = new Sample(table);
  const headedDays = sample.headed('bookingDay', 'day', 'valueDay');
  const days = uniq([
    ...sample.columnsWith((cell) => isDay(withDayForNumber(cell)), headedDays),
    ...sample.columnsWith(isDay),
  ]);
  const amounts = difference(
    sample.columnsWith((cell) => isAmount(cell, books.currency)),
    days,
  );
  const money = findMoneyColumns(sample, amounts, books);
  const columns = {
    ...money,
    day: findDay(sample, difference(days, sample.headed('other'))),
    side: findSide(sample, difference(sample.columns, [...days, ...Object.values(money).flat()])),
    currency: findCurrencyColumn(sample),
    status: [
      ...sample.headed('status'),
      ...sample.columnsWith((cell) => isStatus(`${cell}`), sample.unknown, 0.6),
    ].slice(0, 1),
  };
  const used = [...days, ...Object.values(columns).flat(), ...sample.headed('side', 'currency', 'status')];
  return {
    ...columns,
    text: difference(findTexts(sample, amounts), used),
    reference: sample.headed('reference').slice(0, 1),
  };
}

function findDay(sample: Sample, days: readonly number[]): number[] {
  const named = intersection(sample.headed('bookingDay', 'day'), days);
  const [first = days[0], second] = [...named.slice(0, 1), ...difference(days, sample.headed('valueDay'))];
  const hasHeadings = Object.keys(sample.table.columns).length > 0;
  const dayIn = (text: string) => JSON.stringify(writtenDay(text));
  // No heading says which of two different days is that of the booking.
  const isUnclear =
    named.length === 0 &&
    hasHeadings &&
    second !== undefined &&
    sample.lines.some((line) => dayIn(line.text(first)) !== dayIn(line.text(second)));
  return first === undefined || isUnclear ? [] : [first];
}

/**
 * The column that gives the direction of most rows, under any heading. A column "Type" often stands beside the one with
 * DR and CR. If no word is known, two short values such as I and O may still be the directions.
 */
function findSide(sample: Sample, free: readonly number[]): number[] {
  const [headed, columns] = [sample.headed('side'), difference(free, sample.headed('other', 'status'))];
  const marked = sample.columnsWith((cell) => directionInCell(`${cell}`) !== undefined, columns, 0.6);
  const candidates = uniq([...intersection(headed, columns), ...marked]);
  const directionsIn = (column: number) => sample.lines.flatMap((line) => directionInSide(line.text(column)) ?? []);
  // A column with both directions says more than one with the same word in each row.
  const score = (column: number) => new Set(directionsIn(column)).size * 1_000 + directionsIn(column).length;
  const best = maxBy(candidates, score);
  const pair = intersection([...headed, ...sample.unknown], columns).find((column) =>
    /^\S\S? \S\S?$/.test(findPair(sample.lines.map((line) => line.text(column))).join(' ')),
  );
  const side = best !== undefined && score(best) > 0 ? best : pair;
  return side === undefined ? [] : [side];
}

/** Below an unknown heading, every row has to name its currency. Else it is that of an original amount. */
function findCurrencyColumn(sample: Sample): number[] {
  const isCode = (text: string) => findCurrency(text) === text;
  const withCodes = [...sample.headed('valueDay'), ...sample.unknown].filter(
    (column) => sample.lines.length > 0 && sample.lines.every((line) => isCode(line.text(column))),
  );
  return [...sample.headed('currency'), ...withCodes].slice(0, 1);
}

/** Words below an unknown heading may name the payer. */
function findTexts(sample: Sample, amounts: readonly number[]): number[] {
  const headed = sample.headed('text');
  const others = headed.length > 0 ? sample.unknown : difference(sample.columns, sample.headed('other'));
  return uniq([...headed, ...sample.columnsWith((cell) => /\p{L}/u.test(`${cell}`), difference(others, amounts))]);
}
