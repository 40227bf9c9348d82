// Finds out whether each payment came in or went out.
import type { Direction } from '../list';
import { findBreaks, findSigns, type Sign } from './balance';
import { isPayment, type Entry, type Payment } from './entry';
import type { BankTable } from './meanings';
import { directionInSide, findPair } from './sides';

const signs = { IN: 1, OUT: -1 } as const;
export const hasMinus = ({ written }: Payment): boolean => written.minor < 0;

/** Sets the signs that the lines themselves show. @returns whether the list writes a minus before money out */
export function setWrittenSigns(payments: readonly Payment[], table: BankTable): boolean {
  if (table.columns.in ?? table.columns.out) return setSignsByColumn(payments);
  const readSide = sideReader(payments, table);
  const marks = payments.map(({ line, written }) => readSide(line.text('side')) ?? written.mark);
  const plainOut = payments.filter((one, at) => !hasMinus(one) && marks[at] === 'OUT');
  const isSigned = payments.filter((one, at) => hasMinus(one) && marks[at] !== 'IN').length > plainOut.length;
  for (const [at, payment] of payments.entries()) {
    const [mark, bySign] = [marks[at] && signs[marks[at]], hasMinus(payment) ? -1 : 1] as const;
    payment.sign = mark ? (isSigned ? bySign : mark) : hasMinus(payment) ? -1 : undefined;
    // In a list without signs, a minus beside "DR" may take the payment back.
    if (mark && (isSigned ? mark !== bySign : hasMinus(payment))) payment.doubts.push('DIRECTION');
  }
  return isSigned;
}

/** For a table with one column for money in and one for money out. */
function setSignsByColumn(payments: readonly Payment[]): true {
  const hasPlainOut = payments.some(({ written }) => written.column === 'out' && written.minor > 0);
  for (const payment of payments) {
    const { column, mark } = payment.written;
    // A minus means that a payment was taken back, unless the bank writes one before all money out.
    const isTakenBack = hasMinus(payment) && (column === 'in' || hasPlainOut);
    // "4.50Dr" went out, whichever column it is in.
    const isMarked = mark && /\p{L}/u.test(payment.line.text(column));
    payment.sign = isMarked ? signs[mark] : (column === 'in') === isTakenBack ? -1 : 1;
  }
  return true;
}

/** If nothing else shows the directions, the person says which of two unknown words stands for money in. */
function sideReader(payments: readonly Payment[], table: BankTable): (text: string) => Direction | undefined {
  const words = findPair(payments.map(({ line }) => line.text('side').slice(0, 30)));
  if (words.every(directionInSide) || payments.some(hasMinus) || table.columns.balance) return directionInSide;
  const answer = table.report.require('MONEY_IN', [...words, 'BOTH'], { text: words.join(' / ') });
  const directions = new Map<string, Direction>(words.map((word) => [word, word === answer ? 'IN' : 'OUT']));
  return (text) => (answer === 'BOTH' ? 'IN' : directions.get(text.slice(0, 30)));
}

/**
 * Sets the other signs, as far as anything shows them. The running balances decide first. In a list with minus signs, all
 * other money came in. @param entries the lines of one currency
 */
export function setOtherSigns(entries: readonly Entry[], isSigned: boolean): void {
  const payments = entries.filter(isPayment);
  const found = isSigned && findBreaks(entries).length === 0 ? undefined : findSigns(entries);
  const usual: Sign | undefined = isSigned && ![...(found?.values() ?? [])].includes(-1) ? 1 : undefined;
  for (const payment of payments.filter(({ sign }) => !sign)) {
    payment.sign = found?.get(payment) ?? usual;
    // The balance contradicts a list that writes a minus before other money out.
    if (isSigned && payment.sign === -1) payment.doubts.push('DIRECTION');
  }
  // Nothing shows the direction of a row before the first balance. It probably came in if all others did.
  const [other, ...more] = payments.filter(({ sign }) => sign !== 1);
  if (!other || other.sign || more.length > 0 || !found || !other.line.table.columns.balance) return;
  other.sign = 1;
  // An account that began at zero shows it.
  if (other.balance !== other.amount - other.charged) other.doubts.push('DIRECTION');
}
