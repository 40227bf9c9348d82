import { proposals, verdict } from '../harness/client';
import { birr, evidence, kg, opening, type Village } from './village';

/**
 * Opens a purchase in bags of 50 kg, and returns its id. Three members demand 600 kg in all. The demand is closed, and
 * the price of buying alone, 700 a kg, is verified.
 */
export async function demanded({ by, clusterId, members, ...village }: Village): Promise<string> {
  const { coordinator, verifier } = by;
  const open = opening({ by, clusterId, members, ...village });
  const inBags = { ...open, terms: { ...open.terms, packSize: '50' } };
  const { purchaseId } = await coordinator.does('openBulkPurchase', inBags, 'purchaseId');
  const enterpriseIds = members.map(({ enterpriseId }) => enterpriseId);
  await coordinator.does('inviteEnterprises', { purchaseId, enterpriseIds });
  for (const [index, { by: member, enterpriseId }] of members.entries())
    await member.does('registerDemand', { purchaseId, enterpriseId, quantity: kg((index + 1) * 100), termsVersion: 1 });
  await coordinator.does('closeDemand', { purchaseId });
  const quoted = { basis: 'STANDALONE', source: 'Merkato list', quotedAt: '2026-01-04T00:00:00Z', evidence };
  const schedule = [{ from: '0', unitPrice: birr('700') }];
  const declared = await coordinator.does('declareBaseline', { purchaseId, ...quoted, schedule }, proposals);
  await verifier.does('decide', verdict(declared));
  return purchaseId as string;
}
