// Finds out whether each payment came in or went out. A list shows that by its columns, by a minus, by a mark such as
// "DR" and "CR", or only by its running balance. A "signed" list is one that writes a minus before money out.
// A payment's `sign` is 1 for money in and -1 for money out. Its `doubts` are shown to the person to check.
import type { Direction } from '../list';
import { findBreaks, signs } from './balance';
import { findSigns, type FoundSigns } from './balance-signs';
import { isPayment, type Entry, type Payment } from './entry';
import { answerToMark, askAboutEachMark, givenForMark } from './mark-questions';
import { markReader as askAboutUnknownWords } from './marks';
import type { BankTable } from './meanings';
import { directionInSide as readUsualWord } from './sides';

/** Shorter texts, such as "DD" or "12", are taken for a bank's codes. */
const shortestWord = 3;

export const hasMinus = ({ written }: Payment): boolean => written.minor < 0;

/**
 * Sets the signs that the lines themselves show.
 * @returns whether the list is signed. A list with separate columns for money in and out counts as signed.
 */
export function setWrittenSigns(payments: readonly Payment[], table: BankTable, isPreview = false): boolean {
  if (table.columns.in ?? table.columns.out) {
    setSignsByColumn(payments);
    return true;
  }
  const marks = readMarks(payments, table, isPreview);
  // The majority decides. "-50" speaks for a signed list, unless it is marked as money in. "50 DR" speaks against it.
  const votesFor = payments.filter((payment, index) => hasMinus(payment) && marks[index] !== 'IN');
  const votesAgainst = payments.filter((payment, index) => !hasMinus(payment) && marks[index] === 'OUT');
  const isSigned = votesFor.length > votesAgainst.length;
  for (const [index, payment] of payments.entries()) setSignByMark(payment, marks[index], isSigned);
  return isSigned;
}

/** In a signed list, the sign outweighs a word, unless the person has turned a usual word round. */
function setSignByMark(payment: Payment, mark: Direction | undefined, isSigned: boolean): void {
  const writtenSign = hasMinus(payment) ? -1 : 1;
  if (!mark) {
    payment.sign = hasMinus(payment) ? -1 : undefined;
    return;
  }
  const usualMark = readUsualWord(payment.line.text('side'));
  const isOverruled = usualMark !== undefined && mark !== usualMark && answerToMark(payment.line) === mark;
  payment.sign = isSigned && !isOverruled ? writtenSign : signs[mark];
  // In a list without signs, a minus beside "DR" may take the payment back.
  const isContradicted = isSigned ? writtenSign !== signs[mark] : hasMinus(payment);
  if (isContradicted && !isOverruled) payment.doubts.push('DIRECTION');
}

/**
 * Reads each payment's mark from the column of directions (`side`), or else from beside its amount. Unknown words in
 * that column are ignored if a minus or a balance can show the directions. But if none of its words is known, a person
 * is asked anyway, so that one stray minus does not overrule the whole column.
 */
function readMarks(payments: readonly Payment[], table: BankTable, isPreview: boolean) {
  const texts = payments.map(({ line }) => line.text('side'));
  const hasOtherClues = payments.some(hasMinus) || table.has('balance');
  const hasOnlyUnknownWords = texts.some(({ length }) => length >= shortestWord) && !texts.some(readUsualWord);
  const needsAnswers = !hasOtherClues || (hasOnlyUnknownWords && table.report.mayAsk('MONEY_IN'));
  const readSide = chooseSideReader(payments, table, needsAnswers, isPreview);
  return payments.map(({ line, written }) => readSide(line.text('side')) ?? written.mark);
}

/** A row whose direction the person chose needs no question. A page sends its answers on to the API. */
function chooseSideReader(payments: readonly Payment[], table: BankTable, needsAnswers: boolean, isPreview: boolean) {
  const undecided = payments.filter(({ line }) => !line.choice);
  if (isPreview || undecided.some(({ line }) => givenForMark(line)))
    return askAboutEachMark(undecided, table, needsAnswers);
  return needsAnswers && undecided.some(({ line }) => line.text('side'))
    ? askAboutUnknownWords(undecided, table)
    : readUsualWord;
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
 * @returns whether the list still counts as signed
 */
export function setOtherSigns(entries: readonly Entry[], seemsSigned: boolean): boolean {
  const payments = entries.filter(isPayment);
  const unsignedPayments = payments.filter(({ sign }) => !sign);
  if (unsignedPayments.length === 0) return seemsSigned;
  const found = seemsSigned && findBreaks(entries).length === 0 ? undefined : findSigns(entries);
  const isSigned = seemsSigned && !(found && isMinusAnException(payments, found));
  // In a signed list with gaps, the written signs count, and the rows that do not fit get a doubt later.
  if (!found || (isSigned && found.inGaps.size > 0)) {
    for (const payment of unsignedPayments) payment.sign = 1;
    return true;
  }
  const defaultSign = isSigned && ![...found.signs.values()].includes(-1) ? 1 : undefined;
  for (const payment of unsignedPayments) {
    payment.sign = found.signs.get(payment) ?? defaultSign;
    const contradictsList = isSigned && payment.sign === -1;
    if (contradictsList || (!isSigned && found.unsure.has(payment))) payment.doubts.push('DIRECTION');
  }
  if (found.inGaps.size === 0 || found.signs.size > 0)
    guessSignBeforeFirstBalance(payments.filter((payment) => !found.inGaps.has(payment)));
  return isSigned;
}

/** Whether the balances show more money out without a minus than with one, as when a person typed the minus at a gap. */
function isMinusAnException(payments: readonly Payment[], found: FoundSigns): boolean {
  const withoutMinus = payments.filter((payment) => found.signs.get(payment) === -1 && !found.unsure.has(payment));
  const withMinus = payments.filter((payment) => hasMinus(payment) && !found.inGaps.has(payment));
  return withoutMinus.length > withMinus.length;
}

/**
 * The oldest row has no balance before it that could show its direction. If it is the only payment without a sign, and
 * all others came in, it is taken to have come in too.
 */
function guessSignBeforeFirstBalance(payments: readonly Payment[]): void {
  const [payment, secondPayment] = payments.filter(({ sign }) => sign !== 1);
  if (!payment || secondPayment || payment.sign === -1 || !payment.line.table.columns.balance) return;
  payment.sign = 1;
  // The guess is certain only if the account began at zero.
  if (payment.balance !== payment.amount - payment.charged) payment.doubts.push('DIRECTION');
}
