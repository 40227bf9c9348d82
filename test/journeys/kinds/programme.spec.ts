import { Client, proposals, verdict, repeatLater } from '../../support/harness/client';
import { openCocoa } from '../../support/scenes/cocoa';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { statutes } from '../../support/scenes/statutes';
import { evidence, found, giveRole, opening, plan } from '../../support/scenes/village';

test('A cluster’s programme shows its totals and tasks to people whose role is limited to that cluster', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  afterTest(repeatLater(() => server));
  const village = await found(server, 'village', 4);
  await village.by.agent.does('adoptClusterPlan', { clusterId: village.clusterId, ...plan });

  await step('an agent whose role is limited to the cluster sees and changes only this one', async () => {
    const { by, clusterId } = village;
    const next = { name: 'Weavers', sector: 'Cloth', territory: 'Adama', stage: 'PRE_CLUSTER' };
    const { clusterId: other } = await by.coordinator.does('createCluster', next, 'clusterId');
    const login = { subject: 'limited' };
    const role = { person: { name: 'Sara', login }, role: 'CDA', clusterIds: [clusterId] };
    const granted = await by.coordinator.does('grantRole', role, proposals);
    await by.treasurer.does('decide', verdict(granted, 'FOR', undefined, login));
    const limited = await Client.of(server, 'limited', 'village');
    const seenIn = async (id: string) =>
      (await limited.ask('query ($id: ID!) { cluster(id: $id) { declined { reason } } }', { id }, by.treasurer.token))
        .cluster.declined;
    expect([await seenIn(clusterId), await seenIn(other)]).toEqual([[], null]);
    const figures = async (asked: string) => (await limited.ask(`{ participation${asked} { actions } }`)).participation;
    expect(await figures(`(clusterId: "${clusterId}")`)).toEqual({ actions: 0 });
    expect(await figures(`(clusterId: "${other}")`)).toBeNull();
    expect(await figures('')).toBeNull();
    const commission = { body: 'COMMISSION', seats: [{ stakeholder: 'FINANCE', name: 'Awash Bank' }] };
    await limited.does('seatClusterBody', { clusterId, ...commission });
    expect(await limited.isRefused('seatClusterBody', { clusterId: other, ...commission })).toBe('NOT_PERMITTED');
    expect(await limited.isRefused('adoptClusterPlan', { clusterId: other, ...plan })).toBe('NOT_PERMITTED');
    const { association } = await by.agent.ask('{ association { roles { role clusters { name } } } }');
    expect(association.roles).toContainEqual({ role: 'CDA', clusters: [{ name: 'Pressers' }] });
  });

  await step('officers whose role is limited to the cluster get only its tasks', async () => {
    const { by, clusterId } = village;
    const { clusters } = await by.coordinator.ask('{ clusters(first: 2) { nodes { id } } }');
    const ids = clusters.nodes.map(({ id }: { id: string }) => id);
    const [purchaseId] = await Promise.all(
      [clusterId, ids.find((id: string) => id !== clusterId)].map(
        async (id) =>
          (await by.coordinator.does('openBulkPurchase', { ...opening(village), clusterId: id }, 'purchaseId'))
            .purchaseId,
      ),
    );
    const login = { subject: 'steers' };
    const role = { person: { name: 'Desta', login }, role: 'COORDINATOR', clusterIds: [clusterId] };
    const granted = await by.coordinator.does('grantRole', role, proposals);
    await by.treasurer.does('decide', verdict(granted, 'FOR', undefined, login));
    const steers = await Client.of(server, 'steers', 'village');
    const helps = await Client.of(server, 'limited', 'village');
    const first = { command: 'inviteEnterprises', subject: { id: purchaseId } };
    const task = '{ command subject { id } }';
    expect((await steers.ask(`{ me { toDo ${task} } }`, {}, by.treasurer.token)).me.toDo).toEqual([first]);
    for (const who of [steers, helps])
      expect((await who.ask(`{ stuck ${task} }`, {}, by.treasurer.token)).stuck).toEqual([first]);
  });

  await step('shows its totals, also in lists, to a coordinator whose role is limited to it', async () => {
    const { by, clusterId } = village;
    const steers = await Client.of(server, 'steers', 'village');
    const { clusters } = await by.coordinator.ask('{ clusters(first: 2) { nodes { id } } }');
    for (const { id } of clusters.nodes) await openCocoa({ ...village, clusterId: id });
    const query = `{
      bulkPurchases(first: 2) { nodes { cluster { id } total: demanded { members } } }
      jointSales(first: 2) { nodes { cluster { id } total: promised { value } } }
    }`;
    const { bulkPurchases, jointSales } = await steers.ask(query, {}, by.coordinator.token);
    for (const { nodes } of [bulkPurchases, jointSales]) {
      const seen = nodes.filter(({ total }: { total: object | null }) => total);
      expect(seen).toMatchObject([{ cluster: { id: clusterId } }]);
    }
  });

  await step('counts who came to its trainings once, by sex and age, for people who may see totals', async () => {
    const { by, members, clusterId } = village;
    const known = [{ sex: 'FEMALE', yearOfBirth: '1999' }, { sex: 'FEMALE', yearOfBirth: '1960' }, { sex: 'MALE' }];
    for (const [n, details] of known.entries())
      await by.coordinator.does('correctEntry', { id: members[n]!.personId, ...details });
    const training = { clusterId, topic: 'Oil content', place: 'University', evidence };
    const held = [
      { heldAt: '2025-12-30T08:00:00Z', came: [0, 1] },
      { heldAt: '2026-01-04T08:00:00Z', came: [0, 2, 3] },
    ];
    for (const { heldAt, came } of held) {
      const enterpriseIds = came.map((n) => members[n]!.enterpriseId);
      await by.agent.does('recordTraining', { ...training, heldAt, enterpriseIds });
    }
    const counts = '{ members women men under35 }';
    const query = `query ($id: ID!) { cluster(id: $id) {
      attendance ${counts} before: attendance(end: "2026-01-01T00:00:00Z") ${counts}
      trainings { enterprises { id } attendance { members } }
      targets { indicator first reached }
    } }`;
    const { cluster } = await by.agent.ask(query, { id: clusterId });
    expect(cluster).toMatchObject({
      attendance: { members: 4, women: 2, men: 1, under35: null },
      before: { members: 2, women: null, men: null, under35: null },
      trainings: [{ attendance: { members: 2 } }, { attendance: { members: 3 } }],
    });
    const full = (await by.coordinator.ask(query, { id: clusterId })).cluster;
    expect(full).toMatchObject({
      attendance: { members: 4, women: 2, men: 1, under35: 1 },
      before: { members: 2, women: 2, men: 0, under35: 1 },
    });
    expect(cluster.targets).toContainEqual({ indicator: 'TRAINED', first: '2', reached: '4' });
    const seen = await members[0]!.by.ask(query, { id: clusterId }, by.agent.token);
    expect(seen.cluster).toMatchObject({
      attendance: null,
      trainings: Array(2).fill({ enterprises: [], attendance: null }),
    });
  });

  await step('counts who would take part in an activity as long as they are members', async () => {
    const { by, members, clusterId } = village;
    await by.agent.does('adoptClusterPlan', { clusterId, ...plan, activities: [{ name: 'Cut leather' }] });
    const [stays, leaves] = members.slice(2);
    for (const { by: delegate, enterpriseId } of [stays!, leaves!])
      await delegate.does('stateReadiness', { clusterId, enterpriseId, activity: 'Cut leather' });
    const query = 'query ($id: ID!) { cluster(id: $id) { readiness { members enterprises { id } } } }';
    const ready = async () => (await by.coordinator.ask(query, { id: clusterId })).cluster.readiness;
    by.coordinator.token = leaves!.by.token;
    expect(await ready()).toMatchObject([{ members: 2 }]);
    await by.coordinator.doesApproved('endMembership', { enterpriseId: leaves!.enterpriseId, reason: 'It moved.' });
    expect(await ready()).toEqual([{ members: 1, enterprises: [{ id: stays!.enterpriseId }] }]);
    await by.coordinator.does('adoptClusterPlan', { clusterId, ...plan });
    expect(await ready()).toEqual([]);
  });

  await step('an agent can also be limited to single joint actions', async () => {
    const { by, clusterId } = village;
    const proposal = { clusterId, title: 'Shoes', registrationDueAt: '2027-01-01T00:00:00Z', rules: statutes() };
    const { consortiumId } = await by.coordinator.does('proposeConsortium', proposal, 'consortiumId');
    await giveRole(server, village, 'supervisor', { role: 'CDA', actionIds: [consortiumId] });
    const { association } = await by.coordinator.ask('{ association { roles { role actions { title } } } }');
    expect(association.roles).toContainEqual({ role: 'CDA', actions: [{ title: 'Shoes' }] });
  });
});
