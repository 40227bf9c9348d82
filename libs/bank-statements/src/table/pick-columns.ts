// Picks among columns of a bank's list that have the same meaning, such as "Date" and "Transaction date".
import { difference } from 'es-toolkit';
import { namesMeasure, namesOtherCurrency } from '@jointly/tables';
import type { Books } from '../list';
import { isCompleted } from './beside-bookings';
import type { BankTable, Meaning } from './meanings';

export function pickColumns(table: BankTable, meaning: Meaning, books: Books): readonly number[] | undefined {
  const columns = table.columns[meaning] ?? [];
  if (meaning === 'day') {
    // The day on which a payment was started counts last.
    const startDays = [...(table.headed.startDay ?? []), ...(table.proposed.startDay ?? [])];
    return [...difference(columns, startDays), ...columns].slice(0, 1);
  }
  if (meaning === 'balance' || meaning === 'reference') return columns.slice(0, 1);
  if (meaning === 'status') return table.agreesOn(meaning, isCompleted) ? columns : undefined;
  if (meaning === 'currency') return table.agreesOn(meaning, (text) => namesMeasure(text, books)) ? columns : undefined;
  const inOwnCurrency = columns.filter((index) => !namesOtherCurrency(table.headingOf(index), books.currency));
  return inOwnCurrency.length === 1 ? inOwnCurrency : undefined;
}
