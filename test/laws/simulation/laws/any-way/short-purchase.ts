// Enters a purchase at a known price, and its invoice together with the inspection.
import * as domain from '@jointly/domain';
import { kg, paper } from '@jointly/domain/testing';
import { acceptWithInvoice, describeSeed } from '../../moves/purchase-known-price';
import { receipt } from '../../moves/record-statements';
import { created, type Play } from '../../play';
import { sumQuantities, sumValue, toMoney, toPrice, type Case, type Way } from './cases';

function buy(play: Play, papers: Case): void {
  const { rows, unitPrice, freight, taxPercent } = papers;
  const charges = freight > 0 ? [{ kind: 'FREIGHT' as const, amount: toMoney(freight) }] : [];
  const statement = {
    ...describeSeed(play),
    tiers: [{ from: '0', unitPrice: toPrice(unitPrice) }],
    charges,
    maximumQuantity: kg(sumQuantities(papers)),
    priceAlone: toPrice(papers.priceAlone),
    comparisonEvidence: papers.isProven ? receipt : paper,
  };
  const purchaseId = created(play.officer(domain.BuyAtKnownPrice, statement), 'purchaseId');
  const order = { purchaseId, termsVersion: 1, maximumLandedUnitPrice: toPrice(2 * unitPrice) };
  for (const { enterpriseId, quantity } of rows)
    play.member(domain.MakeCommitment, { ...order, enterpriseId, quantity: kg(quantity) });
  play.officer(domain.ConfirmPurchase, { purchaseId });
  const tax = taxPercent > 0 && { taxRate: String(taxPercent / 100) };
  const goods = { kind: 'GOODS' as const, amount: toMoney(sumValue(papers)) };
  acceptWithInvoice(
    play,
    purchaseId,
    sumQuantities(papers),
    [goods, ...charges].map((line) => ({ ...line, ...tax })),
  );
}

export const shortPurchase: Partial<Way> = { PURCHASE: buy };
