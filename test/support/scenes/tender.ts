import { proposals, verdict } from '../harness/client';
import { birr, evidence, kg, opening, type Village } from './village';

/** A purchase of 600 kg in bags of 50 kg whose demand is closed and whose price alone, 700 a kg, is verified. Resolves to its id. */
export async function demanded({ by, clusterId, members, ...village }: Village): Promise<string> {
  const { coordinator, verifier } = by;
  const open = opening({ by, clusterId, members, ...village });
  const inBags = { ...open, terms: { ...open.terms, packSize: '50' } };
  const { purchaseId } = await coordinator.does('openBulkPurchase', inBags, 'purchaseId');
  const enterpriseIds = members.map(({ enterpriseId }) => enterpriseId);
  await coordinator.does('inviteEnterprises', { purchaseId, enterpriseIds });
  for (const [n, { by: member, enterpriseId }] of members.entries())
    await member.does('registerDemand', { purchaseId, enterpriseId, quantity: kg((n + 1) * 100), termsVersion: 1 });
  await coordinator.does('closeDemand', { purchaseId });
  const quoted = { basis: 'STANDALONE', source: 'Merkato list', quotedAt: '2026-01-04T00:00:00Z', evidence };
  const schedule = [{ from: '0', unitPrice: birr('700') }];
  const declared = await coordinator.does('declareBaseline', { purchaseId, ...quoted, schedule }, proposals);
  await verifier.does('decide', verdict(declared));
  return purchaseId as string;
}
