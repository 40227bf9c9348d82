// One joint action of each kind, in the first quarter of 2026.
import { caughtUp } from '../../../support/harness/caught-up';
import { moveClock } from '../../../support/harness/client';
import type { SpawnedServer } from '../../../support/harness/spawned-server';
import { cheeseDelivered } from '../../../support/scenes/cheese';
import { buyerPays, cocoaBilled } from '../../../support/scenes/cocoa';
import { foundCompany, paysShares, registerCompany } from '../../../support/scenes/company';
import { agreed, billed } from '../../../support/scenes/mill';
import { statutes } from '../../../support/scenes/statutes';
import { birr, evidence, type Village } from '../../../support/scenes/village';
import { pressInService, slot } from '../../../support/scenes/workshop';

/** What a program asks about, by a name for people: the query that reads it, and its id. */
export type Subjects = Readonly<Record<string, { readonly query: string; readonly id: string }>>;

/** Opens a round in which each member orders 25 pieces of salt. */
export async function openRound(village: Village, agreementId: string, number: number, closesAt: string) {
  const round = { agreementId, number, clusterId: village.clusterId, closesAt };
  const { roundId } = await village.by.coordinator.does('openOrderRound', round, 'roundId');
  for (const { by, enterpriseId } of village.members)
    await by.does('setBasket', { roundId, enterpriseId, lines: [{ article: 'S1', quantity: '25' }] });
  return roundId as string;
}

async function playRound(village: Village): Promise<Subjects> {
  const { agreementId } = await agreed(village);
  const roundId = await openRound(village, agreementId, 1, '2026-01-20T14:00:00Z');
  await billed(village, roundId);
  return { agreement: { query: 'supplyAgreement', id: agreementId }, round: { query: 'orderRound', id: roundId } };
}

async function playCompany(server: SpawnedServer, village: Village): Promise<Subjects> {
  const rules = statutes({ SHARE_PRICE: '1000' });
  const plan = { clusterId: village.clusterId, title: 'REOP plc', registrationDueAt: '2027-01-01T00:00:00Z', rules };
  const { consortiumId } = await village.by.coordinator.does('proposeConsortium', plan, 'consortiumId');
  await foundCompany(village, consortiumId);
  await caughtUp(server);
  await paysShares(village, birr(1_000));
  await caughtUp(server);
  await registerCompany(village, consortiumId);
  return { company: { query: 'consortium', id: consortiumId } };
}

async function playPress(server: SpawnedServer, village: Village): Promise<Subjects> {
  const { by, enterpriseId } = village.members[0]!;
  const assetId = await pressInService(village);
  const hours = slot(7, '09:00', '12:00');
  const { bookingId } = await by.does('requestBooking', { assetId, enterpriseId, ...hours }, 'bookingId');
  await moveClock(server, new Date(hours.start).toISOString());
  await village.by.inspector.does('recordHandOver', { bookingId, condition: 'GOOD' });
  await moveClock(server, new Date(hours.end).toISOString());
  await village.by.inspector.does('recordReturn', { bookingId, condition: 'GOOD' });
  return { press: { query: 'sharedAsset', id: assetId }, booking: { query: 'booking', id: bookingId } };
}

async function playPurchase(server: SpawnedServer, village: Village): Promise<Subjects> {
  const purchaseId = await cheeseDelivered(server, village);
  const lines = [{ kind: 'GOODS', amount: birr(200) }];
  const invoice = { purchaseId, supplierId: village.supplierId, number: 'C-1', lines, evidence };
  await village.by.treasurer.does('recordInvoice', invoice);
  return { purchase: { query: 'bulkPurchase', id: purchaseId } };
}

export async function playJointActions(server: SpawnedServer, village: Village): Promise<Subjects> {
  const company = await playCompany(server, village);
  const saleId = await cocoaBilled(village);
  await buyerPays(server, village, 300);
  return {
    ...company,
    sale: { query: 'jointSale', id: saleId },
    ...(await playRound(village)),
    ...(await playPress(server, village)),
    ...(await playPurchase(server, village)),
  };
}
