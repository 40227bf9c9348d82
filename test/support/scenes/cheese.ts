// A purchase that waits for its invoice, made over HTTP.
import { moveClock, proposals, verdict } from '../harness/client';
import type { SpawnedServer } from '../harness/spawned-server';
import { birr, evidence, kg, opening, type Village } from './village';
import { paysInFull } from './workshop';

export const shopPrice = { basis: 'STANDALONE', schedule: [{ from: '0', unitPrice: birr(12) }] };

/**
 * Each member orders 5 kg at 10.00. Resolves to the id of the purchase.
 * @param offerOverrides what differs in the supplier's offer
 * @param baselines the prices alone; by default, 12.00 in a shop
 * @param terms what differs in the purchase's terms; members pay a prepayment at once
 */
export async function cheeseDelivered(
  server: SpawnedServer,
  village: Village,
  offerOverrides: object = {},
  baselines: readonly object[] = [shopPrice],
  terms: object = {},
): Promise<string> {
  const { by, members, supplierId } = village;
  const { coordinator } = by;
  const cheese = {
    ...opening(village, { minimumQuantity: kg(10), ...terms }),
    item: { name: 'Cheese', unit: 'kg', unitDecimals: 3 },
  };
  const { purchaseId } = await coordinator.does('openBulkPurchase', cheese, 'purchaseId');
  await coordinator.does('inviteEnterprises', {
    purchaseId,
    enterpriseIds: members.map((member) => member.enterpriseId),
  });
  const fiveKilos = { purchaseId, quantity: kg(5), termsVersion: 1 };
  for (const { by, enterpriseId } of members) await by.does('registerDemand', { ...fiveKilos, enterpriseId });
  await coordinator.does('closeDemand', { purchaseId });
  const alone = { source: 'Shop', quotedAt: '2026-01-04T00:00:00Z', evidence };
  for (const baseline of baselines)
    await by.verifier.does(
      'decide',
      verdict(await coordinator.does('declareBaseline', { purchaseId, ...alone, ...baseline }, proposals)),
    );
  const offer = {
    purchaseId,
    supplierId,
    tiers: [{ from: '1', unitPrice: birr(10) }],
    charges: [],
    evidence,
    ...offerOverrides,
  };
  const { offerId } = await coordinator.does('recordOffer', { ...offer, expiresAt: '2026-03-01T00:00:00Z' }, 'offerId');
  await by.approver.does(
    'decide',
    verdict(await coordinator.does('awardDirectly', { offerId, reason: 'The only dairy.' }, proposals)),
  );
  for (const { by, enterpriseId } of members)
    await by.does('makeCommitment', { ...fiveKilos, enterpriseId, maximumLandedUnitPrice: birr(11) });
  if ('prepayment' in terms) for (const member of members) await paysInFull(village, member);
  await moveClock(server, '2026-02-11T08:00:00.000Z');
  await coordinator.does('confirmPurchase', { purchaseId });
  const quantity = kg(5 * members.length);
  const { deliveryId } = await coordinator.does('recordDelivery', { purchaseId, quantity }, 'deliveryId');
  await by.inspector.does('inspectDelivery', { deliveryId, accepted: quantity, rejected: kg(0) });
  return purchaseId;
}
