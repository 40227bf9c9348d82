import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, repeatLater, type Client } from '../../support/harness/client';
import { expectSoundLog } from '../../support/harness/command-line';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, evidence, found, giveRole } from '../../support/scenes/village';

const up = (count: number) => Array.from({ length: count }, (_, n) => n);
let server: SpawnedServer;

beforeAll(async () => {
  server = await SpawnedServer.here();
});
afterAll(() => server.discard());

const ofCluster = async (by: Client, id: string, fields: string) =>
  (await by.ask(`{ cluster(id: "${id}") { ${fields} } }`)).cluster;
const tasksOf = async (by: Client, command: string): Promise<object[]> => {
  await caughtUp(server);
  return (await by.ask('{ me { toDo { command dueAt } } }')).me.toDo.filter(
    (task: { command: string }) => task.command === command,
  );
};
const endsAt = '2030-01-01T00:00:00Z';
const few = ['coordinator', 'treasurer'] as const;

test('A cluster collects its firms’ figures, publishes only their totals, and reports on its plan (Turkey)', async () => {
  afterTest(repeatLater(() => server));
  const village = await found(server, 'turkey', 3, few);
  const { clusterId } = village;
  const agent = await giveRole(server, village, 'adiyaman', { role: 'CDA', clusterIds: [clusterId] });
  const report = (place: number, figures: object) => ({
    clusterId,
    enterpriseId: village.members[place]!.enterpriseId,
    year: 2025,
    ...figures,
  });

  await step('trains 26 experts, and assesses 10 buyers and 10 support organisations', async () => {
    const newGuests = up(26).map((n) => ({ name: `Expert ${n}` }));
    await agent.does('recordTraining', {
      clusterId,
      topic: 'The method',
      place: 'Adıyaman',
      heldAt: '2025-03-01T00:00:00Z',
      newGuests,
      evidence,
    });
    const demand = up(10).map((n) => ({ buyer: `Buyer ${n}`, product: 'Garments' }));
    const capacities = up(10).map((n) => ({ institution: `Organisation ${n}`, offers: 'Audits' }));
    await agent.does('recordClusterStudy', { clusterId, demand, capacities, evidence });
    const { attendance, study } = await ofCluster(
      agent,
      clusterId,
      'attendance { guests women sexUnknown } study { demand { buyer } capacities { offers } }',
    );
    expect([attendance, study.demand.length, study.capacities.length]).toEqual([
      { guests: 26, women: null, sexUnknown: 26 },
      10,
      10,
    ]);
    expect(await agent.isRefused('setSelectionCriteria', { criteria: [] })).toBe('NOT_PERMITTED');
  });

  await step('asks members for their figures, and shows a report to no competitor', async () => {
    const [first, second] = village.members;
    const targets = [
      { name: 'Jobs', indicator: 'JOBS', level: 'IMPACT', value: '1500' },
      {
        name: 'Part-time engineers',
        level: 'OUTPUT',
        value: '12',
        forWhom: 'Students',
        reporterId: first!.personId,
        every: 'QUARTER',
      },
    ];
    await agent.does('adoptClusterPlan', {
      clusterId,
      vision: 'We export.',
      startsAt: '2026-01-01T00:00:00Z',
      endsAt,
      targets,
    });
    expect(await tasksOf(first!.by, 'reportFirmFigures')).toHaveLength(1);
    expect(await first!.by.isRefused('reportFirmFigures', report(0, { jobs: 5, women: 6 }))).toBe('PART_ABOVE_WHOLE');
    expect(await first!.by.isRefused('reportFirmFigures', report(0, { year: 2026 }))).toBe('REPORT_YEAR_NOT_OVER');
    expect(await second!.by.isRefused('reportFirmFigures', report(0, { jobs: 1 }))).toBe('NO_MANDATE');
    await first!.by.does('reportFirmFigures', report(0, { jobs: 30, women: 20, sales: birr(900), exports: birr(400) }));
    await second!.by.does('reportFirmFigures', report(1, { jobs: 99 }));
    await second!.by.does('withdrawFirmReport', report(1, {}));
    expect(await tasksOf(first!.by, 'reportFirmFigures')).toEqual([]);
    for (const reader of [second!.by, agent])
      expect(await ofCluster(reader, clusterId, 'firmReports(year: 2025) { jobs } firmTotals { jobs }')).toEqual({
        firmReports: [],
        firmTotals: [],
      });
    expect(await agent.isRefused('publishFirmTotals', { clusterId, year: 2025 })).toBe('TOO_FEW_REPORTS');
  });

  await step('publishes the totals of 20 firms once, without the exports of the only exporter', async () => {
    const { coordinator } = village.by;
    for (const n of up(19)) {
      const firm = { name: `Mill ${n}`, kind: 'FIRM', size: 'SMALL', clusterId, sector: 'Textiles', isMember: true };
      const { enterpriseId } = await coordinator.does('registerEnterprise', firm, 'enterpriseId');
      const practices = [...(n < 8 ? ['SAVING_WATER'] : []), ...(n < 2 ? ['RECYCLING'] : [])];
      await coordinator.does('reportFirmFigures', {
        clusterId,
        enterpriseId,
        year: 2025,
        jobs: 10,
        women: 4,
        sales: birr(100),
        exports: birr(0),
        practices,
        evidence,
      });
    }
    await agent.does('publishFirmTotals', { clusterId, year: 2025 });
    const fields =
      'firmTotals { firms jobs women young sales { amount } exports { amount } practices { practice firms } }';
    expect((await ofCluster(village.members[1]!.by, clusterId, fields)).firmTotals).toEqual([
      {
        firms: 20,
        jobs: 220,
        women: 96,
        young: null,
        sales: { amount: '2800.00' },
        exports: null,
        practices: [{ practice: 'SAVING_WATER', firms: 8 }],
      },
    ]);
    expect((await ofCluster(agent, clusterId, 'targets { reached }')).targets[0]).toEqual({ reached: '220' });
    expect(await village.members[2]!.by.isRefused('reportFirmFigures', report(2, { jobs: 7 }))).toBe('REPORTS_CLOSED');
    expect(await agent.isRefused('publishFirmTotals', { clusterId, year: 2025 })).toBe('REPORTS_CLOSED');
  });

  await step('makes a quarter’s report the task of the person whom the target names, and counts meetings', async () => {
    const [first, second] = village.members;
    expect(await tasksOf(first!.by, 'reportClusterFigure')).toEqual([]);
    await moveClock(server, '2026-04-02T08:00:00.000Z');
    expect(await tasksOf(first!.by, 'reportClusterFigure')).toEqual([
      { command: 'reportClusterFigure', dueAt: '2026-05-01T00:00:00.000Z' },
    ]);
    const figure = {
      clusterId,
      name: 'Part-time engineers',
      value: '4',
      countedAt: '2026-03-31T00:00:00Z',
      method: 'A list',
      evidence,
    };
    expect(await second!.by.isRefused('reportClusterFigure', figure)).toBe('NOT_PERMITTED');
    expect(await first!.by.isRefused('reportClusterFigure', { ...figure, name: 'Other' })).toBe('NOT_PERMITTED');
    await first!.by.does('reportClusterFigure', figure);
    expect(await tasksOf(first!.by, 'reportClusterFigure')).toEqual([]);

    for (const present of [6, 9])
      await agent.does('recordClusterMinutes', {
        clusterId,
        body: 'COMMISSION',
        heldAt: '2026-03-05T00:00:00Z',
        decided: 'A cutting room',
        present,
        invited: 10,
        evidence,
      });
    const { months } = await ofCluster(
      agent,
      clusterId,
      'months(start: "2026-02-10T00:00:00Z", end: "2026-03-31T00:00:00Z") { meetings attendance }',
    );
    expect(months).toEqual([
      { meetings: 0, attendance: null },
      { meetings: 2, attendance: '75' },
    ]);
  });

  await step('an audit finds no fault in it', () => expectSoundLog(server, 'turkey'));
});
