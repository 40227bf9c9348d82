// What the pages send without asking.
import * as domain from '@jointly/domain';
import { kg, oilCluster } from '@jointly/domain/testing';
import { orThrow } from '@jointly/kernel';
import { purchaseOf } from '../../moves/purchase-settling';
import type { knownBuyerAt } from '../../moves/sale-known-buyer';
import { created, type Play } from '../../play';
import { carrierId, sumQuantities, toMoney, type Case } from './cases';

export const grade = 'ordinary';

const opening = { clusterId: oilCluster, title: 'Seed', item: { name: 'Seed', unit: 'kg', unitDecimals: 3 } };

/** The order just reaches the minimum, so the members' maximum prices have no room to spare. */
export function openPurchase(play: Play, { rows, taxRate, freightTaxRate }: Case): string {
  const terms: domain.Terms = {
    taxRate,
    freightTaxRate,
    minimumQuantity: kg(sumQuantities({ rows })),
    minimumMembers: 1,
    demandClosesAt: play.inDays(100),
    commitmentsCloseAt: play.inDays(150),
    confirmationDays: 14,
    deliveryTolerance: '0.02',
    shortageRule: 'PRO_RATA',
    surplusRule: 'TO_ASSOCIATION',
    buyerOfRecord: 'ASSOCIATION_AS_PRINCIPAL',
    allocation: {
      GOODS: 'UNIFORM_PRICE',
      FREIGHT: 'PROPORTIONAL',
      DUTY: 'PROPORTIONAL',
      INSURANCE: 'PROPORTIONAL',
      FEE: 'PROPORTIONAL',
      OTHER: 'EQUAL',
    },
  };
  return created(play.officer(domain.OpenBulkPurchase, { ...opening, terms }), 'purchaseId');
}

/** Each member agrees to the maximum that its page proposes. Then the goods are ordered. */
export function orderAtQuotedMaximum(play: Play, purchaseId: string, { rows }: Case): void {
  for (const { enterpriseId, quantity } of rows) {
    const purchase = purchaseOf(play, purchaseId);
    const { highest } = orThrow(domain.quote(purchase, enterpriseId, kg(quantity), { banded: true }), 'the quote');
    const order = { purchaseId, termsVersion: purchase.termsVersion, enterpriseId, quantity: kg(quantity) };
    play.member(domain.MakeCommitment, { ...order, maximumLandedUnitPrice: highest.unitPrice });
  }
  play.officer(domain.ConfirmPurchase, { purchaseId });
}

export function openSale(play: Play, { rules, taxRate }: Case, knownBuyer?: ReturnType<typeof knownBuyerAt>): string {
  const terms: domain.SaleTerms = {
    target: kg(200),
    grades: [grade],
    priceAlone: 'Two traders, on the day.',
    advancesFrom: 'BUYER',
    overpaid: 'OWED',
    rejectsBorneBy: 'DELIVERERS',
    countedWeight: 'FIRST',
    ...(rules.salesTax && { taxRate }),
  };
  const answer = play.officer(domain.OpenJointSale, { ...opening, terms, ...(knownBuyer && { knownBuyer }) });
  return created(answer, 'saleId');
}

/** The association's commission is a cost without a supplier. */
export const listSaleCosts = ({ freight, commission }: Case) =>
  [
    { what: 'Transport', amount: toMoney(freight), supplierId: carrierId },
    { what: 'Commission', amount: toMoney(commission) },
  ].filter(({ amount }) => amount.minor > 0);
