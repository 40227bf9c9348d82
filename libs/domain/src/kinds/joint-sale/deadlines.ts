import type { Deadline } from '@jointly/kernel';
import { requireExisting } from '../../framework/existing';
import { progressDeadline, progressDeadlines, progressPublished } from '../../parts/progress';
import type { JointSaleEvent } from './events';
import { sumGradedQuantities } from './rules';
import type { JointSaleState } from './state';

/**
 * Before there is a contract, members are told how much of the target is promised, in coarse steps. After that, the
 * time to deliver ends.
 */
export function saleDeadlines(state: JointSaleState): readonly Deadline[] {
  if (state.status !== 'UNDERWAY') return [];
  const { contract, ended } = state;
  if (!contract) return progressDeadlines(state);
  return ended ? [] : [{ name: 'handOver', due: contract.deliveryDueAt }];
}

export function passSaleDeadline(state: JointSaleState, { name }: Deadline): readonly JointSaleEvent[] {
  const { saleId, promises, terms, openedIn } = requireExisting(state);
  // No member knows the event id `openedIn`. It shifts the steps a little, so that they reveal no exact quantity.
  return name === progressDeadline
    ? [progressPublished(sumGradedQuantities([...promises.values()].flat()), terms.target, openedIn)]
    : [{ type: 'SaleHandOverEnded', data: { saleId } }];
}
