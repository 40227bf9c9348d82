import { compact } from 'es-toolkit';
import type { Visit } from '../../visit';
import type { Change } from '../approvals/change-words';
import { getNewValue } from '../approvals/proposal';

/**
 * A split is an expense that one member paid and shares with others. This lists two warnings for the officer who
 * approves it: a correction changes where the others pay, or the shop price is more than twice what was paid.
 */
export function listSplitDoubts({ t }: Visit, changes: readonly Change[]): string[] {
  const find = (name: string) => changes.find(({ field }) => field === name);
  const readAmount = (name: string) => Number(getNewValue(changes, name)[0]?.money?.amount);
  // Every split has a day, so it is a correction if there is an earlier day.
  const isCorrection = Boolean(find('happenedAt')?.before.length);
  const payTo = find('payTo');
  return compact([
    isCorrection && payTo?.before[0]?.text !== payTo?.after[0]?.text && t('split.doubts.payTo'),
    readAmount('shopPriceWithTax') > 2 * readAmount('total') && t('split.doubts.shopPrice'),
  ]);
}
