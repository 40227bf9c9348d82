// Adds up the lines of a batch, which is a run of dues or an opening list with the balances that a book begins with.
import { sumBy } from 'es-toolkit';
import { money, orThrow, type Money } from '@jointly/kernel';
import type { BatchLine } from './events';

type Line = Pick<BatchLine, 'kind' | 'amount'>;

/** A line's signed amount in minor units: above zero for what the book has or is owed, and below zero for the rest. */
export function asDebit({ kind, amount: { minor } }: Line): number {
  const isOwedByBook = ['PAYABLE', 'CAPITAL', 'LOAN', 'TAX'].includes(kind);
  return isOwedByBook ? -minor : minor;
}

/** An overdraft is below zero, and so is tax that the tax office will refund. */
export const mayBeNegative = ({ kind }: Line): boolean => kind === 'BANK' || kind === 'TAX';

/** Returns the currency that all lines of a batch share. There has to be a line. */
export const currencyOfLines = ([first]: readonly Line[]) =>
  orThrow(first, 'the first line of a batch').amount.currency;

/** What dues charge in total, or what an opening list leaves for the reserve. There has to be a line. */
export const totalOfLines = (lines: readonly Line[]): Money => money(sumBy(lines, asDebit), currencyOfLines(lines));
