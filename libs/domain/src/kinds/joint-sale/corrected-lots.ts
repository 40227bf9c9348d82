// What the correction of a delivery does to the lot that it was sent in.
import { partId, type Quantity } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import type { Lot, Sale } from './state';

export interface Correction {
  readonly deliveryId: string;
  readonly grade: string;
  readonly quantity: Quantity;
  readonly corrects?: string;
  readonly movedFrom?: string;
}

/** Finds the lot that contains a delivery, and the lot's id. */
export function findLotWithDelivery({ lots }: Sale, id: string): { lotId: string; lot: Lot } | undefined {
  const entry = lots.findEntry(({ deliveries }) => deliveries.some(({ deliveryId }) => deliveryId === id));
  if (!entry) return undefined;
  const [lotId, lot] = entry;
  return { lotId, lot };
}

/**
 * Returns the sale's lots with the corrected delivery in place of the wrong one. A lot has only one grade. So if the
 * correction changes the grade and the lot has other deliveries, the delivery gets its own lot under the same waybill.
 */
export function lotsAfterCorrection(sale: Sale, correction: Correction): Sale['lots'] {
  const { deliveryId, grade, quantity } = correction;
  const wrongId = correction.corrects ?? correction.movedFrom;
  const containingLot = wrongId && findLotWithDelivery(sale, wrongId);
  if (!containingLot) return sale.lots;
  const { lotId, lot } = containingLot;
  const firstWeight = getOrThrow(sale.deliveries, wrongId).quantity.value;
  const otherDeliveries = lot.deliveries.filter((lotDelivery) => lotDelivery.deliveryId !== wrongId);
  // A weight in the lot that differs from the first weight comes from a second weighing. The correction keeps it.
  const secondWeighing = lot.deliveries.find(
    (lotDelivery) => lotDelivery.deliveryId === wrongId && lotDelivery.quantity.value !== firstWeight,
  );
  const correctedDelivery = { deliveryId, quantity: secondWeighing?.quantity ?? quantity };
  const lotsWithoutWrong =
    otherDeliveries.length > 0
      ? sale.lots.set(lotId, { ...lot, deliveries: otherDeliveries })
      : sale.lots.delete(lotId);
  if (quantity.value === '0') return lotsWithoutWrong;
  if (grade === lot.grade || otherDeliveries.length === 0)
    return sale.lots.set(lotId, { ...lot, grade, deliveries: [...otherDeliveries, correctedDelivery] });
  const ownLot = { reference: lot.reference, sentBy: lot.sentBy, grade, deliveries: [correctedDelivery] };
  return lotsWithoutWrong.set(partId('lot', lotId, deliveryId), ownLot);
}
