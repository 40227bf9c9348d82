// Two clusters over a year, in which members buy together in some quarters and alone in others.
import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals, verdict } from '../../support/harness/client';
import type { SpawnedServer } from '../../support/harness/spawned-server';
import { flour } from '../../support/scenes/flour';
import { billed, opened } from '../../support/scenes/mill';
import { birr, evidence, found, plan, type Village } from '../../support/scenes/village';

/** What single members saved. */
export const loneSavings = { secondQuarter: 187.17, thirdQuarter: 143.29, runningQuarter: 119.63 };

/** The first members buy 600 kg in equal parts, which would have cost 660 alone. */
async function buy(village: Village, buyers: number, saved: number, day: string, changes: object = {}) {
  const { members, clusterId, by } = village;
  const rows = members.slice(0, buyers).map(({ enterpriseId }) => ({ enterpriseId, quantity: String(600 / buyers) }));
  const happenedAt = `${day}T06:00:00Z`;
  const figures = { amount: birr((660 - saved).toFixed(2)), costs: undefined, happenedAt, comparedAt: happenedAt };
  const bill = { uri: 'file:bill.pdf', sha256: day.replaceAll('-', '').repeat(8) };
  const input = flour(village, { clusterId, rows, evidence: bill, ...figures, ...changes });
  const recorded = await by.coordinator.does('recordJointAction', input, `recordId ${proposals}`);
  await by.treasurer.does('decide', verdict(recorded));
  return recorded['recordId'] as string;
}

/** Four members pay 530 for salt, which a shop sells for 700. */
async function orderSalt(village: Village): Promise<string> {
  const {
    supplierId,
    by: { coordinator, approver },
  } = village;
  const text = 'Code\tName\tUnit\tCase\tPrice\tVAT\tShop price\nS1\tSalt\tpiece\t1\t5.00\t0%\t7.00';
  const { priceListId } = await coordinator.does('importPriceListFile', { supplierId, text }, 'priceListId');
  const terms = { freight: birr(30), ceiling: birr(50_000), expiresAt: plan.endsAt };
  const pricesAlone = { quotedAt: plan.startsAt, evidence: { uri: 'file:shop.jpg', sha256: 'd'.repeat(64) } };
  const version = { supplierId, code: 'MILL', priceListId, terms, pricesAlone, evidence };
  const proposal = await coordinator.does('proposeSupplyTerms', version, `agreementId ${proposals}`);
  await approver.does('decide', verdict(proposal));
  const roundId = await opened(village, proposal['agreementId'], 1);
  for (const { by, enterpriseId } of village.members.slice(0, 4))
    await by.does('setBasket', { roundId, enterpriseId, lines: [{ article: 'S1', quantity: '25' }] });
  await billed(village, roundId);
  return roundId;
}

/** The fourth member takes part only in the first quarter, and the fifth never does. */
export async function playTwoClusters(server: SpawnedServer) {
  const pressers = await found(server, 'village', 5);
  const { coordinator } = pressers.by;
  const second = { name: 'Weavers', sector: 'Cloth', territory: 'Adama', stage: 'PRE_CLUSTER' };
  const { clusterId } = await coordinator.does('createCluster', second, 'clusterId');
  const weavers = { ...pressers, clusterId };
  const activities = [{ name: 'Visit the mill', dueAt: '2026-10-01T00:00:00Z' }, { name: 'Hold a fair' }];
  for (const cluster of [pressers, weavers])
    await coordinator.does('adoptClusterPlan', { ...plan, activities, clusterId: cluster.clusterId });
  const targets = [{ name: 'Saved', indicator: 'SAVED', value: '5000' }];
  await coordinator.does('adoptProgrammeStrategy', { title: 'Grow', endsAt: plan.endsAt, targets });
  const roundId = await orderSalt(pressers);
  const recordId = await buy(pressers, 3, 90, '2026-01-03');
  await buy(weavers, 3, 45, '2026-01-04');
  await moveClock(server, '2026-05-10T08:00:00Z');
  await buy(pressers, 1, loneSavings.secondQuarter, '2026-05-09');
  await moveClock(server, '2026-08-10T08:00:00Z');
  await buy(pressers, 3, 60, '2026-08-08');
  await buy(weavers, 1, loneSavings.thirdQuarter, '2026-08-09');
  await moveClock(server, '2026-10-12T08:00:00Z');
  await buy(pressers, 1, loneSavings.runningQuarter, '2026-10-09');

  /** Moves two joint actions of the first quarter to the weavers, and enters a lone purchase late. */
  async function changeFirstQuarter(): Promise<void> {
    await coordinator.doesApproved('correctCluster', { actionId: roundId, clusterId });
    await buy(weavers, 3, 93, '2026-01-03', { corrects: recordId });
    await buy(pressers, 1, 77, '2026-02-02');
    await caughtUp(server);
  }
  return { pressers, roundId, weaversId: clusterId as string, changeFirstQuarter };
}
