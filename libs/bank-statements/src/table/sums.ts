// Says which figures of a statement can be added up, and how much money a row stands for that is no readable payment.
import { numberReader, writtenFigure, type Sums } from '@jointly/tables';
import type { Books } from '../list';
import { signs } from './balance';
import type { BankLine, BankTable, Meaning } from './meanings';
import { directionInCell } from './sides';

export function sums(table: BankTable, { currency, decimals }: Books): Sums<Meaning> {
  const columns = table.columnsFor('amount', 'in', 'out', 'net', 'fee');
  const read = numberReader(table, columns, decimals);
  const scale = table.report.given('AMOUNTS_IN') === 'CENTS' ? 10 ** decimals : 1;
  function readSigned(line: BankLine): number {
    const amount = read(line.cell('amount') || line.cell('net'));
    if (amount === 0) return read(line.cell('in')) - Math.abs(read(line.cell('out')));
    const direction = directionInCell(line.text('side') || (writtenFigure(line.text('amount'))?.words ?? ''));
    if (direction) return Math.abs(amount) * signs[direction];
    if (line.text('side') && amount > 0) return NaN;
    return table.report.given('PLAIN_AMOUNTS') === 'OUT' ? -amount : amount;
  }
  // A total may add up only the money in, only the money out, both without their signs, or the amounts less their fees.
  function mayCountAs(line: BankLine, index: number) {
    const figure = read(line.cell(index));
    return [Math.max(figure, 0), Math.min(figure, 0), Math.abs(figure), figure - Math.abs(read(line.cell('fee')))];
  }
  return { currency, decimals, columns, read, mayCountAs, amountOf: (line) => readSigned(line) / scale };
}
