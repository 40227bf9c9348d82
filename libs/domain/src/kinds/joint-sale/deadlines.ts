import type { Deadline } from '@jointly/kernel';
import { requireExisting } from '../../framework/existing';
import { progressDeadline, progressDeadlines, progressPublished } from '../../parts/progress';
import type { JointSaleEvent } from './events';
import { sumGradedQuantities } from './rules';
import type { JointSaleState } from './state';

/**
 * Lists what is due at a fixed time. Before there is a contract, that is the next publication of how much of the target
 * is promised, in coarse steps. Under a contract, it is the end of the time to deliver.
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
