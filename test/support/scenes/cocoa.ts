import { proposals, verdict } from '../harness/client';
import { caughtUp } from '../harness/caught-up';
import type { SpawnedServer } from '../harness/spawned-server';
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

/** The first member delivers 100 kg, which go to the buyer as the lot W-1. */
export async function cocoaSent(village: Village): Promise<{ saleId: string; lotId: string }> {
  const { coordinator, inspector } = village.by;
  const { enterpriseId, by: delegate } = village.members[0]!;
  const saleId = await openCocoa(village);
  const goods = { grade: 'ordinary', quantity: kg(100) };
  await delegate.does('promiseToSell', { saleId, enterpriseId, promised: [goods] });
  await contractCocoa(village, saleId);
  const delivery = { saleId, enterpriseId, ...goods, weighedAt: '2026-01-05T01:00:00Z', evidence };
  await coordinator.does('decide', verdict(await inspector.does('recordSaleDelivery', delivery, proposals)));
  const { jointSale } = await coordinator.ask(
    `{ jointSale(id: "${saleId}") { parts(first: 5) { nodes { deliveries { deliveryId: id } } } } }`,
  );
  const { deliveries } = jointSale.parts.nodes[0];
  const { lotId } = await inspector.does('sendSaleLot', { saleId, reference: 'W-1', deliveries }, 'lotId');
  return { saleId, lotId };
}

/** The buyer is billed 300 for that lot. Resolves to the sale's id. */
export async function cocoaBilled(village: Village): Promise<string> {
  const { coordinator } = village.by;
  const { saleId, lotId } = await cocoaSent(village);
  await coordinator.does('recordSaleLotResult', { lotId, accepted: kg(100), evidence });
  await coordinator.does('closeSaleDeliveries', { saleId });
  return saleId;
}

export async function buyerPays(server: SpawnedServer, { by, supplierId }: Village, amount: number): Promise<void> {
  await caughtUp(server);
  const party = { kind: 'SUPPLIER', id: supplierId };
  const payment = { party, direction: 'IN', amount: birr(amount), paidAt: '2026-01-05T02:00:00Z', reference: 'Cocoa' };
  await by.cashier.does(
    'decide',
    verdict(await by.treasurer.does('enterPayments', { payments: [payment] }, proposals)),
  );
  await caughtUp(server);
}
