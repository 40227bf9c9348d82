// The person who imports a bank statement can say of a row, or of a group of rows, whether the money came in or went
// out. That `choice` outweighs what the statement says. This file applies it, and finds where the statement contradicts
// it. The column `side` is one that states the direction in words, such as "CR" and "DR".
import { without } from 'es-toolkit';
import { writtenFigure } from '@jointly/tables';
import type { Direction } from '../list';
import { signs } from './balance';
import { findSigns } from './balance-signs';
import type { Entry, Payment } from './entry';
import type { BankTable } from './meanings';
import { directionInCell } from './sides';

export const directions = ['IN', 'OUT'] as const;

export const toDirection = (answer: string | undefined): Direction | undefined =>
  directions.find((direction) => direction === answer);

/** Whether nothing shows which way the amounts went, and the person is not asked about a column that may show it. */
export function lacksDirections(table: BankTable): boolean {
  const hasTellingColumn = table.columnsFor('in', 'out', 'side', 'balance').length > 0;
  const mayGetOne = table.report.questions.some(({ options }) => options.includes('side'));
  const figures = table.cells('amount', 'net').flatMap((cell) => writtenFigure(`${cell}`) ?? []);
  const hasSigns = figures.some(({ isNegative, words }) => isNegative || directionInCell(words.replace(/^.*\s/, '')));
  return figures.length > 0 && !hasTellingColumn && !mayGetOne && !hasSigns;
}

/**
 * Gives the payments the directions that were chosen. The choice for a group may be remembered from an earlier
 * statement, so a row whose written sign contradicts it is marked as doubtful.
 * @param isSigned whether the statement shows directions by signs, or by separate columns for money in and out
 */
export function setChosenSigns(payments: readonly Payment[], isSigned: boolean): void {
  for (const payment of payments) {
    const direction = toDirection(payment.line.choice);
    if (!direction) continue;
    payment.sign = signs[direction];
    payment.doubts = without(payment.doubts, 'DIRECTION');
    const { minor, column } = payment.written;
    const isWrittenOut = minor < 0 || column === 'out';
    const contradictsSign = (isSigned || minor < 0) && isWrittenOut !== (direction === 'OUT');
    if (contradictsSign && !payment.line.hasOwnChoice) payment.doubts.push('DIRECTION');
  }
}

/** Finds the rows for which the person chose the opposite of what the running balance shows. */
export function findContradictedChoices(entries: readonly Entry[]): Entry[] {
  if (!entries.some(({ line }) => line.choice)) return [];
  const steps = entries.map((entry) => (entry.line.choice && entry.amount ? { ...entry, sign: undefined } : entry));
  const found = findSigns(steps);
  const signsByBalance = steps.map((step) => (found.unsure.has(step) ? undefined : found.signs.get(step)));
  return entries.filter(({ sign = 0 }, index) => signsByBalance[index] === -sign);
}
