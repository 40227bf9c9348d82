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

/** The lot that contains a delivery, with its id. */
export const findLotOf = ({ lots }: Sale, id: string): [string, Lot] | undefined =>
  lots.findEntry(({ deliveries }) => deliveries.some(({ deliveryId }) => deliveryId === id));

/**
 * The corrected delivery takes the place of the wrong one. A lot has one grade, so a delivery of another grade becomes
 * a lot of its own, under the same waybill.
 */
export function lotsAfterCorrection(sale: Sale, correction: Correction): Sale['lots'] {
  const { deliveryId, grade, quantity } = correction;
  const wrongId = correction.corrects ?? correction.movedFrom;
  const found = wrongId && findLotOf(sale, wrongId);
  if (!found) return sale.lots;
  const [lotId, lot] = found;
  const firstWeight = getOrThrow(sale.deliveries, wrongId).quantity.value;
  const others = lot.deliveries.filter((sent) => sent.deliveryId !== wrongId);
  // A second weighing stands, since it did not rest on the first one.
  const secondWeighing = lot.deliveries.find(
    (sent) => sent.deliveryId === wrongId && sent.quantity.value !== firstWeight,
  );
  const corrected = { deliveryId, quantity: secondWeighing?.quantity ?? quantity };
  const lots = others.length > 0 ? sale.lots.set(lotId, { ...lot, deliveries: others }) : sale.lots.delete(lotId);
  if (quantity.value === '0') return lots;
  if (grade === lot.grade || others.length === 0)
    return sale.lots.set(lotId, { ...lot, grade, deliveries: [...others, corrected] });
  const ownLot = { reference: lot.reference, sentBy: lot.sentBy, grade, deliveries: [corrected] };
  return lots.set(partId('lot', lotId, deliveryId), ownLot);
}
