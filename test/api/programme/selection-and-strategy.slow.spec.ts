import { caughtUp } from '../../support/harness/caught-up';
import { type Client } from '../../support/harness/client';
import { expectSoundLog } from '../../support/harness/command-line';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { step } from '../../support/harness/story';
import { evidence, found, type Village } from '../../support/scenes/village';

const up = (count: number) => Array.from({ length: count }, (_, n) => n);
let server: SpawnedServer;

beforeAll(async () => {
  server = await SpawnedServer.here();
});
afterAll(() => server.discard());

const forms = async ({ by }: Village, name: string): Promise<string> =>
  (
    await by.coordinator.does(
      'createCluster',
      { name, sector: name, territory: name, stage: 'PRE_CLUSTER' },
      'clusterId',
    )
  )['clusterId'];
const ofCluster = async (by: Client, id: string, fields: string) =>
  (await by.ask(`{ cluster(id: "${id}") { ${fields} } }`)).cluster;
const tasksOf = async (by: Client, command: string): Promise<object[]> => {
  await caughtUp(server);
  return (await by.ask('{ me { toDo { command dueAt } } }')).me.toDo.filter(
    (task: { command: string }) => task.command === command,
  );
};
const reachedBy = async (by: Client): Promise<string[]> =>
  (await by.ask('{ programmeStrategy { targets { reached } } }')).programmeStrategy.targets.map(
    (target: { reached: string }) => target.reached,
  );
const endsAt = '2030-01-01T00:00:00Z';
const few = ['coordinator', 'treasurer'] as const;

test('A programme ranks clusters, and adds up their diagnostics in one strategy (Montenegro)', async () => {
  const village = await found(server, 'montenegro', 1, few);
  const clusters: string[] = [];

  await step('ranks 17 mapped clusters by weighted criteria, and needs a reason to pass one over', async () => {
    const { coordinator } = village.by;
    await coordinator.does('setSelectionCriteria', {
      criteria: [
        { name: 'Jobs', weight: 3 },
        { name: 'Exports', weight: 1 },
      ],
    });
    for (const n of up(17)) {
      clusters.push(await forms(village, `Cluster ${n}`));
      const marks = [
        ['Jobs', n < 15 ? 8 : 2],
        ['Exports', n === 16 ? 10 : 5],
      ].map(([criterion, mark]) => ({ criterion, mark, source: 'The mapping' }));
      await coordinator.does('markCandidate', { clusterId: clusters[n], marks });
    }
    const { candidates } = (
      await coordinator.ask('{ clusterSelection { candidates { cluster { name } score rank } } }')
    ).clusterSelection;
    expect(candidates.slice(14)).toEqual([
      { cluster: { name: 'Cluster 14' }, score: '7.25', rank: 1 },
      { cluster: { name: 'Cluster 16' }, score: '4.00', rank: 16 },
      { cluster: { name: 'Cluster 15' }, score: '2.75', rank: 17 },
    ]);
    const departing = { clusterIds: [clusters[15]], evidence };
    expect(await coordinator.isRefused('selectClusters', departing)).toBe('DEPARTS_FROM_RANKING');
    await coordinator.does('selectClusters', { ...departing, reason: 'The north has no other cluster.' });
    expect(await coordinator.ask('{ clusterSelection { decision { reason } } }')).toEqual({
      clusterSelection: { decision: { reason: 'The north has no other cluster.' } },
    });
    const [member] = village.members;
    expect(await member!.by.ask('{ clusterSelection { criteria { name } } }')).toEqual({ clusterSelection: null });
    expect(await member!.by.isRefused('selectClusters', departing)).toBe('NOT_PERMITTED');
  });

  await step('has 15 diagnostics with buyers’ demand, which one strategy adds up', async () => {
    const { coordinator } = village.by;
    const chosen = clusters.slice(0, 15);
    await coordinator.does('selectClusters', { clusterIds: chosen, evidence });
    expect(await tasksOf(coordinator, 'recordClusterStudy')).toHaveLength(15);
    const demand = [{ buyer: 'Hotels on the coast', product: 'Cheese', requirements: '20 t a year' }];
    for (const clusterId of chosen) await coordinator.does('recordClusterStudy', { clusterId, demand, evidence });
    expect(await tasksOf(coordinator, 'recordClusterStudy')).toEqual([]);
    for (const [place, value] of ['40', '25'].entries())
      await coordinator.does('reportClusterFigure', {
        clusterId: chosen[place],
        name: 'New jobs',
        value,
        countedAt: '2025-12-01T00:00:00Z',
        method: 'A survey',
        evidence,
      });
    const targets = [
      { name: 'Diagnostics', indicator: 'DIAGNOSTICS', value: '15' },
      { name: 'New jobs', value: '100' },
    ];
    await coordinator.does('adoptProgrammeStrategy', {
      title: 'Growth through business clusters',
      endsAt,
      clusterIds: chosen,
      targets,
    });
    expect(await reachedBy(coordinator)).toEqual(['15', '65']);
    expect(await ofCluster(coordinator, chosen[0]!, 'study { demand { buyer product requirements } }')).toEqual({
      study: { demand },
    });
    await expectSoundLog(server, 'montenegro');
  });
});

