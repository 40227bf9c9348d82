// Compares the bills of a round with corrected prices alone. Only what was billed counts, whatever has changed since.
import { Decimal } from '@jointly/kernel';
import { amountRefusal } from '../../../joint-action/amounts';
import { getOrThrow } from '../../../framework/get-or-throw';
import type { RoundData } from '../events';
import type { Sums } from '../events/billing';
import type { Articles } from '../price-list/price-list';
import type { Round } from '../state';
import { compareGoods, keepDeliveredGoods, type GoodsLine } from './member-bill';

type Comparisons = RoundData<'RoundComparedAgain'>['members'];

/** Lists the members whose billed goods cost another amount alone by these articles. Impossible amounts are left out. */
export const listChangedComparisons = (round: Round, articles: Articles): Comparisons =>
  [...round.bills.sortBy((_bill, member) => member)].flatMap(([enterpriseId, { lines, sums }]) => {
    const goods = lines.filter((line): line is GoodsLine => line.kind === 'GOODS');
    const { alone } = compareGoods(round, articles, keepDeliveredGoods(round, goods));
    const isPossible = amountRefusal(new Decimal(alone), 'priceAlone') === undefined;
    return isPossible && sums.covered > 0 && alone !== sums.alone ? [{ enterpriseId, alone }] : [];
  });

const addToSaving = (sums: Sums, minor: number): Sums => ({
  ...sums,
  alone: sums.alone + minor,
  saving: sums.saving + minor,
});

export function withComparisons(round: Round, comparisons: Comparisons): Round {
  let { bills, billing } = round;
  for (const { enterpriseId, alone } of comparisons) {
    const bill = getOrThrow(bills, enterpriseId);
    const change = alone - bill.sums.alone;
    bills = bills.set(enterpriseId, { ...bill, sums: addToSaving(bill.sums, change) });
    billing &&= { ...billing, sums: addToSaving(billing.sums, change) };
  }
  return { ...round, bills, ...(billing && { billing }) };
}
