// The phase of a sale follows from what was delivered, judged and paid. Members' deliveries go to the buyer in lots.
// The buyer "judges" a lot by saying how much of it is accepted.
import type { Static } from '@sinclair/typebox';
import { sumBy } from 'es-toolkit';
import { enumSchema } from '@jointly/kernel';
import { awaitsWeights, ofMembers, type Lot, type Sale } from './state';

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
export function isJudged(sale: Sale): boolean {
  const { ended, deliveries, lots } = sale;
  if (awaitsWeights(sale)) return false;
  const sentDeliveryCount = sumBy([...lots.values()], (lot) => lot.deliveries.length);
  return ended && sentDeliveryCount === deliveries.size && lots.every(({ result }) => result !== undefined);
}

/**
 * Whether the buyer has settled every bill that it has got, and gets no further lot. A gain that was shared counts while
 * this holds, even if a corrected bill is still to come.
 */
export const isPaidAsBilled = (sale: Sale): boolean =>
  isJudged(sale) && sale.lots.every((_lot, lotId) => !isOpen(sale, lotId));

export const awaitsCorrectedBill = ({ correctedContract }: Lot): boolean => correctedContract !== undefined;

/** Whether all income is known, so that the members' final parts can be calculated. */
export const isComplete = (sale: Sale): boolean => isPaidAsBilled(sale) && !sale.lots.some(awaitsCorrectedBill);

export function salePhase(sale: Sale): JointSalePhase {
  if (sale.status === 'CANCELLED') return 'CANCELLED';
  if (!sale.contract) return 'OPEN';
  const awaitsFirstDelivery = sale.deliveries.isEmpty() && !sale.ended;
  if (!isJudged(sale)) return awaitsFirstDelivery ? 'CONTRACTED' : 'COLLECTING';
  if (!isComplete(sale)) return 'DELIVERED';
  const areMembersPaid = sale.shared?.isFinal === true && !isOpen(sale, ofMembers);
  // With `gateCorrection`, the traders' prices were corrected, and the proceeds have to be shared again.
  if (!areMembersPaid || sale.gateCorrection) return 'PAID';
  const isEverythingPaid = sale.open.every((openItemCount) => openItemCount === 0);
  return isEverythingPaid ? 'CLOSED' : 'PAID_OUT';
}
