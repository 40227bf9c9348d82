// Finds out whether each payment came in or went out. A list shows that by its columns, by a minus, by a mark such as
// "DR" and "CR", or only by its running balance. A "signed" list is one that writes a minus before money out.
// A payment's `sign` is 1 for money in and -1 for money out. Its `doubts` are shown to the person to check.
import { findBreaks, findSigns, signs, type Sign } from './balance';
import { isPayment, type Entry, type Payment } from './entry';
import { markReader } from './marks';
import type { BankTable } from './meanings';
import { directionInSide } from './sides';

export const hasMinus = ({ written }: Payment): boolean => written.minor < 0;

/**
 * Sets the signs that the lines themselves show.
 * @returns whether the list is signed. A list with separate columns for money in and out counts as signed.
 */
export function setWrittenSigns(payments: readonly Payment[], table: BankTable): boolean {
  const hasInAndOutColumns = table.columns.in !== undefined || table.columns.out !== undefined;
  if (hasInAndOutColumns) {
    setSignsByColumn(payments);
    return true;
  }
  const hasOtherClues = payments.some(hasMinus) || table.has('balance');
  const readSide = hasOtherClues && !needsExplaining(payments, table) ? directionInSide : markReader(payments, table);
  const marks = payments.map(({ line, written }) => readSide(line.text('side')) ?? written.mark);
  const outWithoutMinus = payments.filter((payment, index) => !hasMinus(payment) && marks[index] === 'OUT');
  const outWithMinus = payments.filter((payment, index) => hasMinus(payment) && marks[index] !== 'IN');
  const isSigned = outWithMinus.length > outWithoutMinus.length;
  for (const [index, payment] of payments.entries()) {
    const mark = marks[index];
    if (!mark) {
      payment.sign = hasMinus(payment) ? -1 : undefined;
    } else if (isSigned) {
      payment.sign = hasMinus(payment) ? -1 : 1;
      if (payment.sign !== signs[mark]) payment.doubts.push('DIRECTION');
    } else {
      payment.sign = signs[mark];
      // In a list without signs, a minus beside "DR" may take the payment back.
      if (hasMinus(payment)) payment.doubts.push('DIRECTION');
    }
  }
  return isSigned;
}

/**
 * Whether the column of directions has only unknown words. Then a person has chosen it, and is asked what they mean,
 * even if some amount has a minus.
 */
function needsExplaining(payments: readonly Payment[], { report }: BankTable): boolean {
  const texts = payments.map(({ line }) => line.text('side'));
  return report.mayAsk('MONEY_IN') && texts.some(({ length }) => length > 2) && !texts.some(directionInSide);
}

/** Sets the signs in a table with one column for money in and one for money out. */
function setSignsByColumn(payments: readonly Payment[]): void {
  const hasMoneyOutWithoutMinus = payments.some(({ written }) => written.column === 'out' && written.minor > 0);
  for (const payment of payments) {
    const { column, mark } = payment.written;
    // A minus means that a payment was taken back, unless the bank writes one before all money out.
    const isTakenBack = hasMinus(payment) && (column === 'in' || hasMoneyOutWithoutMinus);
    // "4.50Dr" went out, whichever column it is in.
    const isMarked = mark && /\p{L}/u.test(payment.line.text(column));
    const cameIn = column === 'in' ? !isTakenBack : isTakenBack;
    if (isMarked) payment.sign = signs[mark];
    else payment.sign = cameIn ? 1 : -1;
  }
}

/**
 * Sets the signs that are still missing, as far as anything shows them. The running balances decide first. In a signed
 * list, the remaining amounts came in, unless the balances show that an amount without a minus went out.
 * @param entries the lines of one currency
 */
export function setOtherSigns(entries: readonly Entry[], isSigned: boolean): void {
  const payments = entries.filter(isPayment);
  const doWrittenSignsFitBalances = isSigned && findBreaks(entries).length === 0;
  const signsByBalance = doWrittenSignsFitBalances ? undefined : findSigns(entries);
  const showsMoneyOut = [...(signsByBalance?.values() ?? [])].includes(-1);
  const defaultSign: Sign | undefined = isSigned && !showsMoneyOut ? 1 : undefined;
  for (const payment of payments.filter(({ sign }) => !sign)) {
    payment.sign = signsByBalance?.get(payment) ?? defaultSign;
    // The balance contradicts a list that writes a minus before other money out.
    if (isSigned && payment.sign === -1) payment.doubts.push('DIRECTION');
  }
  if (signsByBalance) guessSignBeforeFirstBalance(payments);
}

/**
 * Guesses that the only payment without a sign came in, if all other payments did. This is for the first row, which has
 * no balance before it that could show its direction.
 */
function guessSignBeforeFirstBalance(payments: readonly Payment[]): void {
  const paymentsNotKnownAsIncoming = payments.filter(({ sign }) => sign !== 1);
  const [payment] = paymentsNotKnownAsIncoming;
  if (!payment || paymentsNotKnownAsIncoming.length > 1) return;
  const hasBalanceColumn = payment.line.table.columns.balance !== undefined;
  if (payment.sign !== undefined || !hasBalanceColumn) return;
  payment.sign = 1;
  // The guess is certain only if the account began at zero.
  if (payment.balance !== payment.amount - payment.charged) payment.doubts.push('DIRECTION');
}
