// Finds the column with the day of booking.
import { difference, intersection, uniqBy } from 'es-toolkit';
import { withDayForNumber, writtenDay } from '@jointly/tables';
import type { Sample } from './sample';

/**
 * The columns that can have the day of booking. If there are several with different days, the person is asked.
 * @param days the columns whose cells are days
 */
export function findDayColumns(sample: Sample, days: readonly number[]): number[] {
  const readDays = (column: number) => sample.lines.map((line) => writtenDay(`${withDayForNumber(line.cell(column))}`));
  // Only some payments have a day of a refund or a dispute.
  const isUsual = (column: number) => readDays(column).filter(Boolean).length >= sample.lines.length * 0.8;
  const possible = difference(days, sample.headed('other'));
  const booked = sample.whole('bookingDay');
  const plain = sample.whole('day');
  const unheaded = difference(possible, sample.headed('valueDay')).filter(isUsual);
  // The first of these groups that has a possible column counts.
  const ranks = [booked, plain, sample.headed('bookingDay'), unheaded, possible];
  const best = ranks.map((rank) => intersection(rank, possible)).find(({ length }) => length > 0) ?? [];
  return uniqBy(best, (column) => JSON.stringify(readDays(column)));
}
