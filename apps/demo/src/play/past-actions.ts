import type { ServerClock } from '../clock';
import { paper } from '../evidence';
import { requireMember, type Cast } from '../founding';
import { embroidery, offcuts, thread } from '../story/past-actions';

type PastAction = Pick<typeof thread, 'daysAgo' | 'quantities'>;

/** The garment makers' coordinator records three past actions, and their treasurer approves each. */
export async function recordPastActions(cast: Cast, clock: ServerClock): Promise<void> {
  const { coordinator, treasurer } = cast.by;
  function record({ daysAgo, quantities, ...statement }: PastAction, details: object = {}) {
    const rows = quantities.map((quantity, index) => ({
      enterpriseId: requireMember(cast, index).enterpriseId,
      quantity: String(quantity),
    }));
    const input = { ...statement, ...details, happenedAt: clock.in(-daysAgo), rows };
    return coordinator.propose('recordJointAction', input, treasurer);
  }
  await record(offcuts);
  await record(thread, {
    evidence: paper('Invoice H-2291', '400 cones of sewing thread: 720.00 USD', 'Freight: 36.00 USD'),
    comparisonEvidence: paper('Receipt of a shop', '1 cone of sewing thread: 2.40 USD'),
    comparedAt: clock.in(-thread.daysAgo - 5),
  });
  await record(embroidery, {
    supplierId: cast.suppliers['chamber'],
    evidence: paper('Invoice CC-118', '30 hours on the embroidery machine: 180.00 USD'),
  });
}
