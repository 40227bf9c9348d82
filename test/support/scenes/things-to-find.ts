// An association with something of each kind that the search finds, in two years.
import { caughtUp } from '../harness/caught-up';
import { moveClock, proposals, verdict } from '../harness/client';
import type { SpawnedServer } from '../harness/spawned-server';
import { agreed, billed, opened } from './mill';
import { birr, evidence, found, type Village } from './village';

/** Enters a payment by the member at this place. It waits for a second person. */
export function paid({ by, members }: Village, place: number, amount: string, reference: string, day: string) {
  const party = { kind: 'MEMBER', id: members[place]!.enterpriseId };
  const payment = { party, direction: 'IN', amount: birr(amount), paidAt: `${day}T06:00:00Z`, reference };
  return by.treasurer.does('enterPayments', { payments: [payment] }, proposals);
}

/** The first member is billed 371 and the second 159. The third takes part in nothing. */
export async function villageWithThingsToFind(server: SpawnedServer) {
  const village = await found(server, 'village', 3);
  const { by, members, clusterId } = village;
  const { coordinator, treasurer, cashier } = by;
  const firm = { name: 'Société N’Diaye', kind: 'FIRM', size: 'MICRO', clusterId, sector: 'Oil', isMember: true };
  await coordinator.does('registerEnterprise', firm);
  const roundId = await opened(village, (await agreed(village)).agreementId, 1);
  for (const [place, quantity] of ['70', '30'].entries()) {
    const { by: member, enterpriseId } = members[place]!;
    await member.does('setBasket', { roundId, enterpriseId, lines: [{ article: 'S1', quantity }] });
  }
  await billed(village, roundId, 'SU-4471');
  await caughtUp(server);
  await cashier.does('decide', verdict(await paid(village, 0, '9360', 'QK7-Harvest', '2026-01-05')));
  await moveClock(server, '2027-02-01T08:00:00.000Z');
  await cashier.does('decide', verdict(await paid(village, 1, '9360', 'ZZ9-Harvest', '2027-01-20')));
  const rent = { category: 'RENT', amount: birr(553), paidAt: '2027-01-21T06:00:00Z', reason: 'Storeroom', evidence };
  await cashier.does('decide', verdict(await treasurer.does('enterExpense', rent, proposals)));
  const fair = { clusterId, title: 'Harvest fair', purpose: 'Buyers', salesRule: 'There' };
  const { campaignId } = await coordinator.does('openCampaign', fair, 'campaignId');
  await caughtUp(server);
  return { village, roundId, campaignId: campaignId as string };
}
