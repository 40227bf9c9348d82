import { compact } from 'es-toolkit';
import type { Visit } from '../../visit';
import type { Change } from '../approvals/change-words';
import { getNewValue } from '../approvals/proposal';

/** What an officer should ask the author of a split before approving. */
export function listSplitDoubts({ t }: Visit, changes: readonly Change[]): string[] {
  const find = (name: string) => changes.find(({ field }) => field === name);
  const readAmount = (name: string) => Number(getNewValue(changes, name)[0]?.money?.amount);
  const isCorrection = Boolean(find('happenedAt')?.before.length);
  const payTo = find('payTo');
  return compact([
    isCorrection && payTo?.before[0]?.text !== payTo?.after[0]?.text && t('split.doubts.payTo'),
    readAmount('shopPriceWithTax') > 2 * readAmount('total') && t('split.doubts.shopPrice'),
  ]);
}
