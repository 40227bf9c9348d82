import { proposals, verdict } from '../harness/client';
import { birr, evidence, kg, type Village } from './village';

const grades = ['fermented', 'ordinary'];

/** Opens a joint sale of cocoa. Resolves to its id. */
export async function openCocoa({ by: { coordinator }, clusterId }: Village): Promise<string> {
  const terms = { target: kg(1_000), grades, priceAlone: 'Two named traders', advance: '0.5' };
  const item = { name: 'Cocoa', unit: 'kg', unitDecimals: 0 };
  const opening = { clusterId, title: 'Cocoa', item, terms };
  return (await coordinator.does('openJointSale', opening, 'saleId'))['saleId'];
}

/** A buyer takes it until March for 3 birr a kilogram, where traders pay 2. */
export async function contractCocoa({ by, supplierId }: Village, saleId: string): Promise<void> {
  const { coordinator, verifier, approver } = by;
  const prices = (amount: number) => grades.map((grade) => ({ grade, unitPrice: birr(amount) }));
  await verifier.does('noteGatePrices', { saleId, prices: prices(2), notedAt: '2026-01-05T00:00:00Z', evidence });
  const offer = { buyerId: supplierId, prices: prices(3), expiresAt: '2026-02-01T00:00:00Z', evidence };
  await coordinator.does('recordSaleOffer', { saleId, ...offer, deliveryDueAt: '2026-03-01T00:00:00Z' });
  const chosen = { saleId, buyerId: supplierId, reason: 'It pays most.' };
  await approver.does('decide', verdict(await coordinator.does('proposeSaleContract', chosen, proposals)));
}
