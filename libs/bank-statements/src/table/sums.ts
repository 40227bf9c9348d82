// Tells the general reader of lists how to add up a bank statement. With that, it checks the statement's total rows,
// and says how much money is in the rows that are left out.
import { numberReader, writtenFigure, type Sums } from '@jointly/tables';
import type { Books, Direction } from '../list';
import { signs } from './balance';
import { toDirection } from './choices';
import { answerToMark } from './mark-questions';
import type { BankLine, BankTable, Meaning } from './meanings';
import { directionInCell } from './sides';

export function sums(table: BankTable, { currency, decimals }: Books): Sums<Meaning> {
  const columns = table.columnsFor('amount', 'in', 'out', 'net', 'fee');
  const read = numberReader(table, columns, decimals);
  const scale = table.report.given('AMOUNTS_IN') === 'CENTS' ? 10 ** decimals : 1;
  const plainSign = findPlainSign(table, read);
  // Money in is positive, and money out negative. The result is NaN if the direction is not known.
  function readSigned(line: BankLine): number {
    const amount = read(line.cell('amount') || line.cell('net'));
    const inLessOut = read(line.cell('in')) - Math.abs(read(line.cell('out')));
    const direction = toDirection(line.choice) ?? (amount === 0 ? undefined : findMark(line));
    if (direction) return Math.abs(amount || inLessOut) * signs[direction];
    if (amount === 0) return inLessOut;
    if (amount < 0) return amount * (plainSign || 1);
    return line.text('side') ? NaN : amount * plainSign;
  }
  // Lists what a cell may add to a total, which can cover only money in, only money out, both without signs, or the
  // amounts less their fees. An amount of -100 with a fee of 2 gives 0, -100, 100 and -102.
  function mayCountAs(line: BankLine, index: number) {
    const figure = read(line.cell(index));
    return [Math.max(figure, 0), Math.min(figure, 0), Math.abs(figure), figure - Math.abs(read(line.cell('fee')))];
  }
  return { currency, decimals, columns, read, mayCountAs, amountOf: (line) => readSigned(line) / scale };
}

function findMark(line: BankLine): Direction | undefined {
  const answer = answerToMark(line);
  if (answer) return toDirection(answer);
  return directionInCell(line.text('side') || (writtenFigure(line.text('amount'))?.words ?? ''));
}

/** The sign of an amount that is written without one. NaN if that is not known, or differs from row to row. */
function findPlainSign(table: BankTable, read: Sums<Meaning>['read']): number {
  const { questions, notes } = table.report;
  const question = questions.find(({ code }) => code === 'PLAIN_AMOUNTS');
  const direction = toDirection(question?.answer);
  if (question) return direction ? signs[direction] : NaN;
  const hasMinus = table.cells('amount', 'net').some((cell) => read(cell) < 0);
  return hasMinus && !notes.some(({ code }) => code === 'SIGNS_BY_BALANCE') ? 1 : NaN;
}
