import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals, verdict, type Client } from '../../support/harness/client';
import { signedIn } from '../../support/harness/sign-in';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { flour, recordRows } from '../../support/scenes/flour';
import { birr, found, giveRole, plan, type Village } from '../../support/scenes/village';

async function foundVillage(memberCount: number) {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', memberCount, ['coordinator', 'treasurer', 'cashier']);
  const targets = [{ name: 'Saved', indicator: 'SAVED', level: 'OUTCOME', value: '2500' }];
  const adoptPlan = (clusterId: string) =>
    village.by.coordinator.does('adoptClusterPlan', { ...plan, clusterId, targets });
  await adoptPlan(village.clusterId);
  async function readTarget(reader: Client, clusterId = village.clusterId) {
    await caughtUp(server);
    const { cluster } = await reader.ask(`{ cluster(id: "${clusterId}") { targets { reached achieved standing } } }`);
    return cluster.targets[0];
  }
  async function readPage(reader: Client, path: string): Promise<string> {
    const answer = await (await signedIn(server, reader))(`/village${path}`);
    return answer.text();
  }
  return { server, village, adoptPlan, readTarget, readPage, member: village.members[0]!.by, ...village.by };
}

/** Each of the first members is billed 800 for what costs 1,000 alone. */
function buy(village: Village, buyerCount: number, changes: object = {}) {
  const day = '2026-01-03T08:00:00Z';
  const purchase = flour(village, {
    settlement: 'BILLED',
    happenedAt: day,
    comparedAt: day,
    rows: recordRows(village, ...Array<number>(buyerCount).fill(1)),
    amount: birr(800 * buyerCount),
    costs: undefined,
    priceAlone: birr(1000),
    ...changes,
  });
  return village.by.coordinator.doesApproved('recordJointAction', purchase);
}

async function writeOffLastMembersBill({ members, by }: Village): Promise<void> {
  const [{ id: itemId }] = (await members.at(-1)!.by.ask('{ myObligations { id } }')).myObligations;
  await by.treasurer.doesApproved('writeOff', { itemId, reason: 'It has closed.' });
}

const noFigure = { reached: null, achieved: null, standing: 'UNKNOWN' };

test.each([
  { memberCount: 3, onHome: '600.00', rounded: '500', ofOfficers: '-400' },
  { memberCount: 4, onHome: '800.00', rounded: '750', ofOfficers: '-200' },
])('The plan tells $memberCount members no more about a write-off than Home does', async (story) => {
  const { server, village, readTarget, readPage, member, treasurer } = await foundVillage(story.memberCount);
  const readHome = async () => (await member.ask('{ groupResults { saved { amount } } }')).groupResults.saved;
  const figure = { reached: story.rounded, achieved: story.rounded, standing: 'ON_TRACK' };
  await buy(village, story.memberCount);
  const inFirstQuarter = await readTarget(member);

  await step('the target has Home’s saving, rounded down', async () => {
    await moveClock(server, '2026-04-02T08:00:00Z');
    expect([await readTarget(member), await readHome()]).toEqual([figure, { amount: story.onHome }]);
  });

  await step('a write-off does not move it during the quarter, and neither did the purchase', async () => {
    await writeOffLastMembersBill(village);
    expect((await readTarget(treasurer)).achieved).toBe(story.ofOfficers);
    expect(await readTarget(member)).toEqual(figure);
    expect(inFirstQuarter).toEqual(noFigure);
  });

  await step('after that quarter, both are withheld, and the page says why', async () => {
    await moveClock(server, '2026-07-02T08:00:00Z');
    expect([await readTarget(member), await readHome()]).toEqual([noFigure, null]);
    expect(await readPage(member, `/clusters/${village.clusterId}`)).toContain(
      'Unlike the officers’ figure, the saving',
    );
  });
});

test('A target has only the savings of its own cluster, and is not behind for lack of the running quarter', async () => {
  const { server, village, adoptPlan, readTarget, member, coordinator } = await foundVillage(3);
  await buy(village, 3);
  const weavers = { name: 'Weavers', sector: 'Cloth', territory: 'Adama', stage: 'PRE_CLUSTER' };
  const { clusterId } = await coordinator.does('createCluster', weavers, 'clusterId');
  await adoptPlan(clusterId);
  await moveClock(server, '2026-06-20T08:00:00Z');
  expect(await readTarget(member)).toEqual({ reached: '500', achieved: '500', standing: 'INCOMPLETE' });
  expect(await readTarget(member, clusterId)).toEqual(noFigure);
});

test('The agency gets no sum for a cluster whose saving has moved to another, where it is written off', async () => {
  const { server, village, readPage, coordinator } = await foundVillage(3);
  const agency = await giveRole(server, village, 'agency', { role: 'PROGRAMME' });
  async function readSums() {
    await caughtUp(server);
    const { cluster } = await agency.ask(`{ cluster(id: "${village.clusterId}") {
      targets(byQuarter: true) { achieved } quarters { saved { amount } savedSoFar { amount } }
    } }`);
    return [cluster.targets[0].achieved, ...cluster.quarters];
  }
  const saved = { amount: '600.00' };
  await buy(village, 3);
  await moveClock(server, '2026-04-02T08:00:00Z');
  const weavers = { name: 'Weavers', sector: 'Cloth', territory: 'Adama', stage: 'PRE_CLUSTER' };
  const { clusterId } = await coordinator.does('createCluster', weavers, 'clusterId');
  const [{ id: corrects }] = (await coordinator.ask('{ recordedActions(first: 1) { nodes { id } } }')).recordedActions
    .nodes;
  await buy(village, 3, { clusterId, corrects });
  await writeOffLastMembersBill(village);
  expect(await readSums()).toEqual(['600', { saved, savedSoFar: saved }]);
  await moveClock(server, '2026-07-02T08:00:00Z');
  expect(await readSums()).toEqual([
    null,
    { saved, savedSoFar: saved },
    { saved: { amount: '0.00' }, savedSoFar: null },
  ]);
  for (const path of [`/results?cluster=${village.clusterId}`, `/clusters/${village.clusterId}/report`])
    expect(await readPage(agency, path)).toContain('has since changed its cluster');
});

test('An agent with a firm is told that a sum can be too high, as it is without a lone buyer’s loss', async () => {
  const { village, readTarget, readPage, coordinator, treasurer } = await foundVillage(3);
  const { clusterId, members } = village;
  const { by: agent, personId, login } = members[2]!;
  const proposal = await coordinator.does('grantRole', { personId, role: 'CDA' }, proposals);
  await treasurer.does('decide', verdict(proposal, 'FOR', undefined, login));
  await buy(village, 3);
  await buy(village, 1, {
    title: 'Salt',
    priceAlone: birr(700),
    evidence: { uri: 'file:salt.pdf', sha256: '5'.repeat(64) },
  });
  expect([(await readTarget(treasurer)).achieved, (await readTarget(agent)).achieved]).toEqual(['500', '600']);
  const cluster = `/clusters/${clusterId}`;
  const files = ['/clusters/all', `${cluster}/report`].map((path) => `${path}?download=csv`);
  for (const path of ['', '/results', '/clusters/all', cluster, `${cluster}/report`, ...files])
    expect([path, (await readPage(agent, path)).includes('higher or lower than')]).toEqual([path, true]);
});
