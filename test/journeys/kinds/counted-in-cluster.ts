import { Client, moveClock, proposals, verdict } from '../../support/harness/client';
import type { SpawnedServer } from '../../support/harness/spawned-server';
import { step } from '../../support/harness/story';
import type { Village } from '../../support/scenes/village';

interface Story {
  readonly server: SpawnedServer;
  readonly village: Village;
  readonly purchaseId: string;
}

/** Checks what the programme of a cluster shows of a purchase that was closed. */
export async function checkClusterFigures({ server, village, purchaseId }: Story): Promise<void> {
  await step('moves the targets of its cluster, whose saving members only see after the quarter', async () => {
    const query = '{ clusters(first: 1) { nodes { targets { name first reached } } } }';
    const seenBy = async (client: Client): Promise<Record<string, string>[] | null> =>
      (await client.ask(query, {}, village.by.cashier.token)).clusters.nodes[0].targets;
    const visible = (await seenBy(village.by.agent))!.map(
      ({ name, first, reached }) => `${name}: ${first}, ${reached}`,
    );
    const figures = [
      'TAKING_PART: 0, 3',
      'JOINT_ACTIONS: 0, 1',
      'SAVED: 0, 7670',
      'KEPT: null, 100',
      'TRAINED: 0, 0',
      'TRADED: 0, 0',
    ];
    expect(visible).toEqual(figures);
    const ofMember = (await seenBy(village.members[0]!.by))!.map(({ reached }) => reached);
    expect(ofMember).toEqual(['3', '1', null, '100', '0', '0']);
  });

  await step('is in the report of the cluster for the period in which it took place', async () => {
    const { clusterId, by } = village;
    const query = `query ($id: ID!) { cluster(id: $id) {
      before: results(end: "2026-01-04T00:00:00Z") { members }
      results(start: "2026-01-04T00:00:00Z") { members saved { amount } action { id } }
      after: results(start: "2027-01-04T00:00:00Z") { members }
      targets(end: "2026-01-04T00:00:00Z") { name }
    } }`;
    const { cluster } = await by.agent.ask(query, { id: clusterId }, by.cashier.token);
    const purchase = { members: 3, saved: { amount: '7670.00' }, action: { id: purchaseId } };
    expect(cluster).toEqual({ before: [], results: [purchase], after: [], targets: [] });
  });

  await step('links the members that took part, with names for people who keep the books only', async () => {
    const { clusterId, by, members } = village;
    const query = `query ($id: ID!) { cluster(id: $id) {
      ties { members linked density withoutAgent withoutFirst enterprises { id } actions { places action { id } } }
      months(start: "2026-01-02T00:00:00Z", end: "2026-05-31T00:00:00Z") { members actions takingPart saved kept linked }
    } }`;
    const seenBy = async (client: Client) => (await client.ask(query, { id: clusterId }, by.cashier.token)).cluster;
    const { ties, months } = await seenBy(by.treasurer);
    const counts = { members: 3, linked: 3, density: '1', withoutAgent: 3, withoutFirst: 2 };
    expect(ties).toMatchObject({ ...counts, actions: [{ action: { id: purchaseId } }] });
    expect(ties.enterprises).toHaveLength(3);
    expect(months).toHaveLength(5);
    expect(months[0]).toMatchObject({ members: 3, actions: 1, takingPart: 0, saved: '0', kept: null, linked: 0 });
    expect(months[4]).toEqual({ members: 3, actions: 1, takingPart: 3, saved: '7670', kept: '100', linked: 3 });
    expect((await seenBy(by.agent)).ties).toMatchObject({ ...counts, enterprises: [] });
    expect(await seenBy(members[0]!.by)).toEqual({ ties: null, months: null });
    const allowed = await by.coordinator.does('changeRules', { networkNames: 'AGENTS_TOO' }, proposals);
    expect((await seenBy(by.agent)).ties.enterprises).toEqual([]);
    await by.cashier.does('decide', verdict(allowed));
    expect((await seenBy(by.agent)).ties.enterprises).toHaveLength(3);
    expect((await seenBy(by.verifier)).ties.enterprises).toEqual([]);
  });

  await step('counts in the figures of its cluster, and not in those of another', async () => {
    const { clusterId, by } = village;
    const next = { name: 'Weavers', sector: 'Cloth', territory: 'Addis Ababa', stage: 'PRE_CLUSTER' };
    const { clusterId: otherClusterId } = await by.coordinator.does('createCluster', next, 'clusterId');
    const query = `query ($clusterId: ID!) {
      participation(clusterId: $clusterId) { actions obligations { k n } }
      savings(clusterId: $clusterId) { realised { saving { amount } } }
      participationRate(start: "2026-01-01T00:00:00Z", end: "2026-04-01T00:00:00Z", clusterId: $clusterId) { k n }
    }`;
    const figuresOf = (id: string) => by.agent.ask(query, { clusterId: id }, by.coordinator.token);
    expect(await figuresOf(clusterId)).toEqual({
      participation: { actions: 1, obligations: { k: 3, n: 3 } },
      savings: [{ realised: { saving: { amount: '7670.00' } } }],
      participationRate: { k: 3, n: 3 },
    });
    expect(await figuresOf(otherClusterId)).toEqual({
      participation: { actions: 0, obligations: { k: 0, n: 0 } },
      savings: [],
      participationRate: { k: 0, n: 0 },
    });
    const nothing = { participation: null, savings: null, participationRate: null };
    expect(await figuresOf('cluster_unknown')).toEqual(nothing);
  });

  await step('counts in the totals of its quarter once that is over, also for a programme', async () => {
    const { coordinator, treasurer } = village.by;
    const login = { subject: 'ministry' };
    const granted = await coordinator.does(
      'grantRole',
      { person: { name: 'Ministry', login }, role: 'PROGRAMME' },
      proposals,
    );
    await treasurer.does('decide', verdict(granted, 'FOR', undefined, login));
    const ministry = await Client.of(server, 'ministry', 'village');
    const totals = async (client: Client) =>
      (
        await client.ask(
          '{ quarterTotals(at: "2026-02-01T00:00:00Z") { start members takingPart saved { amount } } }',
          {},
          treasurer.token,
        )
      ).quarterTotals;
    expect(await totals(ministry)).toBeNull();
    await moveClock(server, '2026-04-02T00:00:00.000Z');
    const saved = { members: 3, takingPart: 3, saved: { amount: '7670.00' } };
    expect(await totals(ministry)).toEqual({ start: '2025-12-31T21:00:00.000Z', ...saved });
    expect(await totals(village.members[0]!.by)).toBeNull();
    const { cluster } = await village.members[0]!.by.ask(
      `{ cluster(id: "${village.clusterId}") { targets { reached } } }`,
    );
    expect(cluster.targets[2]).toEqual({ reached: '7600' });
    const hidden = '{ clusters(first: 1) { nodes { targets { name } ties { linked } } } stuck { command } }';
    const seen = await ministry.ask(hidden);
    expect(seen).toEqual({ clusters: { nodes: [{ targets: null, ties: null }] }, stuck: [] });
  });
}
