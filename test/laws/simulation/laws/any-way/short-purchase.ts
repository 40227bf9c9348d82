// Enters a purchase at a known price, and its invoice together with the inspection.
import * as domain from '@jointly/domain';
import { kg, paper } from '@jointly/domain/testing';
import { describeSeed } from '../../moves/purchase-known-price';
import { receipt } from '../../moves/record-statements';
import { created, type Play } from '../../play';
import { sumQuantities, toMoney, toPrice, type Case, type Way } from './cases';
import { listFreight, listInvoiceLines, sumInvoice } from './invoice';
import { orderAtQuotedMaximum } from './presets';

function buy(play: Play, papers: Case): void {
  const statement = {
    ...describeSeed(play),
    tiers: [{ from: '0', unitPrice: toPrice(papers.unitPrice) }],
    charges: listFreight(papers.freight),
    taxRate: papers.taxRate,
    freightTaxRate: papers.freightTaxRate,
    minimumQuantity: kg(sumQuantities(papers)),
    maximumQuantity: kg(sumQuantities(papers)),
    priceAlone: toPrice(papers.priceAlone),
    comparisonEvidence: papers.isProven ? receipt : paper,
  };
  const purchaseId = created(play.officer(domain.BuyAtKnownPrice, statement), 'purchaseId');
  orderAtQuotedMaximum(play, purchaseId, papers);
  const accepted = kg(sumQuantities(papers));
  const deliveryId = created(play.officer(domain.RecordDelivery, { purchaseId, quantity: accepted }), 'deliveryId');
  const invoice = { number: '1', lines: listInvoiceLines(papers), total: toMoney(sumInvoice(papers)), evidence: paper };
  play.officer(domain.InspectDelivery, { purchaseId, deliveryId, accepted, rejected: kg(0), isLast: true, invoice });
}

export const shortPurchase: Partial<Way> = { PURCHASE: buy };
