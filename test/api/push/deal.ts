import { proposals, verdict } from '../../support/harness/client';
import { birr, evidence, kg, type Village } from '../../support/scenes/village';

/** Proposes goods at 8.00 a kg. The members are invited once it is approved. */
export async function proposeDeal({ by, clusterId, supplierId }: Village, name = 'Sugar') {
  const offer = {
    ...{ clusterId, supplierId, evidence, item: { name, unit: 'kg', unitDecimals: 0 } },
    ...{ tiers: [{ from: '0', unitPrice: birr(8) }], minimumQuantity: kg(10), maximumQuantity: kg(50_000) },
    ...{ maximumUnitPrice: birr(8), priceAlone: birr(10), comparedAt: '2025-12-30T00:00:00Z' },
    commitmentsCloseAt: '2026-01-15T09:00:00Z',
    comparisonEvidence: { ...evidence, sha256: 'b'.repeat(64) },
  };
  return by.coordinator.does('buyAtKnownPrice', offer, `purchaseId ${proposals}`);
}

export async function offerDeal(village: Village, name?: string): Promise<string> {
  const proposed = await proposeDeal(village, name);
  await village.by.approver.does('decide', verdict(proposed));
  return proposed['purchaseId'];
}
