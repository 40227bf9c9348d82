// How deliveries change the state of a joint sale. A member may be credited an advance when its goods are weighed,
// before the buyer pays.
import { addMoney, ifSet } from '@jointly/kernel';
import { lotsAfterCorrection } from './corrected-lots';
import type { SaleData } from './events';
import { noteAdvanceItem } from './moved-days';
import { withOpenItem } from './open-items';
import { creditedTo, ofMembers, withoutSharedProceeds, type Sale } from './state';

/** Adds a delivery in place of the one that it `corrects`. A quantity of zero only removes that one. */
export function withDelivery(sale: Sale, data: SaleData<'SaleDelivered'>): Sale {
  const { enterpriseId, deliveryId, corrects, grade, quantity, weighedAt, plots, amount, creditId, tradedAt } = data;
  const earlierEntry = sale.deliveries.get(corrects ?? '');
  // For a corrected delivery, `amount` is only the change of its advance.
  const advance = earlierEntry ? addMoney(earlierEntry.advance, amount) : amount;
  const details = ifSet({ plots, tradedAt, creditId: amount.minor > 0 ? creditId : earlierEntry?.creditId });
  const delivery = {
    enterpriseId,
    grade,
    quantity,
    weighedAt,
    advance,
    ...details,
    ...noteAdvanceItem(earlierEntry, data),
  };
  const otherDeliveries = sale.deliveries.delete(corrects ?? '');
  const deliveries = quantity.value === '0' ? otherDeliveries : otherDeliveries.set(deliveryId, delivery);
  return withAdvance({ ...sale, deliveries, lots: lotsAfterCorrection(sale, data) }, data);
}

/** Adds an advance to the member's credits. The proceeds then have to be shared again. */
export function withAdvance(
  sale: Sale,
  { enterpriseId, amount, creditId }: SaleData<'SaleDelivered' | 'SaleAdvanceCorrected'>,
) {
  const { advances, inAll, ...credit } = creditedTo(sale, enterpriseId);
  const newCredit = { ...credit, advances: addMoney(advances, amount), inAll: addMoney(inAll, amount) };
  const credits = sale.credits.set(enterpriseId, newCredit);
  return withOpenItem({ ...withoutSharedProceeds(sale), credits }, creditId, ofMembers, amount);
}
