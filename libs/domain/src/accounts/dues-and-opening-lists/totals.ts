import { sumBy } from 'es-toolkit';
import { money, type Money } from '@jointly/kernel';
import type { BatchLine } from './events';

type Line = Pick<BatchLine, 'kind' | 'amount'>;

/** In minor units. Above zero for what the book has or is owed, and below zero for debts, loans and capital. */
export const asDebit = ({ kind, amount: { minor } }: Line): number =>
  kind === 'PAYABLE' || kind === 'CAPITAL' || kind === 'LOAN' ? -minor : minor;

/** What dues charge in total, or what an opening list leaves for the reserve. There has to be a line. */
export const totalOfLines = (lines: readonly Line[]): Money => money(sumBy(lines, asDebit), lines[0]!.amount.currency);
