// Tells the general reader of lists how to add up a bank statement. With that, it checks the statement's total rows,
// and says how much money is in the rows that are left out.
import { numberReader, writtenFigure, type Sums } from '@jointly/tables';
import type { Books } from '../list';
import { signs } from './balance';
import type { BankLine, BankTable, Meaning } from './meanings';
import { directionInCell } from './sides';

export function sums(table: BankTable, { currency, decimals }: Books): Sums<Meaning> {
  const columns = table.columnsFor('amount', 'in', 'out', 'net', 'fee');
  const read = numberReader(table, columns, decimals);
  const scale = table.report.given('AMOUNTS_IN') === 'CENTS' ? 10 ** decimals : 1;
  // Money in is positive, and money out negative. The result is NaN if the column of directions has an unknown word.
  function readSigned(line: BankLine): number {
    const amount = read(line.cell('amount') || line.cell('net'));
    if (amount === 0) return read(line.cell('in')) - Math.abs(read(line.cell('out')));
    const direction = directionInCell(line.text('side') || (writtenFigure(line.text('amount'))?.words ?? ''));
    if (direction) return Math.abs(amount) * signs[direction];
    if (line.text('side') && amount > 0) return NaN;
    return table.report.given('PLAIN_AMOUNTS') === 'OUT' ? -amount : amount;
  }
  // Lists what a cell may add to a total, which can cover only money in, only money out, both without signs, or the
  // amounts less their fees. An amount of -100 with a fee of 2 gives 0, -100, 100 and -102.
  function mayCountAs(line: BankLine, index: number) {
    const figure = read(line.cell(index));
    return [Math.max(figure, 0), Math.min(figure, 0), Math.abs(figure), figure - Math.abs(read(line.cell('fee')))];
  }
  return { currency, decimals, columns, read, mayCountAs, amountOf: (line) => readSigned(line) / scale };
}
