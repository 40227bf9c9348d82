// Enters a sale with its known buyer and one weighing sheet. Its proceeds are shared by themselves.
import { PromiseToSell } from '@jointly/domain';
import { kg } from '@jointly/domain/testing';
import { openSale } from '../../moves/sale';
import { approveAtDeadline, confirmWithResult, knownBuyerAt } from '../../moves/sale-known-buyer';
import { buyerPays, carrierId, sumQuantities, toMoney, toPrice, type Way } from './cases';

const grade = 'ordinary';

export const shortSale: Partial<Way> = {
  SALE(play, papers) {
    const { rows, unitPrice, priceAlone, freight } = papers;
    const saleId = openSale(play, knownBuyerAt(play, toPrice(unitPrice), toPrice(priceAlone)));
    const deliveries = rows.map(({ enterpriseId, quantity }) => ({ enterpriseId, grade, quantity: kg(quantity) }));
    for (const { enterpriseId, ...promised } of deliveries)
      play.member(PromiseToSell, { saleId, enterpriseId, promised: [promised] });
    approveAtDeadline(play, saleId);
    const costs = freight > 0 ? [{ what: 'Transport', amount: toMoney(freight), supplierId: carrierId }] : [];
    confirmWithResult(play, saleId, { deliveries, costs }, sumQuantities(papers));
    buyerPays(play);
  },
};
