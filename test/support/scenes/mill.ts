// A supply agreement with the village's supplier, made over HTTP.
import { proposals, verdict } from '../harness/client';
import { birr, evidence, type Village } from './village';

export const millPrices = [
  'Adama Mill\t\t\t\t\t\t',
  'Code\tName\tUnit\tCase\tPrice\tVAT\tShop price',
  'Flour\t\t\t\t\t\t',
  'F1\tWhite flour\tbag\t4\t100.00\t10%\t120.00',
  'F2\tTeff, brown\tkg\t25\t8.50\t0%\t',
  'Kitchen\t\t\t\t\t\t',
  'S1\tSalt\tpiece\t1\t5.00\t0%\t',
].join('\n');

/** Imports a price list and proposes it with these terms. */
export async function proposed({ by: { coordinator }, supplierId }: Village, text = millPrices, terms: object = {}) {
  const limits = text.includes('Available') && { choices: { answers: [{ question: 'LIMIT_FOR', answer: 'ALL' }] } };
  const { priceListId } = await coordinator.does('importPriceListFile', { supplierId, text, ...limits }, 'priceListId');
  const usual = { freight: birr(30), ceiling: birr(100_000_000), expiresAt: '2026-12-31T00:00:00Z' };
  const version = { supplierId, code: 'MILL', priceListId, terms: { ...usual, ...terms }, evidence };
  const proposal = await coordinator.does('proposeSupplyTerms', version, `agreementId ${proposals}`);
  return { proposal, agreementId: proposal['agreementId'] as string, priceListId: priceListId as string };
}

/** Proposes a supply agreement as `proposed` does, and has it approved. */
export async function agreed(...version: Parameters<typeof proposed>) {
  const { proposal, ...ids } = await proposed(...version);
  await version[0].by.approver.does('decide', verdict(proposal));
  return ids;
}

/** Closes a round whose baskets have 100 pieces of salt in all, and bills it. */
export async function billed(
  { by: { coordinator, inspector, treasurer } }: Village,
  roundId: string,
  number = 'A-1',
): Promise<void> {
  await coordinator.does('changeRoundDeadline', { roundId });
  await coordinator.does('placeRoundOrder', { roundId });
  await inspector.does('recordRoundReceipt', { roundId, lines: [] });
  await treasurer.does('recordRoundInvoice', { roundId, number, total: birr(530), evidence });
  await treasurer.does('billRound', { roundId });
}

/** Opens an order round under a supply agreement, and returns its id. */
export async function opened({ by, clusterId }: Village, agreementId: string, number: number): Promise<string> {
  const round = { agreementId, number, clusterId, closesAt: '2026-06-05T14:00:00Z' };
  return (await by.coordinator.does('openOrderRound', round, 'roundId'))['roundId'];
}
