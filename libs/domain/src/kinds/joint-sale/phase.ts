// The phase of a sale follows from what was delivered, judged and paid.
import type { Static } from '@sinclair/typebox';
import { sumBy } from 'es-toolkit';
import { enumSchema } from '@jointly/kernel';
import { ofMembers, type Sale } from './state';

export const salePhases = enumSchema(
  'JointSalePhase',
  'The phase of a joint sale. It follows from what happened and is never set.',
  {
    OPEN: 'Members promise what they will hand over, and buyers’ offers are compared.',
    CONTRACTED: 'A buyer’s contract is approved.',
    COLLECTING: 'Members hand over, and lots go to the buyer.',
    DELIVERED: 'The buyer has judged every lot and still owes something.',
    PAID: 'The buyer has paid.',
    PAID_OUT: 'Members have received what is due to them.',
    CLOSED: 'Everything is paid, including suppliers.',
    CANCELLED: 'It was cancelled before anything was handed over.',
  },
);
export type JointSalePhase = Static<typeof salePhases>;

/** Whether something is still to be paid for a purpose: the id of a lot, `ofBuyer`, `ofMembers` or `ofSuppliers`. */
export const isOpen = ({ open }: Sale, purpose: string): boolean => open.get(purpose, 0) > 0;

/** Whether members will deliver nothing more, and the buyer has judged everything. */
function isJudged({ ended, deliveries, lots }: Sale): boolean {
  const sentDeliveryCount = sumBy([...lots.values()], (lot) => lot.deliveries.length);
  return ended && sentDeliveryCount === deliveries.size && lots.every(({ result }) => result !== undefined);
}

/** Whether all income is known, so that the members' final parts can be calculated. */
export const isComplete = (sale: Sale): boolean =>
  isJudged(sale) && sale.lots.every((_lot, lotId) => !isOpen(sale, lotId));

export function salePhase(sale: Sale): JointSalePhase {
  if (sale.status === 'CANCELLED') return 'CANCELLED';
  if (!sale.contract) return 'OPEN';
  if (!isJudged(sale)) return sale.deliveries.isEmpty() && !sale.ended ? 'CONTRACTED' : 'COLLECTING';
  if (!isComplete(sale) || sale.lots.some(({ correctedContract }) => !!correctedContract)) return 'DELIVERED';
  if (!sale.shared?.isFinal || isOpen(sale, ofMembers)) return 'PAID';
  return sale.open.every((count) => count === 0) ? 'CLOSED' : 'PAID_OUT';
}