it('A cluster records a partner cluster, a club of 43 members and 3 joint ventures (Samara and Slovenia)', async () => {
  const { clusterId, by } = await found(server, 'samara', 0, few);
  const { twinId } = await by.coordinator.does(
    'twinCluster',
    { clusterId, name: 'Automotive Cluster of Slovenia', territory: 'Slovenia' },
    'twinId',
  );
  const records = (kind: string, title: string, more = {}) =>
    by.coordinator.does(
      'recordTwinningResult',
      { clusterId, twinId, kind, title, happenedAt: '2025-06-01T00:00:00Z', ...more },
      'resultId',
    );
  await records('CLUB', 'Russian-Slovenian Business Club', { participants: 43 });
  for (const n of up(3)) await records('JOINT_VENTURE', `Venture ${n}`);
  const { resultId: twinningId } = await records('JOINT_VENTURE', 'Entered twice');
  await by.coordinator.does('removeTwinningRecord', { clusterId, twinningId, reason: 'It was entered twice.' });
  const targets = [{ name: 'Joint ventures', indicator: 'JOINT_VENTURES', level: 'OUTCOME', value: '3' }];
  await by.coordinator.does('adoptClusterPlan', { clusterId, vision: 'We supply the EU.', endsAt, targets });
  const cluster = await ofCluster(by.coordinator, clusterId, 'targets { reached } twins { results { participants } }');
  expect(cluster.targets).toEqual([{ reached: '3' }]);
  expect(cluster.twins[0].results.map((result: { participants: number | null }) => result.participants)).toEqual([
    43,
    null,
    null,
    null,
  ]);
  await expectSoundLog(server, 'samara');
});

it('A programme trains 15 brokers, 9 of them women, who write 10 diagnostics and plans and lead trainings (South Africa)', async () => {
  const village = await found(server, 'southafrica', 1, few);
  const { clusterId, by, members } = village;
  const training = { topic: 'Cluster brokers', place: 'Stellenbosch', heldAt: '2025-03-01T00:00:00Z', evidence };
  expect(await by.coordinator.isRefused('recordTraining', { clusterId, ...training })).toBe('NOBODY_CAME');
  const newGuests = up(15).map((n) => ({ name: `Broker ${n}`, sex: n < 9 ? 'FEMALE' : 'MALE' }));
  await by.coordinator.does('recordTraining', { clusterId, ...training, newGuests });
  const counts = 'attendance { members guests women men sexUnknown }';
  const { trainings } = await ofCluster(by.coordinator, clusterId, `trainings { guests { id } ${counts} }`);
  expect(trainings[0].attendance).toEqual({ members: 0, guests: 15, women: 9, men: 6, sexUnknown: 0 });

  const clusters: string[] = [];
  for (const n of up(10)) clusters.push(await forms(village, `Farmers ${n}`));
  for (const id of clusters) {
    await by.coordinator.does('recordClusterStudy', { clusterId: id, evidence });
    await by.coordinator.does('adoptClusterPlan', { clusterId: id, vision: 'We sell to supermarkets.', endsAt });
  }
  const later = { clusterId: clusters[0], ...training, enterpriseIds: [members[0]!.enterpriseId] };
  expect(await by.coordinator.isRefused('recordTraining', { ...later, trainerId: 'person_nobody' })).toBe('NOT_FOUND');
  await by.coordinator.does('recordTraining', { ...later, trainerId: trainings[0].guests[0].id });
  expect((await ofCluster(by.coordinator, clusters[0]!, `trainings { trainer { name } ${counts} }`)).trainings).toEqual(
    [{ trainer: { name: 'Broker 0' }, attendance: { members: 1, guests: 0, women: null, men: null, sexUnknown: 1 } }],
  );
  const targets = ['PEOPLE_TRAINED', 'DIAGNOSTICS', 'PLANS'].map((indicator) => ({
    name: indicator,
    indicator,
    value: '10',
  }));
  await by.coordinator.does('adoptProgrammeStrategy', { title: 'Emerging farmers', endsAt, targets });
  expect(await reachedBy(by.coordinator)).toEqual(['15', '10', '10']);
  await expectSoundLog(server, 'southafrica');
});
