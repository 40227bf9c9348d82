// What the correction of a delivery does to the lot that it was sent in.
import { partId, type Quantity } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import type { Lot, Sale } from './state';

interface Correction {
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
 * The corrected delivery takes the place of the wrong one. A lot has one grade, so a delivery of another grade becomes
 * a lot of its own, under the same waybill.
 */
export function lotsAfterCorrection(sale: Sale, correction: Correction): Sale['lots'] {
  const { deliveryId, grade, quantity } = correction;
  const wrongId = correction.corrects ?? correction.movedFrom;
  const containingLot = wrongId && findLotWithDelivery(sale, wrongId);
  if (!containingLot) return sale.lots;
  const { lotId, lot } = containingLot;
  const firstWeight = getOrThrow(sale.deliveries, wrongId).quantity.value;
  const otherDeliveries = lot.deliveries.filter((sent) => sent.deliveryId !== wrongId);
  // A second weighing stands, since it did not rest on the first one.
  const secondWeighing = lot.deliveries.find(
    (sent) => sent.deliveryId === wrongId && sent.quantity.value !== firstWeight,
  );
  const corrected = { deliveryId, quantity: secondWeighing?.quantity ?? quantity };
  const lotsWithoutWrong =
    otherDeliveries.length > 0
      ? sale.lots.set(lotId, { ...lot, deliveries: otherDeliveries })
      : sale.lots.delete(lotId);
  if (quantity.value === '0') return lotsWithoutWrong;
  if (grade === lot.grade || otherDeliveries.length === 0)
    return sale.lots.set(lotId, { ...lot, grade, deliveries: [...otherDeliveries, corrected] });
  const ownLot = { reference: lot.reference, sentBy: lot.sentBy, grade, deliveries: [corrected] };
  return lotsWithoutWrong.set(partId('lot', lotId, deliveryId), ownLot);
}
