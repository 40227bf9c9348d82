// A bank statement may end with its totals, one row for each direction, under a name that is not known as "total".
import { sumBy } from 'es-toolkit';
import type { Payment } from './entry';

/** Fewer payments often add up to another by chance. A row without a text is suspect anyway, so two are enough. */
const leastPayments = 4;

/**
 * Adds a doubt to each of the last two rows that may be a total. Such a row is the sum of the others in its direction,
 * like 100 after 10, 20, 30 and 40. The row beside it is doubted too if it has the same text.
 */
export function doubtTotals(payments: readonly Payment[]): void {
  const lastRows = payments.slice(-2);
  const total = lastRows.find((row) => {
    const others = payments.filter((payment) => payment !== row && payment.sign === row.sign);
    const hasEnough = others.length >= (row.text ? leastPayments : 2);
    return hasEnough && sumBy(others, ({ amount }) => amount) === row.amount;
  });
  for (const row of lastRows) if (total && row.text === total.text) row.doubts.push('MAY_BE_TOTAL');
}
