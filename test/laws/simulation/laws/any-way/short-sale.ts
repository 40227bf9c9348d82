// Enters a sale with its known buyer and one weighing sheet. Its proceeds are shared by themselves.
import { PromiseToSell } from '@jointly/domain';
import { kg } from '@jointly/domain/testing';
import { approveAtDeadline, confirmWithResult, knownBuyerAt } from '../../moves/sale-known-buyer';
import { sumQuantities, toPrice, type Way } from './cases';
import { grade, listSaleCosts, openSale } from './presets';

export const shortSale: Partial<Way> = {
  SALE(play, papers) {
    const { rows, unitPrice, priceAlone } = papers;
    const saleId = openSale(play, papers, knownBuyerAt(play, toPrice(unitPrice), toPrice(priceAlone)));
    const deliveries = rows.map(({ enterpriseId, quantity }) => ({ enterpriseId, grade, quantity: kg(quantity) }));
    for (const { enterpriseId, ...promised } of deliveries)
      play.member(PromiseToSell, { saleId, enterpriseId, promised: [promised] });
    approveAtDeadline(play, saleId);
    confirmWithResult(play, saleId, { deliveries, costs: listSaleCosts(papers) }, sumQuantities(papers));
  },
};
