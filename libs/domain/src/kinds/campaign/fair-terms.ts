// Checks a trade fair's deadline for joining (`closesAt`), its day (`heldAt`) and the total of its budget.
import { days, inputRefusal, later, money, sumAmounts, type Instant } from '@jointly/kernel';
import { moneyRefusal } from '../../joint-action/amounts';
import type { BudgetLine, FairTerms } from './events';
import { refusal } from './refusals';
import type { Campaign } from './state';

/**
 * Refuses terms that nobody could join.
 * @param prefix the path of the terms in the input, such as "fair.", so that a refusal names the right field
 */
export function fairRefusal(
  { currency }: Pick<Campaign, 'currency'>,
  { lines, closesAt, heldAt }: FairTerms & { readonly lines: readonly BudgetLine[] },
  now: Instant,
  prefix = '',
) {
  const field = `${prefix}closesAt`;
  if (closesAt <= now) return refusal('DEADLINE_PASSED', { field });
  // A day has 25 hours when the clocks go back.
  if (closesAt > later(heldAt, days(25 / 24))) return inputRefusal(field, 'must not be after the day of the fair');
  const total = money(sumAmounts(lines), currency);
  if (total.minor === 0) return refusal('AMOUNT_NOT_POSITIVE', { field: 'lines.0.amount' });
  return moneyRefusal({ currency }, total, 'lines');
}
