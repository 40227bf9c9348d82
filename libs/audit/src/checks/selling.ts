// Checks joint sales.
import type { JointSaleEvent } from '@jointly/domain';
import type { Invariant } from './check';

/** Checks that each delivery of a member is in only one of the lots that are sent to buyers, across all sales. */
export function soldOnce(): Invariant<JointSaleEvent> {
  const lotOfDelivery = new Map<string, string>();
  const deliveriesOfLot = new Map<string, readonly string[]>();
  return ({ type, data }) => {
    if (type !== 'SaleLotSent') return [];
    const { lotId, deliveries } = data;
    // A later event of the same lot replaces its content.
    for (const id of deliveriesOfLot.get(lotId) ?? []) lotOfDelivery.delete(id);
    const ids = deliveries.map(({ deliveryId }) => deliveryId);
    deliveriesOfLot.set(lotId, ids);
    return ids.flatMap((id) => {
      const earlierLotId = lotOfDelivery.get(id);
      lotOfDelivery.set(id, lotId);
      return earlierLotId === undefined ? [] : [`${id} is in ${earlierLotId} already`];
    });
  };
}
