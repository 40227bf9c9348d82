// Finds the column with the day of booking. Columns are given by their indexes. `sample.headed(meaning)` lists the
// columns whose headings propose a meaning, and `sample.whole(meaning)` those of them whose whole heading is known.
import { difference, intersection, uniqBy } from 'es-toolkit';
import { withDayForNumber, writtenDay } from '@jointly/tables';
import type { Sample } from './sample';

/**
 * The columns that can have the day of booking. If there are several with different days, the person is asked.
 * @param columnsWithDays the columns whose cells are days
 */
export function findDayColumns(sample: Sample, columnsWithDays: readonly number[]): number[] {
  const readDays = (column: number) => sample.lines.map((line) => writtenDay(`${withDayForNumber(line.cell(column))}`));
  // Nearly every row has a day of booking. A column with many gaps has other days, such as those of refunds.
  const isMostlyFilled = (column: number) => readDays(column).filter(Boolean).length >= sample.lines.length * 0.8;
  const possibleColumns = difference(columnsWithDays, sample.headed('other'));
  const bookingDayColumns = sample.whole('bookingDay');
  const plainDayColumns = sample.whole('day');
  const mostlyFilledColumns = difference(possibleColumns, sample.headed('valueDay')).filter(isMostlyFilled);
  // The first of these groups that has a possible column counts.
  const groupsByPreference = [
    bookingDayColumns,
    plainDayColumns,
    sample.headed('bookingDay'),
    mostlyFilledColumns,
    possibleColumns,
  ];
  const bestColumns =
    groupsByPreference.map((group) => intersection(group, possibleColumns)).find(({ length }) => length > 0) ?? [];
  return uniqBy(bestColumns, (column) => JSON.stringify(readDays(column)));
}
